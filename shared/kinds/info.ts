import {
  apiVersionOf,
  at,
  compareNames,
  guessResourceName,
  type KubeObject,
  parseApiVersion,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import { kindRegistry } from './kindRegistry.ts'
import { type GroupKind, kinds, type Reference } from './lookup.ts'
import { constraintEntry, constraintGroup } from './policyEngines.ts'
import type { KindEntry, KindInfo } from './types.ts'
import { podReferences } from './workloads.ts'

/** The API groups that Kubernetes serves itself. Many CRDs also use groups under `k8s.io`. */
const builtInGroups: ReadonlySet<string> = new Set([
  ...['', 'apps', 'batch', 'autoscaling', 'policy', 'extensions'],
  ...'admissionregistration apiextensions apiregistration authentication authorization certificates coordination discovery events flowcontrol.apiserver internal.apiserver networking node rbac.authorization resource scheduling storage storagemigration'
    .split(' ')
    .map(name => `${name}.k8s.io`),
])

export function isBuiltInGroup(group: string): boolean {
  return builtInGroups.has(group)
}

function withDefaults(name: GroupKind, entry: KindEntry, navOrder: number): KindInfo {
  const defaults: KindEntry = builtInGroups.has(name.group) ? { navGroup: 'More', owns: [] } : {}
  return { ...defaults, ...entry, group: name.group, kind: name.kind, navOrder }
}

const entries = Object.entries(kindRegistry).map(([key, entry], index) => {
  const [group = '', kind = ''] = key.split('/')
  return withDefaults({ group, kind }, entry, index)
})
const workloads = entries.filter(({ navGroup, podTemplate }) => navGroup === 'Workloads' && podTemplate)
const templateDepth = ({ podTemplate = [] }: KindInfo): number => podTemplate.length

/** The workload kinds by API group, owners first and Pods last. */
export const workloadKinds: readonly GroupKind[] = workloads
  .filter(info => templateDepth(info) > 0)
  .sort((a, b) => compareNames(a.group, b.group) || templateDepth(b) - templateDepth(a))
  .map(({ group, kind }) => ({ group, kind }))
  .concat(kinds.pod)

/** The workload kinds in sidebar order, excluding revision kinds such as ReplicaSet. */
export const primaryWorkloads: readonly KindInfo[] = workloads.filter(
  ({ kind }) => !workloads.some(({ revisionKind }) => revisionKind?.kind === kind),
)

/** The workload kinds that keep Pods running, unlike Jobs. */
export const longRunningWorkloads: readonly GroupKind[] = primaryWorkloads
  .filter(info => templateDepth(info) > 0 && info.group !== 'batch')
  .map(({ group, kind }) => ({ group, kind }))

const byKind = new Map<string, KindInfo>()
const byResource = new Map<string, KindInfo>()
for (const entry of entries) {
  const info = entry.isUsedByPods ? { ...entry, usedBy: [...workloadKinds, ...(entry.usedBy ?? [])] } : entry
  byKind.set(`${info.group}/${info.kind}`, info)
  byResource.set(`${info.group}/${guessResourceName(info.kind)}`, info)
}

/** The registry entry of a kind. Kinds without one get the defaults. */
export function kindInfo(name: GroupKind): KindInfo {
  return (
    byKind.get(`${name.group}/${name.kind}`) ??
    withDefaults(name, name.group === constraintGroup ? constraintEntry : {}, byKind.size)
  )
}

/** The registry entry for a resource such as `apps/deployments`, if there is one. */
export function kindInfoForResource(name: {
  readonly group: string
  readonly resource: string
}): KindInfo | undefined {
  return byResource.get(`${name.group}/${name.resource}`)
}

export function kindOf(object: KubeObject): GroupKind {
  return { group: parseApiVersion(String(object.apiVersion)).group, kind: String(object.kind) }
}

/** Custom resources without a registry entry usually follow the Deployment layout. */
export function podTemplatePath(kind: GroupKind): readonly string[] {
  return kindInfo(kind).podTemplate ?? ['spec', 'template']
}

/** Nests `template` at the kind's Pod template path, for example to build a patch. */
export function nestPodTemplate(kind: GroupKind, template: object): object {
  return podTemplatePath(kind).reduceRight<object>((inner, field) => ({ [field]: inner }), template)
}

/** The Pod spec of a Pod or workload, or null. */
export function podSpecOf(object: KubeObject): unknown {
  return at(object, ...podTemplatePath(kindOf(object)), 'spec') ?? null
}

/** The objects that this one references or selects. An object can appear more than once. */
export function referencesOf(object: KubeObject): readonly Reference[] {
  const { references } = kindInfo(kindOf(object))
  const spec = podSpecOf(object)
  return [...(spec === null ? [] : podReferences(object, spec)), ...(references?.(object) ?? [])]
}

export type CreatableKind = Pick<ResourceInfo, 'group' | 'version' | 'kind' | 'namespaced'>

/**
 * A manifest to start from. Kinds without a starter get only `apiVersion`, `kind` and `metadata`.
 * `metadata.namespace` is omitted so that the Namespace field of the editor applies.
 */
export function starterManifest({ group, version, kind }: CreatableKind, namespace: string): string {
  const { starterYaml = '' } = kindInfo({ group, kind })
  const values: Readonly<Record<string, string>> = {
    $apiVersion: apiVersionOf({ group, version }),
    $name: `my-${kind.toLowerCase()}`,
    $namespace: namespace,
  }
  const header = `apiVersion: $apiVersion\nkind: ${yamlScalar(kind)}\nmetadata:\n  name: $name\n`
  return `${header}${starterYaml && `${starterYaml}\n`}`.replace(/\$(apiVersion|namespace|name)/g, variable =>
    yamlScalar(values[variable] ?? ''),
  )
}

/** Quotes names such as `123` and `no`, which YAML would not read as strings. */
function yamlScalar(text: string): string {
  const isPlain = /^[a-z][\w./-]*$/i.test(text) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(text)
  return isPlain ? text : JSON.stringify(text)
}

/** The Pod template that a ReplicaSet or ControllerRevision stores for its owner. */
export function revisionTemplate(revision: KubeObject, owner: GroupKind): unknown {
  return at(revision, ...(kindInfo(kindOf(revision)).podTemplate ?? ['data', ...podTemplatePath(owner)]))
}
