# Builds the packages on each system, manually or for a release. On Windows and macOS it also runs the tests, and installs and
# removes the package. A tag such as v0.4.0 creates a draft release with checksums, bills of materials and attestations. It has the
# packages of every system that passed, and its notes name the others.
name: Packages
on:
  workflow_dispatch:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  packages:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          # the packages contain this Java, and the runner's own can be months old
          check-latest: true
          cache: maven
      - if: github.ref_type == 'tag'
        name: The tag is the version
        run: grep -qF "<version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libpangoft2-1.0-0 libgtk-3-0t64 libxtst6 xvfb fakeroot rpm binutils qemu-user
      # ci.yml runs them on Linux
      - if: runner.os != 'Linux'
        run: mvn -B test
      - run: packaging/package.sh
      - if: runner.os != 'Linux'
        name: Try the keychain with the packaged runtime
        run: target/image/bin/java --patch-module dev.reseat=target/test-classes --module dev.reseat/dev.reseat.profile.KeychainCheck
      - if: runner.os == 'macOS'
        name: Install, try and remove the dmg
        run: |
          # the image asks to accept the license
          PAGER="cat" hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/dmg" target/packages/*.dmg <<< Y > /dev/null
          cp -R "$RUNNER_TEMP/dmg/Reseat.app" /Applications/
          hdiutil detach "$RUNNER_TEMP/dmg"
          /Applications/Reseat.app/Contents/MacOS/Reseat --version
          /Applications/Reseat.app/Contents/MacOS/Reseat --tour target/installed
          /Applications/Reseat.app/Contents/MacOS/Reseat reload --due --practice --yes
          rm -r /Applications/Reseat.app
      - if: runner.os == 'Windows'
        name: Install, try and remove each msi
        shell: pwsh
        run: |
          $data = "$env:LOCALAPPDATA\reseat\kept"
          New-Item -Force -ItemType File $data
          foreach ($msi in (Get-ChildItem target/packages/*.msi).FullName) {
            function Invoke-Msi($action) {
              $done = Start-Process msiexec -ArgumentList $action, "`"$msi`"", '/qn', '/norestart' -Wait -PassThru
              if ($done.ExitCode -ne 0) { throw "msiexec $action ended with $($done.ExitCode)" }
            }
            $folder = if ($msi -like '*-user.msi') { "$env:LOCALAPPDATA\Programs" } else { $env:ProgramFiles }
            $reseat = "$folder\Reseat\reseat-console.exe"
            Invoke-Msi '/i'
            & $reseat --version
            & $reseat --tour target/installed
            if ($LASTEXITCODE -ne 0) { throw "the tour ended with $LASTEXITCODE" }
            & $reseat reload --due --practice --yes
            if ($LASTEXITCODE -ne 0) { throw "the command ended with $LASTEXITCODE" }
            Invoke-Msi '/x'
            if (Test-Path $reseat) { throw 'the program is still there' }
            if (-not (Test-Path $data)) { throw "removing $msi has removed the user's data" }
          }
      # each system has its own bill of materials
      - run: for bill in target/packages/*.cdx.json; do mv "$bill" "${bill%.cdx.json}-${{ matrix.os }}.cdx.json"; done
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.os }}
          path: target/packages/reseat*
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        if: always() && runner.os != 'Linux'
        with:
          name: tour-${{ matrix.os }}
          path: target/installed
  release:
    if: ${{ !cancelled() && github.ref_type == 'tag' }}
    needs: packages
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          path: release
          merge-multiple: true
      # fails if no system has passed
      - run: cd release && sha256sum reseat* > SHA256SUMS
      - uses: actions/attest-build-provenance@v4
        with:
          subject-path: release/*
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { part++ } part == 1' src/docs/CHANGELOG.md > notes.md
          # the systems of the matrix above
          for system in ubuntu-24.04 macos-15 macos-15-intel windows-2025; do
            compgen -G "release/*-$system.cdx.json" > /dev/null && continue
            echo "::warning::No packages from $system"
            printf '\n**The packages from %s are missing, because their build or a check failed.**\n' "$system" >> notes.md
          done
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Reseat ${GITHUB_REF_NAME#v}" --notes-file notes.md release/*
