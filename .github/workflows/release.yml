name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # SameTermIT builds earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - name: Check that the tag names the version
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but pom.xml has the version $version." >&2
            exit 1
          fi
      - run: sudo .ci/prepare-runner
      # This also writes the zip, and fails on stale records of failures.
      - run: .ci/run
        env:
          GOSSIPKIT_AGENTS: required
          GOSSIPKIT_BROWSER: required
      - run: .ci/weekly
        id: weekly
      - uses: actions/upload-artifact@v6
        if: ${{ failure() && steps.weekly.outcome == 'failure' }}
        with:
          name: weekly-logs-${{ github.run_attempt }}
          path: target/weekly
      - name: Attach the zip and its checksum
        working-directory: grading/target
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          zip="gossip-kit-${GITHUB_REF_NAME#v}.zip"
          sha256sum "$zip" > "$zip.sha256"
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" "$zip" "$zip.sha256" --clobber
