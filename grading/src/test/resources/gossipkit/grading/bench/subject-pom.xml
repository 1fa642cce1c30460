<?xml version="1.0" encoding="UTF-8"?>
<!-- A subject as a Maven project of its own, with the least that runs the kit's checks on it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- For the versions. -->
  <parent>
    <groupId>gossipkit</groupId>
    <artifactId>gossipkit</artifactId>
    <version>2.0.0</version>
    <relativePath>PARENT/pom.xml</relativePath>
  </parent>

  <artifactId>subject</artifactId>

  <properties>
    <!-- The JVM as Maven starts it anywhere. -->
    <argLine/>
  </properties>

  <dependencies>
    <!-- The kit is in no repository: its jars are taken from where its build has put them. -->
    <dependency>
      <groupId>gossipkit</groupId>
      <artifactId>gossipkit-exercise</artifactId>
      <scope>system</scope>
      <systemPath>KIT/grading/target/lib/gossipkit-exercise-${project.version}.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>gossipkit</groupId>
      <artifactId>gossipkit-tests</artifactId>
      <scope>system</scope>
      <systemPath>KIT/grading/target/lib/gossipkit-tests-${project.version}.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <dependenciesToScan>
            <dependency>gossipkit:gossipkit-tests</dependency>
          </dependenciesToScan>
          <systemPropertyVariables>
            <gossipkit.subject>PACKAGE.GossipProtocol</gossipkit.subject>
          </systemPropertyVariables>
          <!-- As the kit has it: no memory of the last run, and no report of what passed. -->
          <properties>
            <configurationParameters>
              jqwik.database =
              jqwik.reporting.usejunitplatform = true
              jqwik.reporting.onlyfailures = true
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <!-- The kit's own care for itself. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>toolchain</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
