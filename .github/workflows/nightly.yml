name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  benchmarks:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/cluster-tools
      - run: node test/cluster/build.mjs
      - run: npm run bench -- --gate
  long-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/cluster-tools
      - run: npm run soak -- --tests
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-nightly
          path: test-results
