import { newestMinor, parseMinorVersion } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'

/** A snapshot has no current user, so requests are assumed to come from this administrator. */
export const assumedAdmin: Subject = {
  username: 'kubernetes-admin',
  groups: ['system:masters', 'system:authenticated'],
}

/** The assumed user if the API server does not identify the current user. */
export const unidentifiedUser: Subject = { username: '', groups: ['system:authenticated'] }

/** Returns a note that says which Kubernetes version is assumed, or null if the version is known. */
export function getVersionAssumption(serverVersion: string | undefined): string | null {
  if (parseMinorVersion(serverVersion) !== null) return null
  return `The Kubernetes version is unknown, so 1.${newestMinor} is assumed.`
}
