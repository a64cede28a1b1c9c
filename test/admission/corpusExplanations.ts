import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { JsonObject, KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { splitApiVersion } from './apiPath.ts'
import { createRecordedCluster } from './clusterState.ts'
import { type CorpusObject, toServedVersion } from './corpus.ts'
import { fieldsOf, listOf, textOf } from './json.ts'
import type { BaseState } from './recording.ts'

export interface ExplanationReport {
  /** Describes each step or expression that has no explanation. */
  readonly unexplained: readonly string[]
  readonly traceCount: number
  /** The number of admission steps that matched. */
  readonly matchedCount: number
}

const namespaceObjects: readonly KubeObject[] = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', labels: {} } },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'shop' } },
]

/** Traces requests matching each admission object's rules, and checks that every step is explained. */
export function checkExplanations(
  base: BaseState,
  admissionObjects: readonly CorpusObject[],
  corpus: readonly CorpusObject[],
): ExplanationReport {
  const unexplained: string[] = []
  let [traceCount, matchedCount] = [0, 0]
  for (const entry of admissionObjects) {
    const objects = withRelatedObjects(entry, admissionObjects)
    const cluster = createRecordedCluster({
      base,
      objects: [...namespaceObjects, ...objects],
      documents: {},
      now: 0,
      webhookResponse: () => null,
    })
    const policyCache = new PolicyCache()
    for (const { info, subresource, operation } of getRequestTargets(objects, base.resources))
      for (const object of sampleObjects(info, corpus)) {
        const trace = traceRequest(
          buildRequest(base, { info, subresource, operation }, object),
          { ...cluster },
          { policyCache },
        )
        traceCount++
        const admissionSteps = trace.steps.filter(({ kind }) => /Webhook|Admission/.test(kind))
        matchedCount += admissionSteps.filter(({ outcome }) => outcome !== 'notMatched').length
        unexplained.push(...findUnexplained(entry.id, trace))
        if (
          admissionSteps.length === 0 &&
          hasPolicy(objects) &&
          !hasNoWebhooks(entry.object) &&
          !isExempt(info)
        )
          unexplained.push(
            `${entry.id}: no admission step for ${operation} ${info.version} ${info.resource}: ${trace.steps.map(({ reason }) => reason).join(' ')}`,
          )
      }
  }
  return { unexplained: [...new Set(unexplained)], traceCount, matchedCount }
}

/** A binding alone does nothing. */
const hasPolicy = (objects: readonly KubeObject[]): boolean =>
  objects.some(({ kind }) => !kind.endsWith('Binding'))

const hasNoWebhooks = ({ webhooks }: KubeObject): boolean =>
  webhooks !== undefined && listOf(webhooks).length === 0

const isExempt = ({ group }: ResourceInfo): boolean => group === 'admissionregistration.k8s.io'

