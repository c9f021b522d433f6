# Copy this file to .github/workflows. docs/ci.md explains it.
name: heapsum equiv
on:
  push:
    branches: [main]
  pull_request:
    types: [opened, synchronize, reopened, labeled, unlabeled]
jobs:
  equiv:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - name: Install
        id: install
        run: |
          apt-get update && apt-get install -y git junit4 zstd libfmt9 libz3-4 libzip4 libseccomp2 libpugixml1v5 libutf8proc2
          git clone --depth 1 "$HEAPSUM" /opt/heapsum
          echo "key=heapsum-debian12-$(uname -m)-$(git -C /opt/heapsum rev-parse HEAD)" >> "$GITHUB_OUTPUT"
          echo /opt/heapsum/build/release >> "$GITHUB_PATH"
        env:
          HEAPSUM: https://example.org/heapsum.git
      - uses: actions/cache/restore@v6
        id: cache
        with: {path: /opt/heapsum/build/release/heapsum, key: "${{ steps.install.outputs.key }}"}
      - uses: mamba-org/setup-micromamba@v3 # ./dev installs GCC 16 and CMake 4.4 with it
        if: steps.cache.outputs.cache-hit != 'true'
        with: {init-shell: none}
      - run: /opt/heapsum/dev build
        if: steps.cache.outputs.cache-hit != 'true'
      - uses: actions/cache/save@v6
        if: steps.cache.outputs.cache-hit != 'true'
        with: {path: /opt/heapsum/build/release/heapsum, key: "${{ steps.install.outputs.key }}"}
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 21}
      - name: Compare
        if: github.event_name == 'pull_request'
        shell: bash
        run: |
          git config --global --add safe.directory "$PWD"
          status=0
          heapsum equiv --git "$(git merge-base HEAD "origin/$GITHUB_BASE_REF")" src/main/java \
            --accept k,unwind,arrays,calls --report text=equiv.txt --tests equiv-tests || status=$?
          sed 's/^/    /' equiv.txt >> "$GITHUB_STEP_SUMMARY"
          case "$status $REFACTORING" in "0 "* | "5 false" | "10 false") ;; *) exit "$status" ;; esac
        env:
          REFACTORING: ${{ contains(github.event.pull_request.labels.*.name, 'refactoring') }}
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: equiv-tests, path: equiv-tests, if-no-files-found: ignore}
