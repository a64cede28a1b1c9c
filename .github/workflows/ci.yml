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
      - run: npm run test:process
        if: ${{ !cancelled() && steps.install.outcome == 'success' }}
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
        run: ${{ runner.os == 'Linux' && 'xvfb-run --auto-servernum --server-args="-screen 0 1920x1080x24"' || '' }} npm run test:electron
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
      - run: npm run scan
