import { parseApiVersion } from '#shared/kube/index.ts'
import { getSourceRule } from './labels.ts'
import type { AuditedObject, AuditFinding } from './types.ts'

/** Returns an object's top-level owner. */
export type OwnerResolver = (object: AuditedObject) => AuditedObject

export interface OwnerRow extends AuditFinding {
  /** The grouped findings, owners first. Absent if the row is a single finding for `object` itself. */
  readonly members?: readonly AuditFinding[]
}

export const isWorkloadKind = (kind: string): boolean =>
  /^(Pod|Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job)$/.test(kind)

/** Sorts owners before the objects that they own. */
export const ownerDepth = ({ kind }: { readonly kind: string }): number =>
  ['ReplicaSet', 'Job', 'Pod'].indexOf(kind)

/** Omits the API group of workloads, because older Gatekeeper versions do not report it. */
export const objectKey = ({ apiVersion, kind, namespace, name }: AuditedObject): string =>
  `${isWorkloadKind(kind) ? '' : parseApiVersion(apiVersion).group}/${kind}/${namespace}/${name}`

/** Admission treats a Namespace as being in itself. */
export function namespaceOf({ apiVersion, kind, namespace, name }: AuditFinding['object']): string {
  return kind === 'Namespace' && parseApiVersion(apiVersion).group === '' ? name : namespace
}

/** Kyverno generates `autogen-` rules for workloads from a Pod rule. Returns the name of that rule. */
export function toPodRule(rule: string | undefined): string | undefined {
  return rule?.replace(/^autogen-(cronjob-)?/, '')
}

/** Groups by top-level owner, rule and effect. Ignores messages, which name objects and field paths. */
export function groupByOwner(findings: readonly AuditFinding[], ownerOf: OwnerResolver): readonly OwnerRow[] {
  const groups = Map.groupBy(findings, finding => {
    const { object, effect, change, webhook } = finding
    if (object.name === '') return finding
    const { kind, policy, binding, rule } = getSourceRule(finding)
    return [kind, policy, binding, toPodRule(rule), webhook, effect, change, objectKey(ownerOf(object))].join(
      '\n',
    )
  })
  return [...groups.values()].flatMap(members => {
    const [first] = members.sort((a, b) => ownerDepth(a.object) - ownerDepth(b.object))
    if (first === undefined) return []
    const object = ownerOf(first.object)
    return members.length === 1 && object === first.object ? first : { ...first, object, members }
  })
}
