#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# usage: cached.sh ROOT CCACHE COMPILER ARGUMENT...
# Runs the compiler through ccache, so that what one checkout compiled serves another.
export CCACHE_BASEDIR="$1" CCACHE_NOHASHDIR=1 CCACHE_SLOPPINESS=pch_defines,time_macros
shift
# ccache would hash a stale precompiled header into the key of its successor.
previous=
for word in "$@"; do
  case "$previous $word" in "-o "*.gch) rm -f "$word" ;; esac
  previous="$word"
done
exec "$@"
