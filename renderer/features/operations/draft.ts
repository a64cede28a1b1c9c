import type { Operation, OperationType } from '#shared/ipc/index.ts'
import {
  configKeyErrors,
  type KubeObject,
  labelValueErrors,
  numberAt,
  objectsAt,
  qualifiedNameErrors,
  textAt,
} from '#shared/kube/index.ts'

/** Operations without options, which go straight to the review. */
export const operationsWithoutForm: ReadonlySet<OperationType> = new Set([
  'restart',
  'pause',
  'resume',
  'cordon',
  'uncordon',
  'suspend',
  'unsuspend',
  'retry',
])

/** Returns a form's initial values. `object` is the first target, or null if it could not be loaded. */
export function createOperation(type: OperationType, object: KubeObject | null): Operation {
  switch (type) {
    case 'scale':
      return { type, replicas: numberAt(object, 'spec', 'replicas') ?? 1 }
    case 'rollBack':
      return { type, revision: 0 } // 0 selects the previous revision.
    case 'drain':
      return { type, grace: -1, timeout: 0, deleteEmptyDir: false, deleteUnmanaged: false, podSelector: '' }
    case 'labels':
    case 'annotations':
      return { type, changes: {} }
    case 'taints':
      return { type, set: [], remove: [] }
    case 'evict':
      return { type, grace: -1 } // -1 uses the object's own grace period.
    case 'resize':
    case 'containers':
      return { type, containers: {} }
    case 'token':
      return { type, audiences: [], seconds: 3600, boundPod: '' }
    case 'approve':
      return { type, reason: 'ApprovedInGatehouse', message: '' }
    case 'deny':
      return { type, reason: 'DeniedInGatehouse', message: '' }
    case 'bind':
      return { type, node: '' }
    case 'trigger':
      return { type, jobName: generateJobName(object?.metadata.name ?? 'job') }
    case 'reconcile':
      return { type, withSource: false }
    case 'refresh':
      return { type, isHard: false }
    case 'sync':
      return { type, prune: false }
    case 'keys':
      return { type, set: {} }
    case 'delete':
      return { type, propagation: 'Background', grace: -1, preconditions: 'uid' }
    case 'deleteCollection':
      return {
        type,
        namespace: '',
        labelSelector: '',
        fieldSelector: '',
        propagation: 'Background',
        grace: -1,
      }
    case 'removeFinalizers':
      return { type, finalizers: [] }
    case 'retireVersion':
      return { type, version: getRetirableVersions(object)[0] ?? '' }
    default:
      return { type }
  }
}

/** Returns a CRD's versions other than the storage version, deprecated ones first. */
export function getRetirableVersions(crd: KubeObject | null): readonly string[] {
  return objectsAt(crd, 'spec', 'versions')
    .filter(({ storage }) => storage !== true)
    .toSorted((a, b) => Number(b.deprecated === true) - Number(a.deprecated === true))
    .map(version => textAt(version, 'name'))
}

/** A Job's name has at most 63 characters, because it becomes a label of its pods. */
function generateJobName(name: string): string {
  return `${name.slice(0, 48).replace(/\.$/, '')}-${Date.now().toString(36)}`
}

/** Validates a label, annotation or taint key (IsQualifiedName). Returns an error message or null. */
export function validateMetadataKey(key: string): string | null {
  return qualifiedNameErrors(key).length === 0
    ? null
    : 'A key can have up to 63 letters, digits, “-”, “_” or “.”. It must start and end with a letter or digit. It can have a DNS prefix, such as example.com/.'
}

/** Validates a label value (IsValidLabelValue). Returns an error message or null. */
export function validateLabelValue(value: string): string | null {
  return labelValueErrors(value).length === 0
    ? null
    : 'A value can have up to 63 letters, digits, “-”, “_” or “.”. Unless it is empty, it must start and end with a letter or digit.'
}

/** Validates a ConfigMap or Secret key (IsConfigMapKey). Returns an error message or null. */
export function validateDataKey(key: string): string | null {
  return configKeyErrors(key).length === 0
    ? null
    : 'A key can have up to 253 letters, digits, “-”, “_” or “.”. It must not be “.” or start with “..”.'
}

/** Describes the input that is still required, or returns null if the operation is complete. */
export function describeMissingInput(operation: Operation): string | null {
  switch (operation.type) {
    case 'labels':
    case 'annotations':
      return Object.keys(operation.changes).length === 0 ? 'Add or remove an entry first.' : null
    case 'taints':
      return operation.set.length + operation.remove.length === 0 ? 'Add or remove a taint first.' : null
    case 'resize':
    case 'containers':
      return Object.keys(operation.containers).length === 0
        ? 'Change at least one container setting first.'
        : null
    case 'bind':
      return operation.node === '' ? 'Enter a node name.' : null
    case 'keys':
      return Object.keys(operation.set).length === 0 ? 'Add, edit or remove a key first.' : null
    case 'removeFinalizers':
      return operation.finalizers.length === 0 ? 'Select a finalizer first.' : null
    case 'retireVersion':
      return operation.version === '' ? 'No version to retire.' : null
    default:
      return null
  }
}
