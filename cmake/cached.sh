#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# usage: cached.sh ROOT CCACHE COMPILER ARGUMENT...
# Runs the compiler through ccache, so that what one checkout compiled serves another.
export CCACHE_BASEDIR="$1" CCACHE_NOHASHDIR=1 CCACHE_SLOPPINESS=pch_defines,time_macros
shift
previous=
for word in "$@"; do
  case "$previous $word" in
    "-o "*.gch)
      # ccache would hash a stale precompiled header into the key of its successor.
      rm -f "$word"
      # g++ recognizes a "#pragma once" file in it by its bytes, so the key must cover comments too.
      export CCACHE_DEPEND=1
      ;;
  esac
  previous="$word"
done
exec "$@"
