<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="1 Replay the last failure" type="JarApplication">
    <option name="JAR_PATH" value="$PROJECT_DIR$/grading/jars/kit.jar" />
    <option name="PROGRAM_PARAMETERS" value="replay last --debug-port 5005" />
    <option name="WORKING_DIRECTORY" value="$PROJECT_DIR$" />
    <method v="2" />
  </configuration>
</component>
