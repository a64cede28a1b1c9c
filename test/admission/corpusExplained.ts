import { CompiledPolicies } from '#shared/admission/evaluation/compiled.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { JsonObject, KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { groupVersionOf } from './address.ts'
import { asServed, type CorpusObject } from './corpus.ts'
import { fieldsOf, listOf, textOf } from './json.ts'
import type { Base } from './recording.ts'
import { worldOf } from './worlds.ts'

export interface Explained {
  /** Describes each step or expression that has no explanation. */
  readonly mute: readonly string[]
  readonly traces: number
  /** The number of admission steps that matched. */
  readonly matched: number
}

const namespaces: readonly KubeObject[] = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', labels: {} } },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'shop' } },
]

/** Traces requests matching each admission object's rules, and checks that every step is explained. */
export function explained(
  base: Base,
  configured: readonly CorpusObject[],
  corpus: readonly CorpusObject[],
): Explained {
  const mute: string[] = []
  let [traces, matched] = [0, 0]
  for (const each of configured) {
    const objects = surroundings(each, configured)
    const world = worldOf({
      ...{ base, objects: [...namespaces, ...objects], documents: {}, now: 0 },
      webhookAnswer: () => null,
    })
    const compiled = new CompiledPolicies()
    for (const { info, subresource, operation } of asked(objects, base.resources))
      for (const object of objectsFor(info, corpus)) {
        const trace = traceRequest(
          requestOf(base, { info, subresource, operation }, object),
          { ...world },
          { compiled },
        )
        traces++
        const own = trace.steps.filter(({ kind }) => /Webhook|Admission/.test(kind))
        matched += own.filter(({ outcome }) => outcome !== 'notMatched').length
        mute.push(...silent(each.id, trace))
        if (own.length === 0 && hasPolicy(objects) && !isWithoutRules(each.object) && !isExempt(info))
          mute.push(
            `${each.id}: nothing is said of ${operation} ${info.version} ${info.resource}: ${trace.steps.map(({ reason }) => reason).join(' ')}`,
          )
      }
  }
  return { mute: [...new Set(mute)], traces, matched }
}

/** A binding alone does nothing. */
const hasPolicy = (objects: readonly KubeObject[]): boolean =>
  objects.some(({ kind }) => !kind.endsWith('Binding'))

const isWithoutRules = ({ webhooks }: KubeObject): boolean =>
  webhooks !== undefined && listOf(webhooks).length === 0

const isExempt = ({ group }: ResourceInfo): boolean => group === 'admissionregistration.k8s.io'

function silent(id: string, { steps }: Trace): readonly string[] {
  return steps.flatMap(({ kind, name, outcome, reason, expressions = [] }) => [
    ...(/\S \S/.test(reason) ? [] : [`${id}: ${kind} ${name} is ${outcome}: “${reason}”`]),
    ...expressions.flatMap(({ field, result }) =>
      (result.type === 'value' ? result.text : result.type === 'error' ? result.message : result.why) === ''
        ? [`${id}: ${field} has no result`]
        : [],
    ),
  ])
}

/** Returns the object with its bindings or bound policy. Generates a binding if there is none. */
function surroundings(
  { object: raw, id }: CorpusObject,
  configured: readonly CorpusObject[],
): readonly KubeObject[] {
  const object = named(asServed(raw))
  const { kind } = object
  if (kind.endsWith('WebhookConfiguration')) return [object]
  const folder = id.split('/')[0]
  const siblings = configured
    .filter(other => other.id.split('/')[0] === folder)
    .map(other => named(asServed(other.object)))
  if (kind.endsWith('Binding')) {
    const policy = textOf(fieldsOf(object.spec).policyName)
    return [
      object,
      ...siblings.filter(each => `${each.kind}Binding` === kind && each.metadata.name === policy),
    ]
  }
  const name = object.metadata.name
  const bindings = siblings.filter(
    each => each.kind === `${kind}Binding` && fieldsOf(each.spec).policyName === name,
  )
  const made: KubeObject = {
    apiVersion: object.apiVersion,
    kind: `${kind}Binding`,
    metadata: { name: 'made' },
    spec: { policyName: name, validationActions: ['Deny'] },
  }
  return [object, ...(bindings.length > 0 ? bindings : [made])]
}

