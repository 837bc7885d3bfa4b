name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-go@v7
        with:
          go-version: stable
      # Brings HashiCorp Vault for the tests.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # sudo would drop the folders of Go and micromamba from the PATH
      - run: sudo -E env "PATH=$PATH" bash .ci/run
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: pictures
          path: |
            target/tour
            target/pictures
