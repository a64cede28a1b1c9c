import { systemClock } from '#shared/async/index.ts'
import { EngineClient } from './client.ts'
import { browserPaintScheduler } from './paint.ts'
import { createPreloadTransport, type PreloadBridge } from './preload.ts'
import { createSocketTransport, type KeyStore, type SocketLike } from './socket.ts'
import type { Transport } from './transport.ts'

declare global {
  interface Window {
    readonly gatehouse?: PreloadBridge
  }
}

const sessionKeyStore: KeyStore = {
  read: () => sessionStorage.getItem('gatehouse.session'),
  write: key => sessionStorage.setItem('gatehouse.session', key),
}

/**
 * The page's backend client. `engine.start()` connects through the preload script if there is one, and
 * otherwise over a WebSocket.
 */
export const engine: EngineClient = new EngineClient(createTransport, browserPaintScheduler, systemClock)

/** Returns the path of a dropped file. Empty in a browser, which does not expose paths. */
export function getFilePath(file: File): string {
  return window.gatehouse?.pathOf?.(file) ?? ''
}

function createTransport(): Transport {
  if (window.gatehouse !== undefined) return createPreloadTransport(window.gatehouse)
  const token = consumeToken()
  reloadOnNewToken()
  return createSocketTransport({
    connect: () => new WebSocket(`${location.origin.replace(/^http/, 'ws')}/ws`) as SocketLike,
    token,
    keyStore: sessionKeyStore,
    clock: systemClock,
    random: Math.random,
  })
}

/** True in the desktop app and false in a browser. */
export function isDesktop(): boolean {
  return window.gatehouse !== undefined
}

/** Reads the one-time token and removes it from the URL, to keep it out of history and bookmarks. */
function consumeToken(): string | null {
  const token = parseToken(location.hash)
  // The rest of the fragment is the route to open.
  const [route = ''] = /\/.*$/.exec(location.hash) ?? []
  if (token !== null)
    history.replaceState(null, '', `${location.pathname}${location.search}${route && `#${route}`}`)
  return token
}

function parseToken(hash: string): string | null {
  return /^#token=([\w-]+)(?:\/|$)/.exec(hash)?.[1] ?? null
}

/**
 * Pasting a new link with the same port changes only the fragment, so the browser does not reload. The link
 * belongs to a new backend, so reload explicitly.
 */
function reloadOnNewToken(): void {
  window.addEventListener('hashchange', () => {
    if (parseToken(location.hash) !== null) location.reload()
  })
}