const named = (object: KubeObject): KubeObject => ({
  ...object,
  metadata: { ...fieldsOf(object.metadata), name: textOf(fieldsOf(object.metadata).name) || 'nameless' },
})

interface Asked {
  readonly info: ResourceInfo
  readonly subresource: string
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
}

const any: Readonly<Record<string, string>> = { '': 'pods', '*': 'pods', apps: 'deployments' }
/** A per-object limit, since rules tend to be repetitive. */
const mostAsked = 24

/** Derives request targets from the objects' rules. Unserved resources get a fake discovery entry. */
function asked(objects: readonly KubeObject[], offered: readonly ResourceInfo[]): readonly Asked[] {
  const rules = objects.flatMap(({ spec, webhooks }) => [
    ...listOf(webhooks).flatMap(webhook => listOf(fieldsOf(webhook).rules)),
    ...listOf(fieldsOf(fieldsOf(spec).matchConstraints).resourceRules),
    ...listOf(fieldsOf(fieldsOf(spec).matchResources).resourceRules),
  ])
  const found = new Map<string, Asked>()
  const pod = offered.find(({ group, resource }) => group === '' && resource === 'pods')
  for (const rule of [...rules, {}]) {
    const { apiGroups, apiVersions, resources, operations } = fieldsOf(rule)
    const [group = ''] = listOf(apiGroups).map(textOf)
    const [version = ''] = listOf(apiVersions).map(textOf)
    const all = listOf(resources).map(textOf)
    for (const [resource = '', subresource = ''] of (all.length > 0 ? all : ['pods']).map(each =>
      each.split('/'),
    ))
      for (const operation of operationsOf(operations)) {
        const wanted = resource.includes('*') ? (any[group] ?? 'pods') : resource
        const served = offered.find(
          each =>
            each.resource === wanted &&
            (group === '*' || each.group === group) &&
            (version === '*' || each.version === version),
        )
        const info = served ?? (pod === undefined ? undefined : unserved(pod, group, version, wanted))
        if (info === undefined) continue
        const key = [info.group, info.version, info.resource, subresource, operation].join(' ')
        found.set(key, { info, subresource: subresource.replace('*', ''), operation })
      }
  }
  return [...found.values()].slice(0, mostAsked)
}

const unserved = (like: ResourceInfo, group: string, version: string, resource: string): ResourceInfo => ({
  ...like,
  ...{ group, version: version.replace('*', 'v1'), resource, kind: 'Unserved' },
})

function operationsOf(operations: unknown): readonly Asked['operation'][] {
  const given = listOf(operations).map(textOf)
  const all = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const
  const found = all.filter(each => given.includes(each) || given.includes('*'))
  return found.length === 0 ? ['CREATE'] : found
}

/** Returns null (unknown content), a minimal object, and up to two corpus objects of the kind. */
function objectsFor(info: ResourceInfo, corpus: readonly CorpusObject[]): readonly (JsonObject | null)[] {
  const apiVersion = info.group === '' ? info.version : `${info.group}/${info.version}`
  const found = corpus.filter(
    ({ object }) =>
      object.kind === info.kind && groupVersionOf(textOf(object.apiVersion)).group === info.group,
  )
  const bare = { apiVersion, kind: info.kind, metadata: { name: 'bare' } }
  return [
    null,
    bare,
    ...found.slice(0, 2).map(({ object }) => ({ ...object, apiVersion })),
  ] as (JsonObject | null)[]
}

function requestOf(base: Base, { info, subresource, operation }: Asked, content: JsonObject | null) {
  const { group, version, resource, kind, namespaced } = info
  const frame: JsonObject = {
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    metadata: { name: 'bare' },
  }
  const object = content ?? frame
  const name = textOf(fieldsOf(object.metadata).name)
  return {
    operation,
    verb: { CREATE: 'create', UPDATE: 'update', DELETE: 'delete', CONNECT: 'create' }[operation],
    resource: { group, version, resource },
    kind: { group, version, kind },
    subresource,
    namespace: namespaced ? 'shop' : '',
    name,
    object: operation === 'DELETE' ? null : object,
    oldObject: operation === 'UPDATE' || operation === 'DELETE' ? object : null,
    options: null,
    user: base.user,
    dryRun: false,
    isObjectKnown: content !== null,
  }
}
