// Rebuilds a stale bundle and opens the app.
import { bundleIfStale } from '../bundle.ts'
import { ensureElectron } from '../electron.ts'
import { launch } from '../launch.ts'
import { root } from '../root.ts'

await bundleIfStale()
const { platform, env } = process
process.exitCode = await launch({
  args: process.argv.slice(2),
  root,
  platform,
  hasDisplay: platform !== 'linux' || Boolean(env.DISPLAY || env.WAYLAND_DISPLAY),
  findElectron: ensureElectron,
})
