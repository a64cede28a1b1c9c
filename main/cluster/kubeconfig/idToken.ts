import { at } from '#shared/kube/index.ts'
import { scalarText } from './scalars.ts'

/** Unverified claims of an ID token. `expiresAt` is in epoch milliseconds, and 0 if the token is unreadable. */
export function parseIdTokenClaims(token: string): { readonly subject: string; readonly expiresAt: number } {
  try {
    const claims: unknown = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString('utf8'))
    const expiry = at(claims, 'exp') ?? Number.POSITIVE_INFINITY
    return { subject: scalarText(at(claims, 'sub')), expiresAt: Number(expiry) * 1000 || 0 }
  } catch {
    return { subject: '', expiresAt: 0 }
  }
}
