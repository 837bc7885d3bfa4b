name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        # together, these are all of .ci/run
        part: [format, verify, fresh, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: packaging/maven.sh target/maven
      - if: matrix.part == 'verify'
        uses: actions/setup-go@v7
        with:
          go-version-file: src/test/lab-plugin/go.mod
          cache: false
      # Brings HashiCorp Vault for the tests.
      - if: matrix.part == 'verify'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # Root gets only the runner's tools. It keeps its own home, because Java takes that one whatever HOME says.
      # So the actions' caches, which are in the runner's home, would stay empty.
      - run: sudo -H env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run ${{ matrix.part }}
      # the upload runs as the runner, and Reseat's data folders are private
      - if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: pictures-${{ matrix.part }}
          path: |
            target/installed
            target/pictures
          if-no-files-found: ignore
