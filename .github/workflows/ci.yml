name: CI
on:
  push:
    branches: [main]
  pull_request:
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 20
      - run: npm test -- --all --strict --require-browser
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: screenshots-and-logs
          path: |
            out/screenshots
            out/logs/tests
          if-no-files-found: ignore
  windows:
    # npm start and npm test on Windows, in folders with a space and non-ASCII letters.
    runs-on: windows-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          path: Jürgen Müller/project
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - name: npm start
        shell: pwsh
        working-directory: Jürgen Müller/project
        run: |
          $env:TEMP = $env:TMP = (New-Item -ItemType Directory ../Temp).FullName
          $npm = Start-Process npm.cmd 'start -- --no-open --port 8765' -NoNewWindow -PassThru -RedirectStandardOutput start.txt
          try {
            while (-not $npm.HasExited -and -not (Select-String -Quiet -Path start.txt -Pattern 'Ctrl-C')) { Start-Sleep 5 }
            Start-Sleep 15
            if ($npm.HasExited) { throw 'npm start has ended.' }
            $page = Invoke-WebRequest http://127.0.0.1:8765/
            if ($page.Content -notmatch 'workbench\.js') { throw 'The server does not serve VS Code.' }
          } finally {
            if (-not $npm.HasExited) { $npm.Kill($true) }
            Get-Content start.txt, out/logs/start.log -ErrorAction Continue
          }
      - name: npm test
        if: ${{ !cancelled() }}
        shell: pwsh
        working-directory: Jürgen Müller/project
        run: |
          $env:TEMP = $env:TMP = (New-Item -ItemType Directory -Force ../Temp).FullName
          npm.cmd test -- --strict --require-browser
  desktop:
    # The host suite in desktop VS Code, which @vscode/test-electron downloads.
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest]
        vscode: [oldest, stable]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm ci
      - run: npm run build
      - if: runner.os == 'Linux'
        run: xvfb-run -a node scripts/test-host.mjs --desktop --vscode ${{ matrix.vscode }}
      - if: runner.os == 'Windows'
        run: node scripts/test-host.mjs --desktop --vscode ${{ matrix.vscode }}
