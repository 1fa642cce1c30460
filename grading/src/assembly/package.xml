<?xml version="1.0" encoding="UTF-8"?>
<!-- The zip for instructors: the built kit, and the files of a checkout that its commands read, in the same places. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>package</id>
  <formats>
    <format>zip</format>
  </formats>

  <files>
    <file>
      <source>kit</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>kit.cmd</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/${project.build.finalName}.jar</source>
      <outputDirectory>grading</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>src/container/Dockerfile</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>src/container/container-entry</source>
      <outputDirectory>grading</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <!-- The README links to these two. -->
    <file>
      <source>../solution/pom.xml</source>
      <outputDirectory>solution</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>src/test/java/gossipkit/grading/endtoend/architecture/ModuleRulesTest.java</source>
      <outputDirectory>grading/src/test/java/gossipkit/grading/endtoend/architecture</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
  </files>

  <fileSets>
    <!-- The launchers once more, where handouts and the manual have them. -->
    <fileSet>
      <directory>${project.basedir}</directory>
      <outputDirectory>grading</outputDirectory>
      <includes>
        <include>kit</include>
        <include>kit.cmd</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/..</directory>
      <outputDirectory/>
      <!-- Those would leave out the files for git, which handouts need. -->
      <useDefaultExcludes>false</useDefaultExcludes>
      <includes>
        <include>.gitattributes</include>
        <include>.gitignore</include>
        <include>.mvn/jvm.config</include>
        <include>LICENSE</include>
        <include>README.md</include>
        <include>pom.xml</include>
        <include>exercise/**</include>
        <include>grading/cards/**</include>
        <include>grading/docs/**</include>
        <include>grading/jvm/**</include>
        <include>grading/schemas/**</include>
        <include>grading/src/handout/**</include>
        <include>mutants/**</include>
        <include>solution/*.json</include>
        <include>solution/*.txt</include>
        <include>solution/src/main/**</include>
        <include>tests/src/main/java/**</include>
        <!-- The manual links to these. -->
        <include>grading/*/src/main/java/**</include>
      </includes>
      <excludes>
        <exclude>*/pom.xml</exclude>
        <exclude>*/src/test/**</exclude>
        <exclude>*/target/**</exclude>
        <exclude>mutants/drafts/**</exclude>
        <exclude>mutants/src/main/java/**</exclude>
        <!-- What editors, tests and the system leave in a checkout. -->
        <exclude>*/.*</exclude>
        <exclude>*/.*/**</exclude>
        <exclude>**/.DS_Store</exclude>
        <exclude>**/*.class</exclude>
        <exclude>**/*.iml</exclude>
        <exclude>**/*.swp</exclude>
        <exclude>**/*~</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- The libraries of handouts and platform packages, as a Maven repository. -->
    <fileSet>
      <directory>${project.basedir}/learners/target/libraries</directory>
      <outputDirectory>grading/learners/libraries</outputDirectory>
      <includes>
        <include>**/*.jar</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/learners/target/test-libraries</directory>
      <outputDirectory>grading/learners/test-libraries</outputDirectory>
      <includes>
        <include>**/*.jar</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>

  <dependencySets>
    <dependencySet>
      <outputDirectory>grading/lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <scope>runtime</scope>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
  </dependencySets>
</assembly>
