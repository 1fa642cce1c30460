<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="2 Attach to the replay" type="Remote">
    <option name="USE_SOCKET_TRANSPORT" value="true" />
    <option name="SERVER_MODE" value="false" />
    <option name="HOST" value="127.0.0.1" />
    <option name="PORT" value="5005" />
    <option name="AUTO_RESTART" value="false" />
    <method v="2" />
  </configuration>
</component>
