#!/usr/bin/env bash
# start-benchmark.sh [RUNS]: compares the start of target/image with two windows in the same packaging: an empty one, and a bare
# form with the theme and the number of fields of Connect. Alternates between them on a virtual display. Prints medians, ranges and
# ratios, and fails only if the start is clearly slower than the benchmarks' README says. Linux only; needs Xvfb.
#
# painted: time from the start of the process to the first frame; Reseat's has no form yet
# ready: time until the form is shown and accepts input; the other two are ready when painted
# CPU, memory: user and system time, and resident memory, three seconds later
# waiting: user and system time per idle second
# first, again, saved: without data; with the settings, journal and preferences of an earlier tour; and with a saved connection too,
# whose server doesn't answer
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/isolate.sh
runs=${1:-9}
. packaging/java-25.sh
work=$(mktemp -d)
trap 'kill "${xvfb:-}" 2> /dev/null || true; rm -rf "$work"' EXIT
hz=$(getconf CLK_TCK)
page=$(($(getconf PAGESIZE) / 1024))

# the two windows to compare with
jars=$(printf '%s:' target/image-jars/javafx-*.jar target/image-jars/atlantafx-*.jar)
"$JAVA_HOME/bin/javac" --module-path "$jars" -d "$work/classes" packaging/benchmark/*.java
grep -v -e '^#' -e '--add-modules' -e '--exclude-resources' packaging/jlink.args > "$work/jlink.args"
"$JAVA_HOME/bin/jlink" @"$work/jlink.args" --exclude-resources '/javafx.*/*.so' --add-modules floor,jdk.localedata \
    --module-path "$work/classes:$jars" --output "$work/floor" \
    --add-options="$(grep -v -e '^#' -e '^--add-' packaging/java.args | sed 's/,org.xerial.*//' | tr '\n' ' ' | sed 's/ $//')"
find target/image/lib -maxdepth 1 \( -name 'libglass*' -o -name 'libprism*' -o -name 'libjavafx*' -o -name 'libdecora*' \) \
    -exec cp {} "$work/floor/lib/" \;
find "$work/floor/lib" -name '*.so' -exec strip --strip-unneeded {} + 2> /dev/null || true

# without -noreset, it restarts after each window, and delays or refuses the next
Xvfb -displayfd 3 -screen 0 1400x900x24 -noreset -nolisten tcp 3> "$work/display" > /dev/null 2>&1 &
xvfb=$!
until [ -s "$work/display" ]; do
    kill -0 $xvfb || { echo "Xvfb does not start" >&2; exit 1; }
    read -r -t 0.1 <> <(:) || true
done
DISPLAY=:$(cat "$work/display")
export DISPLAY
unset JAVA_TOOL_OPTIONS BAO_ADDR VAULT_ADDR
for floor in empty form; do
    timeout 60 "$work/floor/bin/java" -XX:AOTCacheOutput="$work/$floor.aot" -XX:-AOTRecordTraining -Xlog:aot=off -Xlog:cds=off \
        --module floor/floor.Floor $floor --quit > "$work/train.log" 2>&1 || { cat "$work/train.log"; exit 1; }
done
mkdir -p "$work/again.data/reseat"
chmod 700 "$work/again.data/reseat"
env -u DISPLAY target/image/bin/reseat --tour "$work/tour" --data "$work/again.data/reseat" > "$work/train.log" 2>&1 \
    || { cat "$work/train.log"; exit 1; }
echo '{ "theme": "LIGHT", "textPercent": "100", "width": "1280", "height": "800" }' > "$work/again.data/reseat/settings.json"
cp -a "$work/again.data" "$work/saved.data"
echo '[{ "name": "production", "address": "https://127.0.0.1:9" }]' > "$work/saved.data/reseat/connections.json"

# spent PID: prints user and system time of a process in ms
spent() { awk -v hz="$hz" '{ print int(($14 + $15) * 1000 / hz) }' "/proc/$1/stat"; }

