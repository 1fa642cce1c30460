# GitHub Actions: grades each push, and shows the report as the summary of the job. The job passes if the code passes.
name: grade

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: @java@
      # Here learners' own code runs in their own repository. So it needs no sandbox: a separate process limits its time
      # and memory, and there are no secrets to read.
      - name: Grade
        run: grading/kit grade @subject@ --isolation process --out "$RUNNER_TEMP/grade"
      - name: Show the report
        if: ${{ !cancelled() }}
        run: cat "$RUNNER_TEMP/grade/report.md" >> "$GITHUB_STEP_SUMMARY"
