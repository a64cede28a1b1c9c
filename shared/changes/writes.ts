import { formatPath, type KubeObject, readOwnedFields, timeAt } from '#shared/kube/index.ts'

export interface Write {
  readonly manager: string
  /** 0 for the scale subresource, whose entries have no time. */
  readonly time: number
  /** All the fields that the manager owns. The write changed at least one of them. */
  readonly fields: readonly string[]
}

const controlPlanePattern =
  /^(kube-(apiserver|controller-manager|scheduler)|kubelet|k3s|.*cloud-controller-manager|clusterrole-aggregation-controller|api-priority-and-fairness-.*)$/
const routineFieldPattern =
  /^status\b|^metadata\.annotations.*([/."]leader("|$)|heartbeat|last-?updated|renew-?time)/i
const bookkeepingPattern = /^(status\b|metadata\.(finalizers|ownerReferences|.*last-applied-configuration))/

export const createdAt = (object: KubeObject): number => timeAt(object, 'metadata', 'creationTimestamp')

/** The last write of each field manager, oldest first. Leaves out status updates. */
export function readWrites(object: KubeObject): readonly Write[] {
  const writes = readOwnedFields(object).flatMap(({ owner: { manager, time, subresource }, paths }) => {
    if (subresource === 'status') return []
    const parents = new Set(paths.flatMap(path => path.map((_, end) => formatPath(path.slice(0, end)))))
    return { manager, time: time ?? 0, fields: paths.map(formatPath).filter(path => !parents.has(path)) }
  })
  return writes.sort((a, b) => a.time - b.time || b.fields.length - a.fields.length)
}

/** Undefined if the creator has written again since. The two times can fall in different seconds. */
export function findCreation(object: KubeObject, writes: readonly Write[]): Write | undefined {
  const creators = writes.filter(({ manager }) => !/^kubectl-(label|annotate|patch|edit|set)$/.test(manager))
  return creators.find(({ time }) => Math.abs(time - createdAt(object)) <= 1000)
}

export function describeUpdate(fields: readonly string[]): string {
  if (fields.join() === 'spec.unschedulable') return 'Cordoned'
  if (fields.length <= 3) return `Updated ${fields.join(' or ')}`
  const sections = new Set(fields.map(field => /^[\w-]*/.exec(field)?.[0]))
  return `Updated some of ${fields.length} fields in ${[...sections].join(', ')}`
}

/** Whether the write is the control plane's own work, or a heartbeat. */
export function isRoutineWrite({ manager, fields }: Write): boolean {
  return (
    controlPlanePattern.test(manager) ||
    (fields.length > 0 && fields.every(field => routineFieldPattern.test(field)))
  )
}

export function withoutBookkeeping(fields: readonly string[]): readonly string[] {
  return fields.filter(field => !bookkeepingPattern.test(field))
}
