// Rebuilds a stale bundle and opens the app.
import { bundleIfStale } from '../bundle.ts'
import { ensureElectron } from '../electron.ts'
import { detectDisplay, launch } from '../launch.ts'
import { root } from '../root.ts'

await bundleIfStale()
process.exitCode = await launch({
  args: process.argv.slice(2),
  root,
  platform: process.platform,
  hasDisplay: detectDisplay(process),
  findElectron: ensureElectron,
})
