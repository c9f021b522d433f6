#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Builds the last commit with the newest versions that environment.yml gives, runs ./dev test, and checks the README's path counts.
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

# expect REGEX COMMAND [OPTIONS…]: the output for the README's program matches. Exit code 5 says that a bound was reached.
expect() {
  local output
  output="$(inside build/release/heapsum "$2" examples/lists/contains.javalite "${@:3}")" || [ $? -eq 5 ]
  grep -E "$1" <<<"$output" || { printf 'newest: error: heapsum %s lacks /%s/:\n%s\n' "${*:2}" "$1" "$output" >&2; exit 1; }
}

inside ./dev test
inside build/release/heapsum --version
z3="$(sed -n 's/.*Z3_FULL_VERSION.*"\(.*\)".*/\1/p' "$folder/env/include/z3_version.h")"
[[ $(inside build/release/heapsum --version) == *"Z3 $z3"* ]] || { echo "newest: error: the build does not name Z3 $z3" >&2; exit 1; }
inside javac -version
rows="$(grep -E '^(lazy|summary),[0-9]+,[0-9]+$' README.md)"
for row in $rows; do
  IFS=, read -r mode k paths <<<"$row"
  cut="$(expect "^$paths complete paths.* cut$" run --mode "$mode" --k "$k" -q | awk '{ print $(NF - 1) }')"
  expect ",$mode,$k,([^,]*,){3}$paths," compare --modes "$mode" --k "$k" --format csv
  [ "$k" -ne 3 ] || expect "\b$((paths + cut)) (paths )?of $mode" diff --k "$k"
done
echo "newest: run, diff and compare give the README's path counts"
