name: verify

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: sudo .ci/prepare-runner
      # The runner has no Wine, so this skips .ci/windows-walk. The job "laptop" uses the kit on Windows itself.
      - run: .ci/run
        env:
          GOSSIPKIT_AGENTS: required
          GOSSIPKIT_BROWSER: required

  # The unit tests, and the launcher in the shell that learners have. Tests that need Linux skip by themselves.
  laptop:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-26]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Use the kit in cmd
        if: runner.os == 'Windows'
        shell: cmd
        run: |
          call grading\kit grade solution:versions --isolation process || exit /b 1
          call grading\kit handout "..\my course" --lab versions || exit /b 1
          call "..\my course\grading\kit" doctor
      - name: Use the kit in PowerShell
        if: runner.os == 'Windows'
        shell: powershell
        run: grading\kit simulate solution:rumour --nodes 10 --partition 0-4/5-9@1s..3s --for 4s
      - name: Use the kit in zsh
        if: runner.os == 'macOS'
        shell: zsh -e {0}
        run: |
          grading/kit grade solution:versions --isolation process
          grading/kit handout "../my course" --lab versions
          "../my course/grading/kit" doctor
      - run: mvn -B -ntp verify -Plint
