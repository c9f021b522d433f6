#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# usage: mocked_dev.sh [NAME=VERSION]... [apt:NAME=VERSION]... [micromamba] [CXX=NAME]
# Runs `./dev build` on a mock of a Debian that has these programs and lacks ccache, and whose apt offers these packages.
# Prints what is installed, the compiler's version that CMake sees, and the exit code.
set -euo pipefail
MOCK="$(mktemp -d)"
trap 'rm -rf "$MOCK"' EXIT
export MOCK
unset CXX CONDA_PREFIX
mkdir "$MOCK"/{bin,offers,tree}
cp "$(dirname "$0")/../../dev" "$MOCK/tree"
for tool in cat chmod dirname env flock ln mkdir mktemp nproc rm; do ln -s "$(command -v "$tool")" "$MOCK/bin"; done

mock() { { echo '#!/bin/bash' && cat; } >"$MOCK/bin/$1" && chmod +x "$MOCK/bin/$1"; }
mock id <<<'echo 0'
mock ninja <<<'true'
mock dpkg <<'END'
[ "$2" = ccache ] || echo 'Status: install ok installed'
END
# put FILE VERSION: a compiler or a CMake.
mock put <<'END'
mkdir -p "${1%/*}"
cat >"$1" <<PROGRAM
#!/bin/bash
[ "\$1" = --preset ] || { echo $2; exit; }
echo "cmake $2 with GCC \$(\${CXX:-c++} -dumpversion)" >>"$MOCK/log"
PROGRAM
chmod +x "$1"
END
# The real one takes g++-16 for a pattern if it has no such package.
mock apt-cache <<'END'
printf 'clang-16:\n  Installed: (none)\n  Candidate: 1:16.0.6-15\n'
[ ! -f "$MOCK/offers/$2" ] || printf '%s:\n  Installed: (none)\n  Candidate: %s-1\n' "$2" "$(<"$MOCK/offers/$2")"
END
mock apt-get <<'END'
for package in "${@:5}"; do
  echo "apt $package" >>"$MOCK/log"
  [ ! -f "$MOCK/offers/$package" ] || put "$MOCK/bin/$package" "$(<"$MOCK/offers/$package")"
done
END

for word in "$@"; do
  case "$word" in
    micromamba)
      mock micromamba <<'END'
echo "conda ${4##*/}" >>"$MOCK/log"
if [[ $7 == cmake=* ]]; then put "$4/bin/cmake" 4.4.9; else put "$4/bin/$HOSTTYPE-conda-linux-gnu-g++" 16.9; fi
END
      ;;
    CXX=*) export CXX="${word#*=}" ;;
    apt:*) word="${word#apt:}" && echo "${word#*=}" >"$MOCK/offers/${word%=*}" ;;
    *) "$MOCK/bin/put" "$MOCK/bin/${word%=*}" "${word#*=}" ;;
  esac
done
status=0
PATH="$MOCK/bin" "$MOCK/tree/dev" build || status=$?
echo "exit $status" >>"$MOCK/log"
paste -sd, "$MOCK/log"