function findUnexplained(id: string, { steps }: Trace): readonly string[] {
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
function withRelatedObjects(
  { object: raw, id }: CorpusObject,
  admissionObjects: readonly CorpusObject[],
): readonly KubeObject[] {
  const object = withName(toServedVersion(raw))
  const { kind } = object
  if (kind.endsWith('WebhookConfiguration')) return [object]
  const folder = id.split('/')[0]
  const siblings = admissionObjects
    .filter(other => other.id.split('/')[0] === folder)
    .map(other => withName(toServedVersion(other.object)))
  if (kind.endsWith('Binding')) {
    const policy = textOf(fieldsOf(object.spec).policyName)
    return [
      object,
      ...siblings.filter(entry => `${entry.kind}Binding` === kind && entry.metadata.name === policy),
    ]
  }
  const name = object.metadata.name
  const bindings = siblings.filter(
    entry => entry.kind === `${kind}Binding` && fieldsOf(entry.spec).policyName === name,
  )
  const generatedBinding: KubeObject = {
    apiVersion: object.apiVersion,
    kind: `${kind}Binding`,
    metadata: { name: 'generated' },
    spec: { policyName: name, validationActions: ['Deny'] },
  }
  return [object, ...(bindings.length > 0 ? bindings : [generatedBinding])]
}

const withName = (object: KubeObject): KubeObject => ({
  ...object,
  metadata: { ...fieldsOf(object.metadata), name: textOf(fieldsOf(object.metadata).name) || 'unnamed' },
})

interface RequestTarget {
  readonly info: ResourceInfo
  readonly subresource: string
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
}

const wildcardResources: Readonly<Record<string, string>> = { '': 'pods', '*': 'pods', apps: 'deployments' }
/** A per-object limit, since rules tend to be repetitive. */
const maxTargets = 24

/** Derives request targets from the objects' rules. Unserved resources get a fake discovery entry. */
function getRequestTargets(
  objects: readonly KubeObject[],
  servedResources: readonly ResourceInfo[],
): readonly RequestTarget[] {
  const rules = objects.flatMap(({ spec, webhooks }) => [
    ...listOf(webhooks).flatMap(webhook => listOf(fieldsOf(webhook).rules)),
    ...listOf(fieldsOf(fieldsOf(spec).matchConstraints).resourceRules),
    ...listOf(fieldsOf(fieldsOf(spec).matchResources).resourceRules),
  ])
  const targets = new Map<string, RequestTarget>()
  const pod = servedResources.find(({ group, resource }) => group === '' && resource === 'pods')
  for (const rule of [...rules, {}]) {
    const { apiGroups, apiVersions, resources, operations } = fieldsOf(rule)
    const [group = ''] = listOf(apiGroups).map(textOf)
    const [version = ''] = listOf(apiVersions).map(textOf)
    const patterns = listOf(resources).map(textOf)
    for (const [resource = '', subresource = ''] of (patterns.length > 0 ? patterns : ['pods']).map(entry =>
      entry.split('/'),
    ))
      for (const operation of expandOperations(operations)) {
        const plural = resource.includes('*') ? (wildcardResources[group] ?? 'pods') : resource
        const served = servedResources.find(
          entry =>
            entry.resource === plural &&
            (group === '*' || entry.group === group) &&
            (version === '*' || entry.version === version),
        )
        const info = served ?? (pod === undefined ? undefined : fakeResource(pod, group, version, plural))
        if (info === undefined) continue
        const key = [info.group, info.version, info.resource, subresource, operation].join(' ')
        targets.set(key, { info, subresource: subresource.replace('*', ''), operation })
      }
  }
  return [...targets.values()].slice(0, maxTargets)
}

const fakeResource = (
  template: ResourceInfo,
  group: string,
  version: string,
  resource: string,
): ResourceInfo => ({
  ...template,
  group,
  version: version.replace('*', 'v1'),
  resource,
  kind: 'Unserved',
})

function expandOperations(operations: unknown): readonly RequestTarget['operation'][] {
  const declared = listOf(operations).map(textOf)
  const allOperations = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const
  const matches = allOperations.filter(entry => declared.includes(entry) || declared.includes('*'))
  return matches.length === 0 ? ['CREATE'] : matches
}

/** Returns null (unknown content), a minimal object, and up to two corpus objects of the kind. */
function sampleObjects(info: ResourceInfo, corpus: readonly CorpusObject[]): readonly (JsonObject | null)[] {
  const apiVersion = info.group === '' ? info.version : `${info.group}/${info.version}`
  const matches = corpus.filter(
    ({ object }) =>
      object.kind === info.kind && splitApiVersion(textOf(object.apiVersion)).group === info.group,
  )
  const minimalObject = { apiVersion, kind: info.kind, metadata: { name: 'minimal' } }
  return [
    null,
    minimalObject,
    ...matches.slice(0, 2).map(({ object }) => ({ ...object, apiVersion })),
  ] as (JsonObject | null)[]
}

function buildRequest(
  base: BaseState,
  { info, subresource, operation }: RequestTarget,
  content: JsonObject | null,
) {
  const { group, version, resource, kind, namespaced } = info
  const skeleton: JsonObject = {
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    metadata: { name: 'minimal' },
  }
  const object = content ?? skeleton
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
