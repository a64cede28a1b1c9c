import { compare, listChanges, parseServerPath, valueAt } from '#shared/diff/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PlanStep } from '#shared/ipc/index.ts'
import { type FieldPath, formatPath, isMapping, type KubeObject } from '#shared/kube/index.ts'
import { containsAll } from './changes.ts'
import { formatValue } from './display.ts'

type ImmutableChanges = PlanStep['immutableChanges']

/** Keyed by group and kind. Source: Kubernetes 1.36, update validation in pkg/apis/<group>/validation. */
const immutableFields: Readonly<Record<string, readonly string[]>> = {
  'apps/Deployment': ['spec.selector'],
  'apps/DaemonSet': ['spec.selector'],
  'apps/ReplicaSet': ['spec.selector'],
  'apps/StatefulSet': [
    'spec.selector',
    'spec.serviceName',
    'spec.volumeClaimTemplates',
    'spec.podManagementPolicy',
  ],
  'batch/Job': [
    'spec.selector',
    'spec.template',
    'spec.completionMode',
    'spec.podFailurePolicy',
    'spec.successPolicy',
  ],
  '/PersistentVolumeClaim': [
    'spec.storageClassName',
    'spec.accessModes',
    'spec.volumeMode',
    'spec.volumeName',
    'spec.selector',
    'spec.dataSource',
  ],
  '/Service': ['spec.clusterIP'],
  '/Secret': ['type'],
  '/Pod': [
    'spec.nodeName',
    'spec.serviceAccountName',
    'spec.volumes',
    'spec.restartPolicy',
    'spec.hostNetwork',
  ],
  'rbac.authorization.k8s.io/RoleBinding': ['roleRef'],
  'rbac.authorization.k8s.io/ClusterRoleBinding': ['roleRef'],
  'storage.k8s.io/StorageClass': ['provisioner', 'parameters', 'reclaimPolicy', 'volumeBindingMode'],
  'scheduling.k8s.io/PriorityClass': ['value', 'preemptionPolicy'],
  'networking.k8s.io/IngressClass': ['spec.controller'],
  'apiextensions.k8s.io/CustomResourceDefinition': ['spec.group', 'spec.scope'],
  'node.k8s.io/RuntimeClass': ['handler'],
}

/** Fields locked by `immutable: true` on a Secret or ConfigMap. */
const lockedFields = ['data', 'stringData', 'binaryData', 'immutable']

/**
 * Returns the immutable fields that differ between the live and desired objects. Both must already be
 * redacted.
 */
export function findImmutableChanges(live: KubeObject | null, desired: unknown): ImmutableChanges {
  if (live === null || !isMapping(desired)) return []
  const [version = '', group = ''] = live.apiVersion.split('/').reverse()
  const fields = version === '' ? [] : (immutableFields[`${group}/${live.kind}`] ?? [])
  return [...fields, ...(live.immutable === true ? lockedFields : [])]
    .map(field => field.split('.'))
    .filter(path => {
      const before = valueAt(live, path)
      const after = valueAt(desired, path)
      return before !== undefined && before !== '' && after !== undefined && !containsAll(before, after)
    })
    .flatMap(path => (path.at(-1) === 'template' ? findChangedPaths(path, live, desired) : [path]))
    .map(path => toImmutableChange(path, live, desired))
}

/** A template is too long to display, so list the changed fields inside it. */
function findChangedPaths(path: FieldPath, live: unknown, desired: unknown): readonly FieldPath[] {
  const changes = listChanges(compare(valueAt(live, path), valueAt(desired, path)))
  return changes.filter(({ kind }) => kind !== 'removed').map(change => [...path, ...change.path])
}

const immutablePattern =
  /^([\w.[\]()"/-]+): .*(?:field is immutable|may not be changed|are forbidden|cannot be changed|updates to .* forbidden)/is

/** Extracts the immutable fields from a server validation error. */
export function parseImmutableErrors(
  error: AppErrorBody,
  live: KubeObject | null,
  desired: unknown,
): ImmutableChanges {
  if (error.status !== 422) return []
  const causes = error.causes ?? []
  const fields = causes.flatMap(cause => immutablePattern.exec(cause)?.[1] ?? [])
  return [...new Set(fields)].map(field =>
    toImmutableChange(parseServerPath(`.${field}`, [desired, live]), live, desired),
  )
}

function toImmutableChange(path: FieldPath, live: unknown, desired: unknown): ImmutableChanges[number] {
  return {
    field: formatPath(path),
    before: formatValue(valueAt(live, path)) ?? '',
    after: formatValue(valueAt(desired, path)) ?? '',
  }
}
