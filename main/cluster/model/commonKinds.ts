import { type GroupKind, kinds, kindsIn, podSelectorKinds, workloadKinds } from '#shared/kinds/index.ts'

/** The built-in kinds that make up and host applications. */
export const commonKinds: readonly GroupKind[] = [
  ...workloadKinds,
  ...podSelectorKinds,
  ...kindsIn('', 'ConfigMap', 'Secret', 'ServiceAccount', 'PersistentVolumeClaim', 'ReplicationController'),
  { group: 'autoscaling', kind: 'HorizontalPodAutoscaler' },
  { group: 'networking.k8s.io', kind: 'Ingress' },
  kinds.node,
  kinds.volume,
  kinds.storageClass,
]
