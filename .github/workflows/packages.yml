# Builds and tries the packages on each system. A tag such as v0.4.0 also drafts a release with those that passed.
# Each step only calls a script, which .ci/run or packaging/check-windows.sh calls too.
name: Packages
on:
  workflow_dispatch:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  # a missing tool fails a test or a check, instead of skipping it
  RESEAT_CI: "true"
defaults:
  run:
    shell: bash
jobs:
  packages:
    strategy:
      fail-fast: false
      matrix:
        # packaging/release.sh expects the platforms of these runners
        os: [ubuntu-24.04, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          # the packages contain this Java, and the runner's own can be months old
          check-latest: true
          cache: maven
      - run: packaging/maven.sh target/maven
      - run: packaging/prepare.sh
      # ci.yml runs them on Linux
      - if: runner.os != 'Linux'
        run: packaging/test.sh behavior
      - run: packaging/package.sh
      - run: packaging/check-keychain.sh
      - run: packaging/check-installed.sh
      - uses: actions/upload-artifact@v7
        with:
          name: release-packages-${{ matrix.os }}
          path: target/packages/reseat*
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: tour-${{ matrix.os }}
          path: target/installed
  # A failure here withholds no package, because fonts differ between systems. The release's notes name it.
  layout:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: packaging/maven.sh target/maven
      - run: packaging/test.sh layout
      - uses: actions/upload-artifact@v7
        with:
          name: release-layout-${{ matrix.os }}
          path: target/layout
          if-no-files-found: error
  release:
    if: ${{ !cancelled() }}
    needs: [packages, layout]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          path: release
          merge-multiple: true
      - run: packaging/release.sh release
        env:
          GH_TOKEN: ${{ github.token }}
      - if: github.ref_type == 'tag'
        uses: actions/attest-build-provenance@v4
        with:
          subject-path: |
            release/reseat*
            release/SHA256SUMS
