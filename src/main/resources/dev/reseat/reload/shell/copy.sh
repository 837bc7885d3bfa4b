#!/bin/sh
# Copies plugins to the nodes that lack them, and compares the rest. It replaces only a file with another sum than the registered one.
#
# CopyScript prints this with the hosts, the calls, and the notes that they need. The user pastes it into sh, bash or zsh.
# Comments are left out, because "#" is an error at the prompt of zsh. So notes for the user are arguments of ":".
# The subshell keeps the user's directory and variables, and "exit" ends only that.
(
: 'Fill in the next two lines. Run this on a node whose files work. Let ssh log in as root or as the owner of the files.'
directory=PLUGIN_DIRECTORY
set -- SSH_HOSTS_OF_THE_STANDBYS
: 'A copy loses capabilities from setcap, so set them again on that host.'
: "${1:?name at least one host}"; cd "${directory:?}" || exit
result=0
report_failure() { echo "WARNING: $1"; result=1; }

# Runs a script on $host. The values travel as input, where they stay text. $item is the file, or the folder of a signed release.
on_host() {
  { printf '%s\n' "$directory" "$host" "$item" "$sum" "$format" "$contents"; cat; } | ssh -T "$host" '
    read -r directory && read -r host && read -r item && read -r sum && read -r format && read -r contents && cd "$directory" || exit 1
  '"$1"
}

# Prints each difference from the $originals. The exit code 10 asks for a copy, 11 says that all is right, and 12 that something differs.
# Any other is a failure, because a forced command can end with 0.
compare() {
  printf '%s\n' "$originals" | on_host '
    test -e "$item" || exit 10
    code=11; differs() { echo "WARNING: $name on $host $1"; code=12; }
    while IFS=: read -r wanted mode user group name; do
      there="\"$directory/$name\"" again="If the one here is right, move \"$directory/$item\" away there, and run this again."
      test -e "$name" || { differs "is missing. $again"; continue; }
      actual=; test -z "$wanted" || actual=$(sha256sum < "$name") || { differs "has an unknown sha256. Compare it as root."; continue; }
      test "${actual%% *}" = "$wanted" || { test "$name" = "$item" && test -n "$sum" && exit 10; differs "has another sha256. $again"; }
      test -n "$mode" && found=$(stat -L -c "$format" "$name") || { differs "has unknown rights. Compare them with ls -l."; continue; }
      cure="If the server is unable to run the one here, correct that. Otherwise, run this there"
      test "${found#*:}" = "${user}:$group" ||
        differs "belongs to ${found#*:}, but here to ${user}:$group. $cure, and repeat any setcap: chown \"${user}:$group\" $there"
      test "${found%%:*}" = "$mode" || differs "has the mode ${found%%:*}, but here $mode. ${cure}: chmod $mode $there"
    done
    exit $code
  '
}

# Unpacks in a hidden folder first, because a server may start the file meanwhile.
send() {
  tar -chf - "$item" | on_host '
    new=$(mktemp -d .copy.XXXXXX) || exit 1
    remove() { chmod -R u+w "$new"; rm -rf "$new"; }; trap remove EXIT; trap "exit 1" HUP INT PIPE TERM
    tar -xpf - -C "$new" &&
      test "$(find "$new" -type f -exec sha256sum {} + | cut -c1-64 | LC_ALL=C sort | xargs)" = "$contents" &&
      mkdir -p "$(dirname "$item")" && test ! -d "$item" && mv -f "$new/$item" "$item" && echo "copied $item to $host"
  '
}

# copy_file FILE SHA256 HOST...
# A FILE in a folder is the program of a signed release, and stands for that whole folder.
copy_file() {
  file=$1 item=${1%/*} sum=$2; shift 2
  actual=$(sha256sum < "$file") || { report_failure "not copied: $file is missing here, or you may not read it"; return; }
  test -z "$sum" || test "${actual%% *}" = "$sum" || { report_failure "not copied: $file here lacks the registered sha256"; return; }
  # The server may be able to run a file that this login can't.
  test -x "$file" || stat -L -c %A "$file" | grep -q x || { report_failure "not copied: $file here is not executable"; return; }
  # Hosts can number one user differently, so only an owner without a name goes by its number.
  format=%a:%U:%G; stat -L -c $format "$file" | grep -q UNKNOWN && format=%a:%u:%g
  # The folder above a downloaded release counts too, because a copy may have to make it.
  names=$(test "${item%/*}" = "$item" || dirname "$item"; find -L "$item") && originals=$(printf '%s\n' "$names" | while read -r name; do
    actual=; test -d "$name" || actual=$(sha256sum < "$name") || exit
    printf '%s\n' "${actual%% *}:$(stat -L -c $format "$name" || echo ::):$name"
  done) || { report_failure "not copied: you may not read all of $item here"; return; }
  contents=$(printf '%s\n' "$originals" | cut -d: -f1 | LC_ALL=C sort | xargs)
  for host in "$@"; do
    compare; code=$?
    if test $code = 10; then send; compare; code=$?; fi
    case $code in
      10) report_failure "the copy of $item to $host has failed" ;;
      11) echo "$item on $host is right" ;;
      12) result=1 ;;
      *) report_failure "the check of $item on $host has failed" ;;
    esac
  done
}

copy_file FILE SHA256 "$@"
exit $result
# "||" turns off "set -e" inside. After a failure, "set -e" still stops a script, but "!" keeps it from closing a terminal.
) || case $- in *i*) ! true ;; *) false ;; esac
