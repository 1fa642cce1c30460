name: mutation

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  report:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      # The last report, to compare with, and the results of labs that have not changed.
      - uses: actions/cache@v6
        with:
          path: |
            target/mutation-report
            grading/target/mutation
          key: mutation-${{ github.run_id }}
          restore-keys: mutation-
      # Each minimum is what its labs reach: swim and rumour have mutants that are not tested. PIT runs only once.
      - run: bash grading/kit report --with-pit --out target/mutation-report --min-score 99.1
      - run: bash grading/kit report --lab rumour --out target/minimum --min-score 99.4
      - run: bash grading/kit report --lab broadcast,quorum,repair,seal,sets,sketch,versions --out target/minimum --min-score 100
      - run: |
          cat target/mutation-report/report.md >> "$GITHUB_STEP_SUMMARY"
          cat target/mutation-report/annotations.txt
        if: ${{ !cancelled() }}
      # A second opinion on the references, from PIT's own runner. Of the tests, only the check of survivors runs.
      - run: |
          mvn -B -ntp verify -Pmutation -DskipTests
          mvn -B -ntp test -pl solution -am -Dtest=EquivalentMutationsCheck '-Dlab=*'
        if: ${{ !cancelled() }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: mutation-report
          path: target/mutation-report
