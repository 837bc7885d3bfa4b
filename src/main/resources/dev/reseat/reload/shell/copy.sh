#!/bin/sh
# Copies plugins to other nodes, and never replaces a file that may be good.
#
# CopyScript prints this with the hosts, the calls, and the notes and functions that they need. The user pastes it into sh, bash or zsh.
# Comments are left out, because "#" is an error at the prompt of zsh. So notes for the user are arguments of ":".
# The subshell keeps the user's directory and variables, and "exit" ends only that.
(
: 'Fill in the next two lines. Run this on a node whose files work. Let ssh log in as root or as the owner of the files.'
directory=PLUGIN_DIRECTORY
set -- SSH_HOSTS_OF_THE_STANDBYS
: 'A copy loses capabilities from setcap, so set them again on that host.'
: "${1:?name at least one host}"; cd "${directory:?}" || exit
result=0 format='' rights=''
report_failure() { echo "WARNING: $1"; result=1; }

# Runs a script on $host. The values travel as input, where an owner's name stays text.
on_host() {
  { printf '%s\n' "$directory" "$file" "$sum" "$format" "$rights"; cat; } | ssh -T "$host" '
    read -r directory && read -r file && read -r sum && read -r format && read -r rights && cd "$directory" || exit 1
    there="$file on $(uname -n)"
  '"$1"
}

# copy_file FILE SHA256 HOST...
copy_file() {
  file=$1 sum=$2; shift 2
  test -r "$file" || { report_failure "not copied: $file is missing here, or you may not read it"; return; }
  test -z "$sum" || echo "$sum  $file" | sha256sum -c || { report_failure "not copied: $file here lacks the registered sha256"; return; }
  # The server may be able to run a file that this login can't.
  test -x "$file" || stat -c %A -L "$file" | grep -q x || { report_failure "not copied: $file here is not executable"; return; }
  # Hosts can number one user differently, so only an owner without a name goes by its number.
  format=%a:%U:%G; stat -c $format -L "$file" | grep -q UNKNOWN && format=%a:%u:%g
  rights=$(stat -c $format -L "$file") || rights='?'
  for host in "$@"; do
    # The exit code 10 asks for a copy, and 11 keeps the file. Any other fails, because a forced command can end with 0.
    # stat leaves out a mode's leading zeros.
    # One file that only root can run is no better than another, and an ACL may open the host's file to the server.
    on_host '
      test -n "$sum" && test -e "$file" || exit 10
      found=$(stat -c "$format" "$file")
      only_root() { case $1 in *[0246]:root:root | *[0246]:0:0 | *[0246][0246]:root:* | *[0246][0246]:0:*) ;; *) false ;; esac; }
      case 00$found in *[0246][0246][0246]:*:*) exit 10 ;; esac
      only_root "$found" && ! only_root "$rights" && exit 10
      kept="WARNING: kept $there, with $found. The original has $rights."
      test -r "$file" || { echo "$kept This login may not read it, so compare its sha256 as root."; exit 11; }
      actual=$(sha256sum < "$file") || exit 1
      test "${actual%% *}" = "$sum" || exit 10
      test -x "$file" && test "$found" = "$rights" && echo "$there is right already, with $found" ||
        echo "$kept Check that the server can run both."
      exit 11
    ' < /dev/null
    case $? in 11) continue ;; 10) ;; *) report_failure "not copied: the check of $file on $host has failed"; continue ;; esac
    # The copy gets another name first, because a server may start the file meanwhile. chmod restores setgid, which chown clears.
    scp -p "$file" "${host}:$directory/$file.new" && on_host '
      test -z "$sum" || echo "$sum  $file.new" | sha256sum -c || exit 1
      test -x "$file.new" || echo "WARNING: $there is not executable"
      chown -- "${rights#*:}" "$file.new" && chmod "${rights%%:*}" "$file.new" &&
        test "$(stat -c "$format" "$file.new")" = "$rights" || echo "WARNING: check the owner and mode of $there"
      mv "$file.new" "$file" && echo "copied $there, with $(stat -c "$format" "$file")"
    ' < /dev/null || report_failure "the copy of $file to $host has failed, and may have left $directory/$file.new there"
  done
}

# copy_folder FOLDER/PROGRAM SHA256 HOST...
# Unpacks over a folder that exists, so that it also completes one which has only the program.
copy_folder() {
  file=$1 sum=$2; shift 2
  for host in "$@"; do
    tar -cf - "${file%/*}" | on_host '
      tar -xpf - || exit 1
      test -x "$file" || echo "WARNING: $there is missing or not executable"
      test -z "$sum" || echo "$sum  $file" | sha256sum -c
    ' || report_failure "the copy of ${file%/*} to $host has failed"
  done
}

copy_file FILE SHA256 "$@"
exit $result
# "||" turns off "set -e" inside. After a failure, "set -e" still stops a script, but "!" keeps it from closing a terminal.
) || case $- in *i*) ! true ;; *) false ;; esac
