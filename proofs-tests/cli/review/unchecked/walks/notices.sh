#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# notices.sh FOLDER CLASS: writes tests for the right version in FOLDER/new, and runs them on the wrong one in FOLDER/old.
set -e
junit=/usr/share/java/junit4.jar
heapsum testgen "$1/new/$2.java" -o "$1/tests" -j 1 --timeout 0 --max-work 1000000
javac -d "$1/tests" -cp "$junit" "$1/old/$2.java" "$1/tests/$2Test.java"
java -ea -cp "$1/tests:$junit" org.junit.runner.JUnitCore "$2Test" | grep -E '^(OK|Tests run)' || true
