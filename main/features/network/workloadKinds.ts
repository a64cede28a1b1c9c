import type { GroupKind } from '#shared/kinds/index.ts'
import { kindInfo, kinds, primaryWorkloads } from '#shared/kinds/index.ts'

/** Includes intermediate owners such as ReplicaSet, and the legacy ReplicationController. */
export const workloadKinds = [
  kinds.pod,
  { group: '', kind: 'ReplicationController' },
  ...primaryWorkloads
    .flatMap((info): GroupKind[] => (info.revisionKind ? [info, info.revisionKind] : [info]))
    .filter(kind => kindInfo(kind).podTemplate?.length),
].map(kindInfo)
