#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Builds the last commit with the newest versions that environment.yml gives, runs ./dev test, and runs the README's commands.
# The environment and the build stay in build/newest; delete that folder to get newer versions.
set -euo pipefail
root="$(cd "$(dirname "$0")/.." && pwd)"
folder="$root/build/newest"
if ! command -v micromamba >/dev/null; then
  echo "newest: error: micromamba is not on the PATH" >&2
  exit 1
fi
[ -d "$folder/env" ] || micromamba create -q -y -p "$folder/env" -f "$root/environment.yml"
[ -d "$folder/tree" ] || git init -q "$folder/tree"
cd "$folder/tree"
git fetch -q "$root" HEAD
git checkout -q --force --detach FETCH_HEAD

inside() { micromamba run -p "$folder/env" "$@"; }

# Runs each command of heapsum in the README's console blocks, and looks for the lines that the README shows under it.
# Those lines judge the run, so the exit codes of verdicts (5 and 10) are allowed.
check_readme() {
  local line command='' output='' count=0
  while IFS= read -r line; do
    if [[ $line =~ ^\$\ (heapsum|\./dev\ heapsum)\ (.*) || $line =~ ^\$\ (\./dev)\ (run\ .*) ]]; then
      command="heapsum ${BASH_REMATCH[2]}"
      count=$((count + 1))
      output="$(inside bash -c "build/release/$command" 2>&1 </dev/null)" || [[ $? =~ ^(5|10)$ ]] ||
        { printf 'newest: error: %s failed:\n%s\n' "$command" "$output" >&2; exit 1; }
    elif [[ $line == '$ '* || $line == '```' ]]; then
      command=''
    elif [ -n "$command" ] && [ "$line" != ... ] && ! grep -qxF -e "$line" <<<"$output"; then
      printf 'newest: error: %s does not print "%s":\n%s\n' "$command" "$line" "$output" >&2
      exit 1
    fi
  done <README.md
  ((count > 0)) || { echo "newest: error: the README has no command of heapsum" >&2; exit 1; }
  echo "newest: the README's $count commands print what it shows"
}

inside ./dev test
inside build/release/heapsum --version
z3="$(sed -n 's/.*Z3_FULL_VERSION.*"\(.*\)".*/\1/p' "$folder/env/include/z3_version.h")"
[[ $(inside build/release/heapsum --version) == *"Z3 $z3"* ]] || { echo "newest: error: the build does not name Z3 $z3" >&2; exit 1; }
inside javac -version
check_readme
