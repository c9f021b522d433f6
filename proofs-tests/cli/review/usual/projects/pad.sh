#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Copies the project to the folder many, with 200 further types.
set -e
here=$(dirname "$0")
mkdir -p many/pad
cp -r "$here/post" "$here/abroad" many
{ echo "package pad;" && seq -f "interface I%g {}" 200; } >many/pad/Pad.java
