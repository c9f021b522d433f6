# Copy this file to .github/workflows. docs/ci.md explains it.
name: heapsum scan
on: [push, pull_request]
permissions:
  actions: read # upload-sarif needs this in a private repository
  contents: read
  security-events: write
jobs:
  scan:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - name: Install
        id: install
        run: |
          apt-get update && apt-get install -y git maven zstd libfmt9 libz3-4 libzip4 libseccomp2 libpugixml1v5 libutf8proc2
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
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 21}
      - name: Scan
        run: |
          mvn -B compile dependency:build-classpath -Dmdep.outputFile=target/classpath.txt
          heapsum scan . --class-path-file target/classpath.txt --max-work 600000000 \
            --baseline heapsum-baseline.json --report sarif=scan.sarif -o target/bug-tests
      - uses: github/codeql-action/upload-sarif@v4
        if: always()
        with:
          sarif_file: scan.sarif
