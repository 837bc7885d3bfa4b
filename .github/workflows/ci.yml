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
          cache: maven
      - if: matrix.part == 'verify'
        uses: actions/setup-go@v7
        with:
          go-version: stable
      # Brings HashiCorp Vault for the tests.
      - if: matrix.part == 'verify'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # sudo would drop the folders of Go and micromamba from the PATH
      - run: sudo -E env "PATH=$PATH" bash .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: pictures-${{ matrix.part }}
          path: |
            target/installed
            target/pictures
          if-no-files-found: ignore
