<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>gossipkit</groupId>
    <artifactId>gossipkit-parent</artifactId>
    <version>3.0.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>

  <artifactId>gossipkit-catalogue</artifactId>
  <description>Gives the grader the written mutants, and repairs their diffs.</description>

  <dependencies>
    <dependency>
      <groupId>gossipkit</groupId>
      <artifactId>gossipkit-core</artifactId>
    </dependency>
    <dependency>
      <groupId>gossipkit</groupId>
      <artifactId>gossipkit-mutants</artifactId>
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
</project>
