<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>gossipkit</groupId>
    <artifactId>gossipkit</artifactId>
    <version>1.7.0</version>
  </parent>

  <artifactId>grading</artifactId>
  <description>A test class for each task. The grader itself comes built.</description>

  <properties>
    <!-- It names no collector, since JAVA_TOOL_OPTIONS may. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Xmx2g</argLine>
  </properties>

  <repositories>
    <repository>
      <id>grading-jars</id>
      <url>${project.baseUri}jars</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>gossipkit</groupId>
      <artifactId>gossipkit-learners</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- PIT is about your own tests: the tasks need not pass yet. -->
    <profile>
      <id>mutation</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <jar.skipIfEmpty>true</jar.skipIfEmpty>
      </properties>
    </profile>
  </profiles>
</project>
