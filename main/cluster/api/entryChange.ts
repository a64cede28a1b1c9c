import { parseIdTokenClaims, type ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import type { SessionTarget } from '#main/cluster/session/index.ts'
import type { EntryPart } from '#shared/ipc/index.ts'

/** Fields of a resolved context, grouped by user-facing label. */
const fieldsByPart: Readonly<Record<Exclude<EntryPart, 'other fields'>, readonly (keyof ResolvedContext)[]>> =
  {
    server: ['server'],
    'certificate authority': ['tls'],
    proxy: ['proxyUrl'],
    user: ['userLabel', 'impersonation'],
    credentials: ['authentication', 'clientCertificate'],
    namespace: ['namespace'],
  }

/** Returns the parts of a context's kubeconfig entry that differ, most significant first. */
export function changedParts(before: SessionTarget, after: SessionTarget): readonly EntryPart[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return []
  if (before.type !== 'kubeconfig' || after.type !== 'kubeconfig') return ['other fields']
  const differs = (field: keyof ResolvedContext): boolean =>
    JSON.stringify(before.resolved[field]) !== JSON.stringify(after.resolved[field])
  const parts = (Object.keys(fieldsByPart) as (keyof typeof fieldsByPart)[]).filter(part =>
    fieldsByPart[part].some(differs),
  )
  return parts.length > 0 ? parts : ['other fields']
}

/** Whether only the credentials or the CA changed. Like kubectl, we apply such changes without prompting. */
export function isCredentialRotation(parts: readonly EntryPart[]): boolean {
  return parts.every(part => part === 'credentials' || part === 'certificate authority')
}

export function isEqualExceptName(a: ResolvedContext, b: ResolvedContext): boolean {
  const withoutName = ({ id: _id, name: _name, ...rest }: ResolvedContext): string => JSON.stringify(rest)
  return a.source === b.source && withoutName(a) === withoutName(b)
}

/**
 * Copies the OIDC tokens of `latest` into `current` if they have the same subject. The session reads
 * refreshed tokens from the file itself, and reconnecting would end shells and port forwards.
 */
export function withRefreshedTokens(current: SessionTarget, latest: SessionTarget): SessionTarget {
  if (current.type !== 'kubeconfig' || latest.type !== 'kubeconfig') return current
  const [before, after] = [current.resolved.authentication, latest.resolved.authentication]
  if (before.type !== 'oidc' || after.type !== 'oidc') return current
  const { idToken, refreshToken } = after.provider
  const { subject } = parseIdTokenClaims(before.provider.idToken)
  if (subject !== '' && subject !== parseIdTokenClaims(idToken).subject) return current
  const authentication = { ...before, provider: { ...before.provider, idToken, refreshToken } }
  return { ...current, resolved: { ...current.resolved, authentication } }
}
