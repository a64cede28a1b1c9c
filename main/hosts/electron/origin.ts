import { devOrigin } from '../development.ts'

export const appScheme = 'app'
export const appOrigin: string = devOrigin || `${appScheme}://gatehouse`

/** Whether the URL belongs to the app. Used to validate the sender of every IPC message. */
export function isAppUrl(url: string): boolean {
  return url === appOrigin || url.startsWith(`${appOrigin}/`)
}

/**
 * Allows only app, `data:` and `blob:` URLs, independently of the Content Security Policy.
 * @param allowDevTools also allows `devtools:` URLs
 */
export function canLoadUrl(url: string, allowDevTools: boolean): boolean {
  const isHotReloadSocket = devOrigin !== '' && isAppUrl(url.replace(/^ws:/, 'http:'))
  return (
    isAppUrl(url) ||
    isHotReloadSocket ||
    /^(data|blob):/.test(url) ||
    (allowDevTools && url.startsWith('devtools://'))
  )
}

/**
 * Returns the port of a loopback HTTP(S) root URL, or null for any other URL. Paths are rejected so that the
 * renderer cannot make the browser send arbitrary requests to a local server.
 */
export function parseLoopbackPort(url: string): number | null {
  const [, scheme, port] = /^(https?):\/\/(?:127\.0\.0\.1|\[::1\])(?::([1-9]\d{0,4}))?\/$/.exec(url) ?? []
  if (scheme === undefined) return null
  // Browsers omit the scheme's default port.
  return port === undefined ? (scheme === 'https' ? 443 : 80) : Number(port)
}

/** The renderer only needs to write to the clipboard. All other permissions are denied. */
export function isPermitted(permission: string): boolean {
  return permission === 'clipboard-sanitized-write'
}
