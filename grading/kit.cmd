@echo off
rem Runs the kit: builds it first if it did not come built, then hands over to gossipkit.grading.cli.Kit.
rem Paths stay in quotes and out of blocks: they may contain an ampersand or a parenthesis.
setlocal DisableDelayedExpansion
for %%I in ("%~dp0..") do set "root=%%~fI"
rem The package has a copy of this script in its top folder.
if exist "%~dp0grading\gossipkit-grading.jar" for %%I in ("%~dp0.") do set "root=%%~fI"
rem A backslash at the end, as in E:\, would escape a quote.
if "%root:~-1%"=="\" set "root=%root%."
set "name=grading\kit"

rem As in gossipkit.grading.core.base.SearchPath.
set "get_jdk=install a JDK, 25 or newer, from https://adoptium.net, and set JAVA_HOME to the folder that has its bin folder"

set "java=java"
if not defined JAVA_HOME goto options
set "JAVA_HOME=%JAVA_HOME:"=%"
set "java=%JAVA_HOME%\bin\java.exe"
if exist "%java%" goto options
>&2 echo kit: JAVA_HOME is "%JAVA_HOME%", which has no bin\java.exe: correct or remove it, or %get_jdk%
exit /b 4

:options
rem As in gossipkit.grading.core.base.JavaOptions: the user's tuning may clash with the kit's, which yields.
set "tuning="
for %%V in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do if defined %%V call :note_tuning %%V
rem No quotes around these assignments: they would take the paths out of theirs.
set flags="@%root%\grading\jvm\common.args"
if not defined tuning set flags=%flags% "@%root%\grading\jvm\memory.args"
rem The second compiler pays for a long simulation.
if /i "%~1"=="simulate" set flags=%flags% -XX:TieredStopAtLevel=4

set "jar=%root%\grading\jars\kit.jar"
if exist "%jar%" goto run

set "jar=%root%\grading\gossipkit-grading.jar"
if not exist "%jar%" goto checkout
set "name=%~0"
for %%I in (kit.cmd) do if /i "%%~$PATH:I"=="%~f0" set "name=kit"
goto run

:no_jars
>&2 echo kit: the kit's jars are missing from "%root%\grading": unpack or clone it again
exit /b 4

:checkout
if not exist "%root%\grading\checkout.cmd" goto no_jars
set "jar=%root%\grading\target\gossipkit-grading.jar"
"%java%" %flags% -cp "%jar%" gossipkit.grading.start.UpToDate "%root%" >nul 2>&1
if "%errorlevel%"=="0" goto run
call :check_java
if errorlevel 1 exit /b 4
rem By a relative path: call would change a percent sign or a caret in the full one.
pushd "%root%"
call grading\checkout.cmd
set "status=%errorlevel%"
popd
if not "%status%"=="0" exit /b 4

:run
rem A JVM that cannot start, or that dies, ends with status 1 too. So the kit adds 100 to its own statuses but 0.
"%java%" %flags% -Dfile.encoding=UTF-8 "-Dgossipkit.home=%root%" "-Dgossipkit.command=%name%" -Dgossipkit.statusOffset=100 -jar "%jar%" %*
set "status=%errorlevel%"
for %%S in (0 130) do if "%status%"=="%%S" exit /b %%S
for %%S in (1 2 3 4) do if "%status%"=="10%%S" exit /b %%S
call :check_java
if errorlevel 1 exit /b 4
"%java%" --dry-run -jar "%jar%" >nul 2>&1
if not "%errorlevel%"=="0" goto cannot_open
>&2 echo kit: Java ended with exit code %status% before the kit had a result: see above
if defined tuning >&2 echo kit: if Java lacks memory or refuses an option, change or remove%tuning%
exit /b 4

:cannot_open
rem Java reads its arguments in the code page of the system.
>&2 echo kit: Java cannot open "%jar%". If this path has a semicolon, or letters that the language of this Windows lacks, move the kit to a folder such as C:\gossip-kit
exit /b 4

:note_tuning
setlocal EnableDelayedExpansion
set "value=!%1!"
set "rest=!value:-X=!"
if defined rest set "rest=!rest:@=!"
if "!rest!"=="!value!" exit /b 0
endlocal
set "tuning=%tuning% %1"
exit /b 0

:check_java
"%java%" -version >nul 2>&1
if "%errorlevel%"=="0" goto check_version
if defined tuning goto refuses_options
>&2 echo kit: no java found, or it does not start: %get_jdk%
exit /b 1

:refuses_options
>&2 echo kit: Java does not start: change or remove%tuning%, or %get_jdk%
exit /b 1

:check_version
rem Only a JDK has this module, and only Java 25 and newer know this option.
"%java%" -XX:-UseCompactObjectHeaders --describe-module jdk.compiler >nul 2>&1
if "%errorlevel%"=="0" exit /b 0
>&2 echo kit: "%java%" is older than Java 25, or has no compiler: %get_jdk%
exit /b 1
