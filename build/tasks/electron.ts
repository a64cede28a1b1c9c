// Downloads Electron and runs the desktop tests on it. Unlike `test:e2e`, this fails without Electron.
import { bundleIfStale } from '../bundle.ts'
import { ensureElectron } from '../electron.ts'
import { runPlaywright } from '../suites.ts'
import { reportTotals } from '../tally.ts'

if ((await ensureElectron()) === null) process.exit(1)
process.env.GATEHOUSE_REQUIRE_ELECTRON = '1'
await bundleIfStale()
await reportTotals('electron', await runPlaywright(['sample'], ['electron/real.spec']))
