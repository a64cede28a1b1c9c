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
      - uses: open-policy-agent/setup-opa@v2
        with:
          version: 1.17.0
      - name: Install packages and Chromium
        id: install
        shell: bash
        run: |
          npm run build
          npx playwright install --with-deps chromium
      - run: npm test
      # Electron is not downloaded yet, so this step uses the mock.
      - name: Other browser tests
        if: ${{ !cancelled() && steps.install.outcome == 'success' && runner.os == 'Linux' }}
        run: npm run test:e2e -- --skip-journeys
      # Playwright empties its output folder on each run.
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: test-results
      - name: Real Electron tests
        id: electron
        if: ${{ !cancelled() && steps.install.outcome == 'success' }}
        shell: bash
        run: |
          node node_modules/electron/install.js
          ${{ runner.os == 'Linux' && 'xvfb-run --auto-servernum --server-args="-screen 0 1920x1080x24"' || '' }} npm run test:e2e -- electron/real.spec
      - name: Check that no Electron test was skipped
        if: ${{ !cancelled() && steps.electron.outcome == 'success' }}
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
        if: ${{ failure() && steps.electron.outcome == 'failure' }}
        with:
          name: electron-results-${{ matrix.os }}
          path: test-results
  cluster:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/cluster-tools
      - run: npm run test:cluster
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-cluster
          path: test-results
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
      # Packages Electron for this OS and verifies its fuses.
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
      # Fails on any type of finding that docs/security.md does not explain.
      - name: Findings are those that docs/security.md answers
        run: |
          for folder in main preload renderer shared; do
            npx --yes @doyensec/electronegativity@1.10.3 -i "$folder" -e "$(node -p 'require("./package.json").devDependencies.electron')" -r -o "$folder.csv"
            tail -n +2 "$folder.csv" | cut -d, -f1 | sort -u | while read -r kind; do
              grep -q "$kind" docs/security.md || { echo "$folder: $kind is not answered"; exit 1; }
            done
          done
