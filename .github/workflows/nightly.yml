name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
jobs:
  new-seeds:
    # The properties with cases that no run has tried before. They can find an old fault, so they do not run for pull
    # requests. A failure prints the command that repeats it.
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 20
      - run: npm test -- --deep --minutes 45