# window NAME LOG COMMAND...: starts the command once and appends its five values to the file NAME; the command or its log tells
# when it was painted and ready
window() {
    local name=$1 log=$2 began said='' pid cpu memory
    shift 2
    rm -rf "$work/out" "$work/data" "$log"
    mkdir -m 700 "$work/data"
    : > "$work/out"
    began=$(date +%s%3N)
    "$@" > "$work/out" 2>&1 &
    pid=$!
    while [ -z "$said" ]; do
        kill -0 $pid || { cat "$work/out"; exit 1; }
        said=$(sed -n 's/^painted \([0-9]*\)$/\1 \1/p' "$work/out")
        [ -n "$said" ] || said=$(sed -n 's/.* \(painted\|ready\) at \([0-9]*\)$/\2/p' "$log" 2> /dev/null | paste -sd ' ' | grep ' ' || true)
        read -r -t 0.05 <> <(:) || true
    done
    read -r -t 3 <> <(:) || true
    cpu=$(spent $pid)
    memory=$(cut -d ' ' -f 2 "/proc/$pid/statm")
    read -r -t 3 <> <(:) || true
    awk -v began="$began" -v cpu="$cpu" -v later="$(spent $pid)" -v pages="$memory" -v page="$page" \
        '{ print $1 - began, $2 - began, cpu, int(pages * page / 1024), (later - cpu) / 3 }' <<< "$said" >> "$work/$name"
    kill -9 $pid
    wait $pid 2> /dev/null || true
}

# line NAME WORD: appends the time of a command that only prints
line() {
    local began ended
    began=$(date +%s%3N)
    target/image/bin/reseat "$2" > /dev/null
    ended=$(date +%s%3N)
    echo $((ended - began)) >> "$work/$1"
}

for run in $(seq 0 "$runs"); do
    for floor in empty form; do
        window $floor /dev/null/none "$work/floor/bin/java" -XX:AOTCache="$work/$floor.aot" --module floor/floor.Floor $floor
    done
    window first "$work/data/reseat/reseat.log" env HOME="$work" XDG_STATE_HOME="$work/data" XDG_CONFIG_HOME="$work/data" \
        JDK_JAVA_OPTIONS=-Dreseat.log=DEBUG target/image/bin/reseat
    for start in again saved; do
        window $start "$work/$start.data/reseat/reseat.log" env HOME="$work" XDG_STATE_HOME="$work/$start.data" \
            XDG_CONFIG_HOME="$work/$start.data" \
            JDK_JAVA_OPTIONS=-Dreseat.log=DEBUG target/image/bin/reseat
    done
    line version --version
    line help --help
    # the first round only fills the disk cache
    [ "$run" -gt 0 ] || rm -f "$work/empty" "$work/form" "$work/first" "$work/again" "$work/saved" "$work/version" "$work/help" 2> /dev/null || true
done

# spread NAME COLUMN: prints the median, the lowest and the highest value
spread() { cut -d ' ' -f "$2" "$work/$1" | sort -n | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)], v[1], v[NR] }'; }
bad=0
row() { # WHAT UNIT OURS FLOOR THEIRS [LIMIT]
    awk -v what="$1" -v unit="$2" -v ours="$3" -v floor="$4" -v theirs="$5" -v limit="${6:-}" 'BEGIN {
        split(ours, a); split(theirs, b)
        slower = limit && a[1] > b[1] * limit
        printf "%-24s %5d %s (%4d to %4d)  %-12s %5d %s (%4d to %4d)  ratio %.2f%s\n",
            what, a[1], unit, a[2], a[3], floor, b[1], unit, b[2], b[3], b[1] ? a[1] / b[1] : 0, slower ? ", ABOVE " limit : ""
        exit slower }' || bad=1
}
echo "medians and ranges of $runs starts in turn"
# each limit is about a third above the documented ratio
for start in first again saved; do
    echo "$start:"
    row "painted" ms "$(spread $start 1)" "empty window" "$(spread empty 1)" 2.1
    row "form ready" ms "$(spread $start 2)" "bare form" "$(spread form 2)" 2.2
    row "CPU time" ms "$(spread $start 3)" "bare form" "$(spread form 3)"
    row "resident memory" MB "$(spread $start 4)" "bare form" "$(spread form 4)"
    row "CPU, waiting, a second" ms "$(spread $start 5)" "empty window" "$(spread empty 5)"
done
row "reseat --version" ms "$(spread version 1)" "empty window" "$(spread empty 1)"
row "reseat --help" ms "$(spread help 1)" "empty window" "$(spread empty 1)"
exit $bad
