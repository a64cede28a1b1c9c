import {
  Box,
  Clock,
  Copy,
  Database,
  FileText,
  Folder,
  Gauge,
  Globe,
  HardDrive,
  KeyRound,
  Layers,
  type LucideIcon,
  Network,
  Play,
  Puzzle,
  Scaling,
  ScrollText,
  Server,
  Shield,
  UserRound,
  Webhook,
} from 'lucide-react'

/** The first match wins. Patterns also cover custom kinds that follow the usual naming. */
const icons: readonly (readonly [RegExp, LucideIcon])[] = [
  [/^Pods?$/, Box],
  [/^(Deployment|DaemonSet|Rollout)$/, Layers],
  [/^(ReplicaSet|ReplicationController|ControllerRevision)$/, Copy],
  [/^(StatefulSet|Database)$/, Database],
  [/^Job$/, Play],
  [/^CronJob$/, Clock],
  [/^(Service|Endpoints|EndpointSlice)$/, Network],
  [/^(Ingress|Gateway)|Route$/, Globe],
  [/^(ConfigMap|Configuration)$/, FileText],
  [/Secret$|^Certificate/, KeyRound],
  [/Volume|^StorageClass$/, HardDrive],
  [/^ServiceAccount$|Role(Binding)?$/, UserRound],
  [/Autoscaler$|^ScaledObject$/, Scaling],
  [/^(NetworkPolicy|PodDisruptionBudget)$/, Shield],
  [/Webhook/, Webhook],
  [/Policy/, ScrollText],
  [/^(ResourceQuota|LimitRange)$/, Gauge],
  [/^Node$/, Server],
  [/^Namespace$/, Folder],
]

export function iconOf(kind: string): LucideIcon {
  return icons.find(([pattern]) => pattern.test(kind))?.[1] ?? Puzzle
}
