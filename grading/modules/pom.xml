<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>gossipkit</groupId>
    <artifactId>gossipkit</artifactId>
    <version>1.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gossipkit-modules</artifactId>
  <packaging>pom</packaging>
  <description>Chooses the modules of the grader that a build needs.</description>

  <properties>
    <!-- This module has no code. -->
    <whole.build>no-</whole.build>
  </properties>

  <modules>
    <module>../remote</module>
    <module>../core</module>
    <module>../report</module>
    <module>../cluster</module>
    <module>../learners</module>
  </modules>

  <!-- Any active profile switches off the default one of the same pom. So these cannot be in the root's. -->
  <profiles>
    <profile>
      <id>whole-kit</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <module>../importer</module>
        <module>../instructor</module>
        <module>..</module>
      </modules>
    </profile>
    <profile>
      <id>exercise</id>
      <modules>
        <module>../checks</module>
      </modules>
    </profile>
    <profile>
      <id>solution</id>
      <modules>
        <module>../checks</module>
      </modules>
    </profile>
    <profile>
      <id>mutant</id>
      <activation>
        <property>
          <name>mutant</name>
        </property>
      </activation>
      <modules>
        <module>../checks</module>
      </modules>
    </profile>
  </profiles>
</project>
