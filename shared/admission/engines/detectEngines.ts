import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { Steps } from '#shared/async/index.ts'
import {
  fieldsOf,
  getListError,
  guessResourceName,
  identityOf,
  itemsOf,
  type KubeObject,
  listOf,
  type ObjectListState,
  parseApiVersion,
  type ResourceInfo,
  stringOf,
} from '#shared/kube/index.ts'
import { type ProductSignature, productSignatures } from './productSignatures.ts'
import type { Engine, EngineObject, EngineSource } from './types.ts'

const maxObjectsPerKind = 100
const maxKindsPerEngine = 40

export interface EngineInput {
  /** Webhook configurations, policies and bindings. */
  readonly objects: readonly KubeObject[]
  readonly servedApis: ServedResources
  /** Lists the objects of a kind. Metadata is sufficient. */
  readonly listObjects: (info: ResourceInfo) => ObjectListState
}

const matchCache = new WeakMap<KubeObject, SignatureMatch | null>()

/** Detects the engines (such as Kyverno) that own admission objects, sorted by name. Yields to pause. */
export function* detectEngines({ objects, servedApis, listObjects }: EngineInput): Steps<readonly Engine[]> {
  const bySignature = new Map<ProductSignature, { recognizedBy: string; objects: EngineObject[] }>()
  for (const object of objects) {
    if (!matchCache.has(object)) yield void matchCache.set(object, matchSignature(object))
    const match = matchCache.get(object)
    if (!match) continue
    const entry = bySignature.get(match.signature) ?? { recognizedBy: match.recognizedBy, objects: [] }
    entry.objects.push(toEngineObject(object, servedApis))
    bySignature.set(match.signature, entry)
  }
  return [...bySignature]
    .map(([signature, { recognizedBy, objects: engineObjects }]) => ({
      id: signature.id,
      name: signature.name,
      purpose: signature.purpose,
      recognizedBy,
      objects: engineObjects,
      sources: listPolicySources(signature, servedApis, listObjects),
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

interface SignatureMatch {
  readonly signature: ProductSignature
  readonly recognizedBy: string
}

/** Matches an object against the known engine signatures. Returns null if none matches. */
function matchSignature(object: KubeObject): SignatureMatch | null {
  const { name, labels } = identityOf(object)
  const webhooks = listOf(object.webhooks).map(fieldsOf)
  const ownerApiVersion = stringOf(fieldsOf(listOf(fieldsOf(object.metadata).ownerReferences)[0]).apiVersion)
  const matchers: readonly ((signature: ProductSignature) => string)[] = [
    ({ sources = [] }) => {
      const { group } = parseApiVersion(ownerApiVersion)
      return ownerApiVersion !== '' && sources.some(item => item.group === group)
        ? `owner in API group ${group}`
        : ''
    },
    ({ webhookName }) => {
      const hit = webhooks.map(item => stringOf(item.name)).find(item => webhookName?.test(item))
      return hit === undefined ? '' : `webhook ${hit}`
    },
    ({ labels: labelPatterns = {} }) => {
      const hit = Object.entries(labelPatterns).find(
        ([key, pattern]) => Object.hasOwn(labels, key) && pattern.test(labels[key] ?? ''),
      )
      return hit === undefined ? '' : `label ${hit[0]}: ${labels[hit[0]]}`
    },
    ({ serviceName }) => {
      const names = webhooks.map(item => stringOf(fieldsOf(fieldsOf(item.clientConfig).service).name))
      const hit = names.find(item => item !== '' && serviceName?.test(item))
      return hit === undefined ? '' : `Service ${hit}`
    },
    ({ objectName: namePattern }) => (namePattern?.test(name) ? `name ${name}` : ''),
  ]
  for (const matcher of matchers) {
    for (const signature of productSignatures) {
      const recognizedBy = matcher(signature)
      if (recognizedBy !== '') return { signature, recognizedBy }
    }
  }
  return null
}

function toEngineObject(object: KubeObject, servedApis: ServedResources): EngineObject {
  const { group, version } = parseApiVersion(stringOf(object.apiVersion))
  const resource = { group, version, resource: guessResourceName(object.kind) }
  const reference = { kind: object.kind, ref: { resource, namespace: '', name: identityOf(object).name } }
  const owner = fieldsOf(listOf(fieldsOf(object.metadata).ownerReferences)[0])
  if (stringOf(owner.kind) === '') return reference
  return { ...reference, generatedFrom: toOwnerObject(owner, servedApis) }
}

function toOwnerObject(owner: Readonly<Record<string, unknown>>, servedApis: ServedResources): FindingObject {
  const { group, version } = parseApiVersion(stringOf(owner.apiVersion))
  const kind = stringOf(owner.kind)
  const info = servedApis.resources.find(item => item.group === group && item.kind === kind)
  return {
    kind,
    ref: {
      resource: { group, version, resource: info?.resource ?? guessResourceName(kind) },
      namespace: '',
      name: stringOf(owner.name),
    },
  }
}

function listPolicySources(
  { sources = [] }: ProductSignature,
  servedApis: ServedResources,
  listObjects: EngineInput['listObjects'],
): readonly EngineSource[] {
  const kinds = new Map<string, ResourceInfo>()
  for (const { group, kind } of sources) {
    for (const info of servedApis.resources) {
      if (info.group !== group || (kind !== '*' && info.kind !== kind)) continue
      const key = `${info.group}/${info.kind}`
      if (!kinds.has(key) || info.preferred) kinds.set(key, info)
    }
  }
  return [...kinds.values()].slice(0, maxKindsPerEngine).map(info => toPolicySource(info, listObjects(info)))
}

function toPolicySource(info: ResourceInfo, result: ObjectListState): EngineSource {
  const { group, version, resource, kind } = info
  const objects = itemsOf(result)
    .map(object => {
      const { namespace, name } = identityOf(object)
      return { kind, ref: { resource: { group, version, resource }, namespace, name } }
    })
    .sort((a, b) => (`${a.ref.namespace}/${a.ref.name}` < `${b.ref.namespace}/${b.ref.name}` ? -1 : 1))
  const isComplete = result.state === 'known' && getListError(result) === null
  return {
    group,
    kind,
    objects: objects.slice(0, maxObjectsPerKind),
    count: isComplete ? objects.length : null,
  }
}
