/**
 * Builds the Content Security Policy for both hosts. It allows only bundled files, with no inline code or
 * remote content. CodeMirror's runtime styles use the nonce.
 * @param connectSources allowed `connect-src` values, e.g. `ws://127.0.0.1:4711`; empty in Electron
 */
export function contentSecurityPolicy(nonce: string, connectSources: readonly string[]): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self'",
    "font-src 'self'",
    `connect-src ${connectSources.length === 0 ? "'none'" : connectSources.join(' ')}`,
    "worker-src 'self'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
    "object-src 'none'",
  ].join('; ')
}

/** The meta tag in index.html that exposes the nonce to code that injects styles. */
const nonceMetaPattern = /(<meta name="csp-nonce" content=")[^"]*(")/

export function withNonce(html: string, nonce: string): string {
  return html.replace(nonceMetaPattern, `$1${nonce}$2`)
}
