import { kindError, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { kindRegistry } from './kindRegistry.ts'

const kyvernoCelKinds = ['Validating', 'ImageValidating', 'Mutating', 'Generating', 'Deleting'].flatMap(
  action => [`${action}Policy`, `Namespaced${action}Policy`],
)

/** Kinds that affect a verdict, by group. Not all of them have a registry entry. */
const policyKinds: Readonly<Record<string, readonly string[]>> = {
  'kyverno.io': ['ClusterPolicy', 'Policy', 'CleanupPolicy', 'ClusterCleanupPolicy', 'PolicyException'],
  'policies.kyverno.io': [...kyvernoCelKinds, 'PolicyException'],
  'config.gatekeeper.sh': ['Config'],
  'expansion.gatekeeper.sh': ['ExpansionTemplate'],
  'mutations.gatekeeper.sh': ['Assign', 'AssignImage', 'AssignMetadata', 'ModifySet'],
  'syncset.gatekeeper.sh': ['SyncSet'],
  'templates.gatekeeper.sh': ['ConstraintTemplate'],
  'policy.networking.k8s.io': ['ClusterNetworkPolicy', 'AdminNetworkPolicy', 'BaselineAdminNetworkPolicy'],
}

const canonicalKinds = new Map(
  [
    ...Object.keys(kindRegistry),
    ...Object.entries(policyKinds).flatMap(([group, kinds]) => kinds.map(kind => `${group}/${kind}`)),
  ].map(key => [key.toLowerCase(), key.split('/')[1]]),
)

/** Returns an error for a known kind in the wrong case, which would otherwise be ignored as an unknown kind. */
export function findKindCaseError(object: unknown): string | undefined {
  const kind = textAt(object, 'kind')
  const { group } = parseApiVersion(textAt(object, 'apiVersion'))
  const canonicalKind = canonicalKinds.get(`${group}/${kind}`.toLowerCase())
  return canonicalKind === undefined ? undefined : kindError(kind, canonicalKind)
}
