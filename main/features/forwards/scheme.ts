import type { ForwardedPort } from '#shared/ipc/index.ts'

type Scheme = ForwardedPort['scheme']

const httpsPorts = new Set([443, 4443, 6443, 8443, 9443, 10_250])
const httpPorts = new Set([80, 3000, 4200, 5000, 8000, 8080, 8081, 8088, 8888, 9090, 9093, 15_672, 16_686])

/**
 * Guesses a port's URL scheme from its `appProtocol`, name or number, in that order. Returns an empty string
 * if the port does not look like HTTP.
 */
export function guessScheme(port: {
  readonly appProtocol?: string
  readonly name: string
  readonly number: number
}): Scheme {
  const appProtocol = (port.appProtocol ?? '').toLowerCase()
  if (appProtocol !== '') return schemesByAppProtocol.get(appProtocol) ?? ''
  const name = port.name.toLowerCase()
  if (/^(https|tls|ssl)(-|$)|-(https|tls)$/.test(name)) return 'https'
  if (/^(http|web|ui|console|dashboard|metrics)(-|$)|-(http|web|ui)$/.test(name)) return 'http'
  // A name that indicates another protocol overrides the port number.
  if (name !== '' && otherProtocols.test(name)) return ''
  return httpsPorts.has(port.number) ? 'https' : httpPorts.has(port.number) ? 'http' : ''
}

const schemesByAppProtocol: ReadonlyMap<string, Scheme> = new Map([
  ['http', 'http'],
  ['https', 'https'],
  ['kubernetes.io/ws', 'http'],
  ['kubernetes.io/wss', 'https'],
])

const otherProtocols = /^(amqp|dns|ftp|grpc|kafka|ldap|mongo|mysql|nats|postgres|redis|smtp|ssh|tcp|udp)/
