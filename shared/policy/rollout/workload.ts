/**
 * Matches a workload and the objects that its controller creates. The tests use owner references, because name
 * prefixes and labels also match neighbors, such as `web-api` for `web`.
 */
import { appError } from '#shared/errors/index.ts'
import { isWorkloadKind } from '../audit/owners.ts'
import type { Exemption } from './types.ts'

/** A CronJob names its Jobs after their scheduled time, in minutes since the epoch. */
const toJobPattern = (cronJob: string): string => `^${cronJob.replace(/[^a-z0-9-]/g, '[.]')}-[0-9]{8}$`

/** How an exception finds the object of any request. This use of `oldObject` compares nothing. */
export const requestObjects = '[object, oldObject]'

/** JSON strings are valid CEL string literals. */
const quote = (text: string): string => JSON.stringify(text)

/** Returns a CEL expression that is true for the exempt requests, and has no error for any other request. */
export function toCelCondition({ scope, namespace, info, workload }: Exemption): string {
  const isInNamespace = `request.?namespace.orValue("") == ${quote(namespace)}`
  if (scope === 'namespace') return isInNamespace
  const { name } = workload.metadata
  const isWorkload = `request.resource.group == ${quote(info.group)} && request.resource.resource == ${quote(info.resource)} && request.?name.orValue("") == ${quote(name)}`
  if (!info.namespaced) return isWorkload
  const indirectOwner = {
    Deployment: `owner.kind == "ReplicaSet" && owner.name == ${quote(`${name}-`)} + o.metadata.?labels[?"pod-template-hash"].orValue("")`,
    CronJob: `owner.kind == "Job" && owner.name.matches(${quote(toJobPattern(name))})`,
  }[info.kind]
  const owners = [`owner.kind == ${quote(info.kind)} && owner.name == ${quote(name)}`, indirectOwner]
  return `${isInNamespace} && (
  ${isWorkload} ||
  ${requestObjects}.exists(o, o != null && o.?metadata.?ownerReferences.orValue([]).exists(owner,
    ${owners.filter(Boolean).join(' ||\n    ')})))`
}

/** Returns `match` and `conditions` for a PolicyException of `kyverno.io`. */
export function toKyvernoMatch({ scope, namespace, info: { kind }, workload }: Exemption): object {
  const { name } = workload.metadata
  const match = (resources: object): object => ({
    any: [{ resources: { ...resources, ...(namespace && { namespaces: [namespace] }) } }],
  })
  if (scope === 'namespace') return { match: match({}) }
  if (/[^\w.:@-]/.test(name)) throw appError('invalid', `Kyverno may read the name ${name} as a pattern.`)
  if (kind === 'Pod' || !isWorkloadKind(kind)) return { match: match({ kinds: [kind], names: [name] }) }
  const field = (path: string): string => `request.object.${path} || ''`
  const [ownerKind, ownerName] = ['kind', 'name'].map(key => field(`metadata.ownerReferences[0].${key}`))
  const owner = `{{ ${ownerKind} }}/{{ ${ownerName} }}`
  const equals = (key: string, value: string): object => ({ key, operator: 'Equals', value })
  const hash = field('metadata.labels."pod-template-hash"')
  const isJob = `{{ ${ownerKind} }}/{{ regex_match('${toJobPattern(name)}', ${ownerName}) }}`
  const any = [
    equals(`{{ ${field('kind')} }}/{{ ${field('metadata.name')} }}`, `${kind}/${name}`),
    equals(owner, `${kind}/${name}`),
    ...(kind === 'Deployment' ? [equals(owner, `ReplicaSet/${name}-{{ ${hash} }}`)] : []),
    ...(kind === 'CronJob' ? [equals(isJob, 'Job/true')] : []),
  ]
  const children = { Deployment: ['ReplicaSet'], CronJob: ['Job'] }[kind] ?? []
  return { match: match({ kinds: [kind, ...children, 'Pod'] }), conditions: { any } }
}
