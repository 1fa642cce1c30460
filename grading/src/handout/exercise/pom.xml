<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>gossipkit</groupId>
    <artifactId>gossipkit</artifactId>
    <version>1.1.0</version>
  </parent>

  <artifactId>exercise</artifactId>
  <description>Your classes and your own tests.</description>

  <!-- The built grader and simulator. -->
  <repositories>
    <repository>
      <id>grading-jars</id>
      <url>${project.baseUri}../grading/jars</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>gossipkit</groupId>
      <artifactId>gossipkit-exercise</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
