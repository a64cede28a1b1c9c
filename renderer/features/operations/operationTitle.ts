import type { OperationDialogRequest } from '#renderer/components/panels/operationDialog.ts'
import type { OperationType } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'

const titlePrefixes: Readonly<Record<OperationType, string>> = {
  scale: 'Scale',
  restart: 'Restart',
  pause: 'Pause rollout of',
  resume: 'Resume rollout of',
  rollBack: 'Roll back',
  cordon: 'Cordon',
  uncordon: 'Uncordon',
  drain: 'Drain',
  labels: 'Labels of',
  annotations: 'Annotations of',
  taints: 'Taints of',
  evict: 'Evict',
  resize: 'Resize',
  containers: 'Containers of',
  token: 'Token for',
  approve: 'Approve',
  deny: 'Deny',
  bind: 'Bind',
  suspend: 'Suspend',
  unsuspend: 'Resume',
  trigger: 'Run',
  reconcile: 'Reconcile',
  retry: 'Retry',
  refresh: 'Refresh',
  sync: 'Sync',
  keys: 'Keys of',
  retireVersion: 'Retire a version of',
  delete: 'Delete',
  deleteCollection: 'Delete matching',
  removeFinalizers: 'Remove finalizers from',
}

/** Returns a dialog title such as `Scale web` or `Delete 3 pods`. */
export function getOperationTitle({ type, targets }: OperationDialogRequest): string {
  const [first] = targets
  if (type === 'deleteCollection')
    return `Delete matching ${escapeHidden(first?.resource.resource ?? 'objects')}`
  const subject =
    targets.length === 1 && first !== undefined
      ? first.name
      : `${targets.length} ${first?.resource.resource ?? 'objects'}`
  return `${titlePrefixes[type]} ${escapeHidden(subject)}`
}
