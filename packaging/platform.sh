# shellcheck shell=bash
# Source this file. Names this system (linux, macos, windows) and its platform, such as macos-arm64.
case $(uname -s) in
    Linux) system=linux ;;
    Darwin) system=macos ;;
    *) system=windows ;;
esac
# shellcheck disable=SC2034 # for the scripts that source this one
platform=$system-$(uname -m)

# start PROGRAM ARGUMENTS: runs a program that was built for this system. check-windows.sh sets EMULATOR.
start() { ${EMULATOR:+"$EMULATOR"} "$@"; }
