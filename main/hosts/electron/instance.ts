import { app } from 'electron'
import { type Handed, handedBy, parseHanded } from './argv.ts'
import { linkScheme } from './links.ts'

/**
 * Acquires the single-instance lock, or forwards the launch arguments to the running instance.
 * @param onOpen called with links and files from this launch, later launches and the OS
 * @param onActivate called when a later launch has no links or files
 * @returns false if another instance is running and this one should exit
 */
export function becomeOnlyInstance(take: (handed: Handed) => void, show: () => void): boolean {
  const args = process.argv.slice(app.isPackaged ? 1 : 2)
  const handed = handedBy(args, process.cwd())
  if (!app.requestSingleInstanceLock({ ...handed })) return false
  app.on('second-instance', (_event, _argv, _folder, passed) => {
    const other = parseHanded(passed)
    if (other !== null && other.links.length + other.paths.length > 0) take(other)
    else show()
  })
  // macOS delivers files and links as events, even before the app is ready.
  app.on('open-file', (event, path) => {
    event.preventDefault()
    take({ links: [], paths: [path] })
  })
  app.on('open-url', (event, url) => {
    event.preventDefault()
    take({ links: [url], paths: [] })
  })
  // The macOS and Linux packages register the URL scheme, but the Windows installer does not.
  if (process.platform === 'win32' && app.isPackaged) app.setAsDefaultProtocolClient(linkScheme)
  take(handed)
  return true
}
