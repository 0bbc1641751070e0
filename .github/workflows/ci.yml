name: CI
on:
  push:
    branches: [main]
  pull_request:
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - run: npm test
      - run: npm run lint
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: screenshots
          path: out/screenshots
          if-no-files-found: ignore
  desktop:
    # The host suite in desktop VS Code, which @vscode/test-electron downloads.
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      - run: npm run build
      - if: runner.os == 'Linux'
        run: xvfb-run -a node scripts/test-host.mjs --desktop
      - if: runner.os == 'Windows'
        run: node scripts/test-host.mjs --desktop
