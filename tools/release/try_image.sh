#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# usage: try_image.sh docker run --rm IMAGE
# Uses each program of the Dockerfile's image once. The arguments are a command that runs its further arguments in the image.
set -euo pipefail
runner=("$@")
inside() { "${runner[@]}" "$@"; }
# shellcheck source=tools/release/expect.sh
. "$(dirname "$0")/expect.sh"

expect "the user is not root" 0 heapsum id -un
expect "the image has no C++ compiler" 0 "" sh -c '! command -v g++'
expect "heapsum explores an example" 0 "4 complete paths" heapsum run examples/aliasing/two-names.javalite
expect "Graphviz draws a path" 0 "</svg>" \
  sh -c 'heapsum run examples/lists/contains.javalite --path 4 --format dot | dot -Tsvg'
expect "Z3 accepts a certificate" 0 "" sh -c '
  heapsum diff examples/aliasing/swap.javalite --k 2 --certificate build/swap.smt2 -q &&
  z3 build/swap.smt2 | sort -u >build/answers && echo unsat | diff - build/answers'
expect "Python reads a report" 0 "null dereference" \
  sh -c 'heapsum run examples/lists/contains.javalite --format json --brief | python3 examples/scripts/failing_paths.py'
expect "a JVM in the sandbox reproduces a defect" 10 "reproduced on a JVM" \
  heapsum check examples/java/Waiting.java --assume-method repOK --entry leaveThenJoin
expect "JUnit runs a generated test" 0 "1 compiled, 1 passed" \
  heapsum testgen examples/java/Waiting.java --assume-method repOK --entry leaveThenJoin --cover defects -o build/tests
expect "Git is there for equiv --git" 0 "git version" git --version
