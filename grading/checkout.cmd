@echo off
rem Builds the checkout in the current folder for kit.cmd, which sets tuning. The zip and handouts lack this file.
for %%I in (mvn.cmd mvn.exe) do if not "%%~$PATH:I"=="" goto run_maven
>&2 echo kit: no mvn found: install Maven, 3.10 or newer, from https://maven.apache.org/download.cgi, and add its bin folder to PATH
exit /b 1

:run_maven
>&2 echo Building the kit (the first time: about a minute)...
setlocal
rem Maven chooses a collector of its own, in .mvn\jvm.config.
for %%V in (%tuning%) do set "%%V="
if not exist grading\target mkdir grading\target
type nul >grading\target\kit.stamp.next
call mvn -q -B -Dmaven.test.skip=true -Dspotless.check.skip=true -Dzip.skip=true "-Dstarter.excluded=gossipkit/exercise/**" -pl grading -am package >grading\target\kit-build.log 2>&1
if errorlevel 1 goto build_failed
move /y grading\target\kit.stamp.next grading\target\kit.stamp >nul
exit /b 0

:build_failed
>&2 type grading\target\kit-build.log
>&2 echo kit: the kit itself does not build: see above
exit /b 1
