# GitHub Actions: grades each lab that the learner has begun, at each push. The job passes if all of these pass.
# After its last accepted day, a lab is graded only if the push changes its code.
# The kit replaces this file only if you have not edited it. Checksum: @checksum@
name: grade

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: @minutes@ # set by kit package
    env:
      # Zeros for a new branch, and empty in a manual run.
      BEFORE: ${{ github.event.before }}
      DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The history tells which labs a push changes.
          fetch-depth: 0
      - name: Fetch the commit that a forced push has replaced
        if: ${{ github.event.forced }}
        # Without that commit, each begun lab is graded.
        continue-on-error: true
        env:
          TOKEN: ${{ github.token }}
        run: |
          git -c credential.helper='!f() { echo username=x-access-token; echo "password=$TOKEN"; }; f' fetch origin "$BEFORE"
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: @java@
          # Its matchers would turn printed text into annotations.
          problem-matcher: false
      # Here learners' own code runs in their own repository. So it needs no sandbox: a separate process limits its time
      # and memory, and there are no secrets to read.
      - name: Grade
        run: |
          labs=$(bash grading/kit labs --begun --push "$BEFORE" "$GITHUB_REF_NAME" "$DEFAULT_BRANCH") || exit
          # The lab that kit package got with --lab. If it is empty, all labs count.
          only="@only@"
          [ -z "$only" ] || labs=$(printf '%s\n' $labs | grep -Fx "$only" || true)
          [ -n "$labs" ] || echo "Nothing to grade. ${only:+The lab }${only:-A lab} is graded once you have begun it, and after its last accepted day only if a push changes its code." | tee -a "$GITHUB_STEP_SUMMARY"
          status=0
          failed=
          for lab in $labs; do
            out="$RUNNER_TEMP/grade/$lab"
            bash grading/kit grade "$lab" --isolation process --out "$out" || { status=$?; failed="$failed $lab"; }
            [ ! -f "$out/annotations.txt" ] || cat "$out/annotations.txt"
            printf '\n# Lab %s\n\n' "$lab" >> "$GITHUB_STEP_SUMMARY"
            # GitHub drops a summary of more than 1 MiB.
            if [ -f "$out/report.md" ] && [ "$(cat "$GITHUB_STEP_SUMMARY" "$out/report.md" | wc -c)" -lt 1000000 ]; then
              cat "$out/report.md" >> "$GITHUB_STEP_SUMMARY"
            else
              echo "See the log of this job." >> "$GITHUB_STEP_SUMMARY"
            fi
          done
          [ -z "$failed" ] || echo "Labs without a pass:$failed"
          exit "$status"
      - name: Keep the reports
        if: ${{ !cancelled() }}
        # A full storage quota must not fail a lab that has passed.
        continue-on-error: true
        uses: actions/upload-artifact@v7
        with:
          name: reports
          path: ${{ runner.temp }}/grade/*/report.html
          if-no-files-found: ignore
          retention-days: 14
