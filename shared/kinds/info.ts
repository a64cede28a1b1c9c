import {
  at,
  type KubeObject,
  parseApiVersion,
  type ResourceInfo,
  resourceOfKind,
} from '#shared/kube/index.ts'
import type { KindName, Reference } from './lookup.ts'
import { constraintEntry, constraintGroup } from './policyEngines.ts'
import { registry } from './registry.ts'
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

function withDefaults(name: KindName, entry: KindEntry, navOrder: number): KindInfo {
  const defaults: KindEntry = builtInGroups.has(name.group) ? { navGroup: 'More', owns: [] } : {}
  return { ...defaults, ...entry, group: name.group, kind: name.kind, navOrder }
}

const byKind = new Map<string, KindInfo>()
const byResource = new Map<string, KindInfo>()
for (const [key, entry] of Object.entries(registry)) {
  const [group = '', kind = ''] = key.split('/')
  const info = withDefaults({ group, kind }, entry, byKind.size)
  byKind.set(key, info)
  byResource.set(`${group}/${resourceOfKind(kind)}`, info)
}

/** The registry entry of a kind. Kinds without one get the defaults. */
export function kindInfo(name: KindName): KindInfo {
  return (
    byKind.get(`${name.group}/${name.kind}`) ??
    withDefaults(name, name.group === constraintGroup ? constraintEntry : {}, byKind.size)
  )
}

/** The registry entry for a resource such as `apps/deployments`, if there is one. */
export function resourceInfo(name: {
  readonly group: string
  readonly resource: string
}): KindInfo | undefined {
  return byResource.get(`${name.group}/${name.resource}`)
}

export function kindOf(object: KubeObject): KindName {
  return { group: parseApiVersion(String(object.apiVersion)).group, kind: String(object.kind) }
}

/** The Pod spec of a Pod or workload, or null. Custom resources usually follow the Deployment layout. */
export function podSpecOf(object: KubeObject): unknown {
  return at(object, ...(kindInfo(kindOf(object)).podTemplate ?? ['spec', 'template']), 'spec') ?? null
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
  const { starter = '' } = kindInfo({ group, kind })
  const values: Readonly<Record<string, string>> = {
    $apiVersion: group === '' ? version : `${group}/${version}`,
    $name: `my-${kind.toLowerCase()}`,
    $namespace: namespace,
  }
  const head = `apiVersion: $apiVersion\nkind: ${yamlScalar(kind)}\nmetadata:\n  name: $name\n`
  return `${head}${starter && `${starter}\n`}`.replace(/\$(apiVersion|namespace|name)/g, token =>
    yamlScalar(values[token] ?? ''),
  )
}

/** Quotes names such as `123` and `no`, which YAML would not read as strings. */
function yamlScalar(text: string): string {
  const isPlain = /^[a-z][\w./-]*$/i.test(text) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(text)
  return isPlain ? text : JSON.stringify(text)
}
