# Runs the two parts of .ci/run side by side: all suites, and the playground.
name: tests
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init
    strategy:
      fail-fast: false
      matrix:
        part: ["", playground]
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git
    - uses: actions/checkout@v6
      with:
        fetch-depth: 0  # the linters ask git which files are new or changed
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        micromamba-binary-path: /usr/local/bin/micromamba
    - uses: actions/setup-java@v5
      with: {distribution: temurin, java-version: 25}
    - run: micromamba create -y -p /opt/maven --override-channels -c conda-forge --no-deps maven && echo /opt/maven/bin >>"$GITHUB_PATH"
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - run: .ci/run ${{ matrix.part }}
