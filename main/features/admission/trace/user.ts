import { knownMinor, newestMinor } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'

/** The assumed user of a snapshot. */
export const assumedAdmin: Subject = {
  username: 'kubernetes-admin',
  groups: ['system:masters', 'system:authenticated'],
}

/** The assumed user if the API server does not identify the current user. */
export const unnamedSelf: Subject = { username: '', groups: ['system:authenticated'] }

/** The assumption about the Kubernetes version. Null if the version is known. */
export function assumedVersion(serverVersion: string | undefined): string | null {
  if (knownMinor(serverVersion) !== null) return null
  return `The Kubernetes version is unknown, so 1.${newestMinor} is assumed.`
}
