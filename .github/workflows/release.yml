# A version tag creates a release with the VSIX file and the npm package.
name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions: {}
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - name: Check that the tag is the version
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has the version $version."
            exit 1
          fi
      - name: Take the release notes from the changelog
        run: |
          mkdir -p out/release
          heading="## ${GITHUB_REF_NAME#v}"
          awk -v heading="$heading" '/^## / { inside = ($0 == heading); next } inside' CHANGELOG.md > out/release/notes.md
          if [ ! -s out/release/notes.md ]; then
            echo "::error::CHANGELOG.md has no section '$heading'."
            exit 1
          fi
      - run: npm test -- --all --require-browser
      - name: Build the downloads
        run: |
          npm run package
          mv ./*.vsix out/release
          npm pack --pack-destination out/release
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: out/release
          if-no-files-found: error
  publish:
    # A separate job, so that no code of the project or its packages runs with the right to write.
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v6
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./*.vsix ./*.tgz --verify-tag --title "${GITHUB_REF_NAME#v}" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
