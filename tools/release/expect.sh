# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Checks a command on an installed system. The script that reads this file defines `inside`, which runs a command there.

# expect WHAT STATUS WORDS COMMAND…: the command exits with the status, and prints the words.
expect() {
  local what="$1" wanted="$2" words="$3" output status=0
  output="$(inside "${@:4}" 2>&1)" || status=$?
  if [ "$status" -ne "$wanted" ] || [[ "$output" != *"$words"* ]]; then
    printf 'error: %s: exit code %s, %s expected, with "%s" in:\n%s\n' "$what" "$status" "$wanted" "$words" "$output" >&2
    exit 1
  fi
  echo "ok: $what"
}
