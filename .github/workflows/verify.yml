name: verify

on:
  push:
  pull_request:
  schedule:
    - cron: "43 3 * * 1"

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: sudo .ci/install-agents
      - run: .ci/run
        env:
          GOSSIPKIT_AGENTS: required
      - run: mvn -B -ntp verify -Pexhaustive -Dgroups=weekly
        if: github.event_name == 'schedule'
