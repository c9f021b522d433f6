# A tag such as v1.2.3 gives a draft of a release, with the Debian packages, the image and the extension for VS Code.
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    defaults:
      run: {shell: bash}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - name: Compare the tag with the version
        run: |
          version="$(./dev version)"
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but CMakeLists.txt has the version $version"
            exit 1
          fi
          echo "VERSION=$version" >> "$GITHUB_ENV"
      - name: Build the packages
        run: docker build --target packages --output dist .
      - name: Build and try the image
        run: |
          docker build --build-context packages=dist --tag "heapsum:$VERSION" .
          tools/release/try_image.sh docker run --rm "heapsum:$VERSION"
          docker save "heapsum:$VERSION" | gzip > "dist/heapsum-$VERSION-image.tar.gz"
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - name: Package the extension
        run: ./dev editors --package && cp build/editors/*.vsix dist
      - name: Draft the release
        run: |
          (cd dist && sha256sum -- * > ../SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "heapsum $VERSION" \
            --notes "CHANGELOG.md lists the changes, and docs/install.md explains these files." dist/* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
