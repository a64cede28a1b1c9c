import { spawn } from 'node:child_process'

/** Opens a URL in the default browser, or prints a hint if that fails. */
export function openBrowser(address: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', address]
        : ['xdg-open', address]
  const child = spawn(command ?? '', args, { stdio: 'ignore', detached: true })
  child.once('error', () => console.error('Cannot open a browser. Copy the Gatehouse URL into your browser.'))
  child.unref()
}
