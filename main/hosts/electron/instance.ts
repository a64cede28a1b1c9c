import { app } from 'electron'
import { type LaunchTargets, parseLaunchArgs, parseLaunchTargets } from './argv.ts'
import { linkScheme } from './links.ts'

/**
 * Acquires the single-instance lock, or forwards the launch arguments to the running instance.
 * @param onOpen called with links and files from this launch, later launches and the OS
 * @param onActivate called when a later launch has no links or files
 * @returns false if another instance is running and this one should exit
 */
export function acquireInstanceLock(
  onOpen: (targets: LaunchTargets) => void,
  onActivate: () => void,
): boolean {
  const args = process.argv.slice(app.isPackaged ? 1 : 2)
  const targets = parseLaunchArgs(args, process.cwd())
  if (!app.requestSingleInstanceLock({ ...targets })) return false
  app.on('second-instance', (_event, _argv, _cwd, additionalData) => {
    const forwarded = parseLaunchTargets(additionalData)
    if (forwarded !== null && forwarded.links.length + forwarded.paths.length > 0) onOpen(forwarded)
    else onActivate()
  })
  // macOS delivers files and links as events, even before the app is ready.
  app.on('open-file', (event, path) => {
    event.preventDefault()
    onOpen({ links: [], paths: [path] })
  })
  app.on('open-url', (event, url) => {
    event.preventDefault()
    onOpen({ links: [url], paths: [] })
  })
  // The macOS and Linux packages register the URL scheme, but the Windows installer does not.
  if (process.platform === 'win32' && app.isPackaged) app.setAsDefaultProtocolClient(linkScheme)
  onOpen(targets)
  return true
}
