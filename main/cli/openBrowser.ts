import { spawn } from 'node:child_process'

/** Opens a URL in the default browser, or prints a hint if that fails. */
export function openBrowser(url: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', url]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', url]
        : ['xdg-open', url]
  const child = spawn(command ?? '', args, { stdio: 'ignore', detached: true })
  child.once('error', () => console.error('Cannot open a browser. Copy the Gatehouse URL into your browser.'))
  child.unref()
}
