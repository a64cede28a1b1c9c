import type { Impersonation } from '#main/cluster/kubeconfig/index.ts'

type Headers = Readonly<Record<string, string | readonly string[]>>

/** Builds the Impersonate-* headers. The API requires extra keys to be percent-encoded. */
export function impersonationHeaders(impersonation: Impersonation | undefined): Headers {
  if (impersonation === undefined) return {}
  const { user, uid, groups, extra } = impersonation
  const extras = Object.entries(extra).map(([key, values]) => [
    `impersonate-extra-${encodeURIComponent(key.toLowerCase())}`,
    values.map(encodeHeaderValue),
  ])
  return {
    'impersonate-user': encodeHeaderValue(user),
    ...(uid === '' ? {} : { 'impersonate-uid': encodeHeaderValue(uid) }),
    ...(groups.length === 0 ? {} : { 'impersonate-group': groups.map(encodeHeaderValue) }),
    ...(Object.fromEntries(extras) as Headers),
  }
}

/** Header values are sent as Latin-1, but the API server decodes them as UTF-8. */
function encodeHeaderValue(text: string): string {
  return Buffer.from(text, 'utf8').toString('latin1')
}
