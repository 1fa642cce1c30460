<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>gossipkit</groupId>
  <artifactId>gossipkit</artifactId>
  <version>3.0.0</version>
  <packaging>pom</packaging>

  <name>Gossip Kit</name>
  <description>Your labs. You write your code in exercise, and grading checks it. You need not edit this file.</description>

  <modules>
    <module>exercise</module>
    <module>grading</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>

    <!-- The grader comes built, in grading/jars. -->
    <grader.version>{grader}</grader.version>

    <!-- The grader runs your tests with the same libraries. -->
    <junit.version>6.1.3</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <assertj.version>3.27.7</assertj.version>
    <byte-buddy.version>1.18.18</byte-buddy.version>
    <pitest-maven.version>1.30.2</pitest-maven.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>gossipkit</groupId>
        <artifactId>gossipkit-exercise</artifactId>
        <version>${grader.version}</version>
      </dependency>
      <dependency>
        <groupId>gossipkit</groupId>
        <artifactId>gossipkit-learners</artifactId>
        <version>${grader.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <proc>none</proc>
            <compilerArgs>
              <arg>-Xlint:all,-options</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <includes>
              <include>**/*Test.java</include>
            </includes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <!-- Later releases do not start on Maven 3.8, so its users would not get the advice below. -->
        <version>3.7.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>toolchain</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <!-- Editors bring a Maven of their own, which is often older than that of mvnw. -->
                <requireMavenVersion>
                  <version>[3.9,)</version>
                  <message>Maven ${maven.version} is too old. Type ./mvnw instead of mvn (.\mvnw on Windows): it downloads a newer Maven. In an editor, choose the Maven wrapper in the settings for Maven.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Maven runs on Java ${java.version}, which is too old. Install a JDK, 25 or newer, from https://adoptium.net, and set JAVA_HOME to the folder that has its bin folder. In an editor, choose that JDK for the project.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A mirror of "*" would hide grading/jars, so the grader is copied to where Maven looks first. That happens
           here, since Maven looks for all that a module needs before it runs any step of it. .mvn/maven.config keeps
           this project in a build with -pl. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>built-grader</id>
            <phase>validate</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${settings.localRepository}/gossipkit</outputDirectory>
              <resources>
                <resource>
                  <directory>grading/jars/gossipkit</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
