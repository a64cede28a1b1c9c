import { randomBytes, timingSafeEqual } from 'node:crypto'
import { fieldsOf, tryParseJson } from '#shared/kube/index.ts'
import { devSessionKey } from '../development.ts'

/** Authenticates WebSocket clients by exchanging a one-time token for a reusable session key. */
export class Authenticator {
  /** The one-time token in the printed URL. */
  readonly token: string = devSessionKey ?? randomBytes(24).toString('base64url')
  #tokenUsed = false
  readonly #sessions = new Set<string>(devSessionKey === undefined ? [] : [devSessionKey])

  /** Validates a client's first message. Returns its session key, or null if the credentials are invalid. */
  authenticate(text: string): string | null {
    const credentials = fieldsOf(tryParseJson(text))
    if (typeof credentials.session === 'string')
      return this.#sessions.has(credentials.session) ? credentials.session : null
    if (typeof credentials.token !== 'string') return null
    if (this.#tokenUsed || !constantTimeEqual(credentials.token, this.token)) return null
    this.#tokenUsed = true
    const session = devSessionKey ?? randomBytes(24).toString('base64url')
    this.#sessions.add(session)
    return session
  }
}

function constantTimeEqual(a: string, b: string): boolean {
  const left = Buffer.from(a)
  const right = Buffer.from(b)
  return left.length === right.length && timingSafeEqual(left, right)
}
