import { randomBytes, timingSafeEqual } from 'node:crypto'
import { tryParseJson } from '#shared/kube/index.ts'

/** Authenticates WebSocket clients by exchanging a one-time token for a reusable session key. */
export class Authenticator {
  /** The one-time token in the printed URL. */
  readonly token: string = randomBytes(24).toString('base64url')
  #tokenUsed = false
  readonly #sessions = new Set<string>()

  /** Validates a client's first message. Returns its session key, or null if the credentials are invalid. */
  authenticate(text: string): string | null {
    const credentials = parseCredentials(text)
    if (credentials === null) return null
    if ('session' in credentials) return this.#sessions.has(credentials.session) ? credentials.session : null
    if (this.#tokenUsed || !constantTimeEqual(credentials.token, this.token)) return null
    this.#tokenUsed = true
    const session = randomBytes(24).toString('base64url')
    this.#sessions.add(session)
    return session
  }
}

function parseCredentials(text: string): { readonly token: string } | { readonly session: string } | null {
  const value = tryParseJson(text)
  if (typeof value !== 'object' || value === null) return null
  if ('session' in value && typeof value.session === 'string') return { session: value.session }
  if ('token' in value && typeof value.token === 'string') return { token: value.token }
  return null
}

function constantTimeEqual(a: string, b: string): boolean {
  const left = Buffer.from(a)
  const right = Buffer.from(b)
  return left.length === right.length && timingSafeEqual(left, right)
}
