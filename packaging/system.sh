# shellcheck shell=bash
# Source this file. Creates a minimal Debian in a folder, and runs commands in it.
# Needs root and debootstrap. Uses the mirror of this machine's apt.

# cannot_make_system: prints why it can't create a system here, for example without the right to mount
cannot_make_system() {
    [ "$(id -u)" = 0 ] || { echo "it needs root, for a system of its own."; return; }
    for tool in debootstrap unshare; do command -v $tool > /dev/null || { echo "$tool is not installed."; return; }; done
    unshare --mount --pid --fork true 2> /dev/null || echo "this machine allows no mounts of its own."
}

# skip WHY: ends a check that can't run here. With RESEAT_CI=true, that is a failure.
skip() {
    echo "NOT CHECKED, $(basename "$0"): $*" >&2
    [ "${RESEAT_CI:-}" != true ] || exit 1
    exit 0
}

# fresh_system FOLDER: creates a system of this machine's release, or skips the check. Copies the one in $BASE_SYSTEM if there is one.
fresh_system() {
    local why
    why=$(cannot_make_system)
    [ -z "$why" ] || skip "$why"
    if [ -d "${BASE_SYSTEM:-}/home/admin" ]; then cp -a "$BASE_SYSTEM" "$1"; else why=$(make_system "$1") || skip "$why"; fi
}

# make_system FOLDER [RELEASE]: creates the system, or prints why it failed. The release is this machine's by default.
make_system() {
    local root=$1 own release lines list mirror
    own=$(. /etc/os-release && echo "$VERSION_CODENAME")
    release=${2:-$own}
    lines=$(. /etc/os-release && apt-get indextargets --format 'deb $(SITE) $(RELEASE) $(COMPONENT)' \
        'Created-By: Packages' "Origin: $(sed 's/.*/\u&/' <<< "$ID")" | sort -u)
    # GitHub's runners name a file with mirrors, which debootstrap can't use
    for list in $(grep -o 'mirror+file:[^ ]*' <<< "$lines" | sort -u); do
        lines=${lines//"$list"/$(awk '/^http/ { print $1; exit }' "${list#*:}")}
    done
    mirror=$(awk -v r="$own" '$3 == r { print $2; exit }' <<< "$lines")
    [ -n "$mirror" ] || { echo "apt has no list of packages here (apt-get update)."; return 1; }
    debootstrap --variant=minbase "$release" "$root" "$mirror" > "$root.log" 2>&1 \
        || { tail -5 "$root.log"; echo "debootstrap could not make a system."; return 1; }
    echo "${lines//" $own"/" $release"}" > "$root/etc/apt/sources.list"
    apt-config dump | grep -E '^Acquire::(http|https)::Proxy' > "$root/etc/apt/apt.conf.d/10proxy" || true
    cp /etc/resolv.conf /etc/hosts "$root/etc/" 2> /dev/null || true
    inside apt-get update -qq || { echo "apt has no list of packages in the new system."; return 1; }
    inside useradd --create-home --uid 1000 admin
}

# inside COMMAND: runs a command in the system in $root, with its own process IDs. Its processes end with it.
inside() { unshare --mount --pid --fork --kill-child --mount-proc="$root/proc" chroot "$root" "$@"; }
