name: toolchain
description: Installs the JDK and the Maven that the build requires, whatever the runner's image has.

inputs:
  cache:
    description: What setup-java keeps between runs. Empty for nothing.
    default: maven

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        cache: ${{ inputs.cache }}
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        curl -fsSL -o maven.tar.gz \
          "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz"
        openssl dgst -sha512 maven.tar.gz | grep -q "$SHA512"
        tar -xzf maven.tar.gz
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
