/**
 * Chromium does not support `app://`, so the mock serves pages from an unresolvable HTTPS origin and routes
 * requests to the main process's protocol handler. URLs are translated in both directions.
 */
const suffix = '.stand-in.invalid'
const privilegedSchemes = new Set<string>()

/** Registers a custom scheme for translation. */
export function addScheme(scheme: string): void {
  privilegedSchemes.add(scheme)
}

/** Converts a URL such as `app://gatehouse/x` to the HTTPS URL that the browser loads. */
export function toBrowserUrl(url: string): string {
  const match = /^([a-z]+):\/\/([^/?#]*)(.*)$/.exec(url)
  if (match === null || !privilegedSchemes.has(match[1] ?? '')) return url
  return `https://${match[2]}.${match[1]}${suffix}${match[3]}`
}

/** The inverse of `toBrowserUrl`. */
export function toAppUrl(url: string): string {
  const match = /^https:\/\/([^/?#]*)\.([a-z]+)\.stand-in\.invalid(.*)$/.exec(url)
  return match === null ? url : `${match[2]}://${match[1]}${match[3] || '/'}`
}
