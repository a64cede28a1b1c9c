name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - name: Packages and bundles
        run: npm run build
      # With its binary here, test/e2e/electron/real.spec.ts drives the real Electron.
      - name: Electron
        run: node node_modules/electron/install.js
      - run: npm run check
      - name: All unit and browser tests
        if: runner.os == 'Linux'
        run: |
          npm run test:unit
          xvfb-run --auto-servernum npm run test:e2e
      # The other tests of the engine use /proc, FIFOs and shell scripts as fixtures.
      - name: Portable unit tests and desktop tests
        if: runner.os != 'Linux'
        shell: bash
        run: |
          npm run test:unit -- shared/ renderer/ main/hosts/files main/hosts/electron/installedCli build/package/ build/launch
          npm run test:e2e -- e2e/electron
      - name: The real Electron was driven
        shell: bash
        run: |
          node -e '
            const { readFileSync } = require("node:fs")
            const report = JSON.parse(readFileSync("test-results/playwright.json", "utf8"))
            const specs = suite => [...(suite.specs ?? []), ...(suite.suites ?? []).flatMap(specs)]
            const named = suite =>
              suite.title === "on the real Electron" ? specs(suite) : (suite.suites ?? []).flatMap(named)
            const real = report.suites.flatMap(named)
            const ran = real.filter(spec => spec.tests.some(test => test.status === "expected"))
            console.log(ran.length, "of", real.length, "tests of the real Electron ran")
            process.exit(ran.length > 0 && ran.length === real.length ? 0 : 1)
          '
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: test-results
  cluster:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@v5
        with:
          go-version: "1.26"
          cache-dependency-path: |
            test/cluster/go.sum
            test/cluster/old/go.sum
      - run: npm run test:cluster
  package:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      # On this system’s Electron; the task reads the fuses back and fails on a difference.
      - run: npm run package
      - name: Smoke test
        run: ${{ runner.os == 'Linux' && 'xvfb-run --auto-servernum' || '' }} node test/electron/smoke.ts
  electronegativity:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      # docs/security.md answers each kind of finding; a kind it does not name fails.
      - name: Findings are those that docs/security.md answers
        run: |
          for folder in main preload renderer shared; do
            npx --yes @doyensec/electronegativity@1.10.3 -i "$folder" -e "$(node -p 'require("./package.json").devDependencies.electron')" -r -o "$folder.csv"
            tail -n +2 "$folder.csv" | cut -d, -f1 | sort -u | while read -r kind; do
              grep -q "$kind" docs/security.md || { echo "$folder: $kind is not answered"; exit 1; }
            done
          done
