import type { Tone } from '#renderer/components/ui/index.ts'
import type { Forward, ForwardedPort } from '#shared/ipc/index.ts'

/** Returns a port forward's status label and severity. */
export function getForwardStatus({ phase, reason }: Pick<Forward, 'phase' | 'reason'>): {
  readonly tone: Tone | undefined
  readonly text: string
} {
  switch (phase) {
    case 'open':
      return reason === undefined
        ? { tone: 'good', text: 'active' }
        : { tone: 'warning', text: 'active, Pod list out of date' }
    case 'waiting':
      return { tone: 'warning', text: 'waiting for Pod' }
    case 'starting':
      return { tone: 'unknown', text: 'starting' }
    case 'failed':
      return { tone: 'bad', text: 'failed' }
    case 'stopped':
      return { tone: undefined, text: 'stopped' }
  }
}

/** Returns whether the local ports are accepting connections. */
export function isListening({ phase, startedAt }: Pick<Forward, 'phase' | 'startedAt'>): boolean {
  return phase === 'open' || phase === 'waiting' || (phase === 'starting' && startedAt > 0)
}

/** Returns true if the forward is starting or still has its local ports open. */
export function canStop({ phase, startedAt }: Pick<Forward, 'phase' | 'startedAt'>): boolean {
  return phase !== 'stopped' && (phase !== 'failed' || startedAt > 0)
}

/** Returns the `host:port` to connect to, replacing the wildcard address with the loopback address. */
export function getConnectAddress(address: string, port: Pick<ForwardedPort, 'local'>): string {
  return formatHostPort(address === '0.0.0.0' ? '127.0.0.1' : address, port)
}

/** Formats `host:port`, with brackets around an IPv6 address. */
export function formatHostPort(address: string, { local }: Pick<ForwardedPort, 'local'>): string {
  return address.includes(':') ? `[${address}]:${local}` : `${address}:${local}`
}

/** Returns the URL to open in a browser, or null if the port does not appear to serve HTTP. */
export function getBrowserUrl(address: string, port: Pick<ForwardedPort, 'local' | 'scheme'>): string | null {
  return port.scheme === '' ? null : `${port.scheme}://${getConnectAddress(address, port)}/`
}

/** Formats the requested port and the number it resolved to, e.g. `80` or `http (8080)`. */
export function formatRemotePort({ requested, remote }: Pick<ForwardedPort, 'requested' | 'remote'>): string {
  return remote === 0 || String(remote) === requested ? requested : `${requested} (${remote})`
}
