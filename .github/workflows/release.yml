name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that the tag names the version
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but pom.xml has the version $version." >&2
            exit 1
          fi

  # This also fails on stale records of failures.
  verify:
    needs: tag
    uses: ./.github/workflows/verify.yml

  weekly:
    needs: tag
    uses: ./.github/workflows/weekly.yml

  publish:
    needs: [verify, weekly]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
        with:
          cache: ""
      # The same sources and JDK give the same zip as the one that was tested.
      - run: mvn -B -ntp package -DskipTests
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
