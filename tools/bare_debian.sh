#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# usage: bare_debian.sh [FILE.deb]
# Installs the package on a minimal Debian 12 and uses it. Then it builds the Dockerfile's image from that package and uses it too.
# Without a package, the Dockerfile's first stage compiles one, as in the release workflow, with the micromamba on the PATH.
#
# No container engine or image registry is needed: debootstrap makes the base image, and Buildah runs each step in a chroot.
# This needs root and a mirror of Debian. HEAPSUM_KEEP_BARE names a folder that keeps the base system for the next run.
set -euo pipefail
root="$(cd "$(dirname "$0")/.." && pwd)"
work="$(mktemp -d)"
trap 'rm -rf --one-file-system "$work"' EXIT
bare="${HEAPSUM_KEEP_BARE:-$work/bare}"
buildah=(buildah --root "$work/storage" --runroot "$work/run" --storage-driver vfs)
export BUILDAH_ISOLATION=chroot
# shellcheck source=tools/release/expect.sh
. "$root/tools/release/expect.sh"

# logged WHAT COMMAND…: shows the command's output only if it fails.
logged() {
  echo "bare: $1" >&2
  "${@:2}" >"$work/log" 2>&1 || { tail -40 "$work/log" >&2; exit 1; }
}

[ -x "$bare/usr/bin/apt-get" ] || logged "installing a minimal Debian in $bare" debootstrap --variant=minbase bookworm "$bare"
container="$("${buildah[@]}" from scratch)"
"${buildah[@]}" add --quiet "$container" "$bare" / >/dev/null
"${buildah[@]}" config --env PATH=/usr/sbin:/usr/bin:/sbin:/bin "$container"
logged "storing it as the image debian:12" "${buildah[@]}" commit "$container" debian:12

mkdir "$work/packages"
if [ $# -gt 0 ]; then
  cp "$1" "$work/packages"
else
  install -D "$(command -v micromamba)" "$work/micromamba/bin/micromamba"
  logged "compiling the packages with the Dockerfile" \
    "${buildah[@]}" build --pull-never --build-context "micromamba=$work/micromamba" --target packages --output "$work/packages" "$root"
fi

inside() { "${buildah[@]}" run "$container" -- env LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"; }

"${buildah[@]}" copy --quiet "$container" "$work"/packages/heapsum_*.deb /heapsum.deb >/dev/null
for tool in g++ cmake java python3; do
  expect "the base system has no $tool" 0 "" sh -c "! command -v $tool"
done
logged "installing the package alone" inside sh -c 'apt-get update && apt-get install -y --no-install-recommends /heapsum.deb'
examples=/usr/share/doc/heapsum/examples
expect "the version" 0 "heapsum $(inside dpkg-query -f '${Version}' -W heapsum | cut -d- -f1)" heapsum --version
expect "an exploration" 0 "complete paths" heapsum run $examples/lists/contains.javalite
expect "a verdict" 10 "violation" heapsum check $examples/lists/contains.javalite
expect "a page" 0 "" heapsum view $examples/lists/contains.javalite -o /page.html
expect "its text" 0 "data-part" cat /page.html
expect "a manual page" 0 ".SH EXIT STATUS" sh -c 'zcat -f /usr/share/man/man1/heapsum-run.1*'
expect "completion for bash" 0 "check" bash -c '. /usr/share/bash-completion/completions/heapsum
  COMP_WORDS=(heapsum che) COMP_CWORD=1; _heapsum; echo "${COMPREPLY[@]}"'
expect "completion for zsh" 0 "heapsum" cat /usr/share/zsh/vendor-completions/_heapsum
expect "completion for fish" 0 "heapsum" cat /usr/share/fish/vendor_completions.d/heapsum.fish
expect "all libraries are there" 1 "" sh -c 'ldd /usr/bin/heapsum | grep "not found"'

logged "building the image with the Dockerfile" \
  "${buildah[@]}" build --pull-never --build-context "packages=$work/packages" --tag heapsum "$root"
"$root/tools/release/try_image.sh" "${buildah[@]}" run "$("${buildah[@]}" from --pull-never heapsum)" --
