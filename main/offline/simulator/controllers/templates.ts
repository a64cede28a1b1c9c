import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { sameJson } from '#shared/apiserver/go/index.ts'
import { at, fieldsOf, type JsonObject, type KubeObject } from '#shared/kube/index.ts'

const generated = new Set(['pod-template-hash'])

/** Applies defaults to a Pod template and removes the `pod-template-hash` label, for comparison. */
export function plainTemplate(template: unknown): JsonObject {
  const { $patch: _patch, ...rest } = fieldsOf(template)
  const labels = Object.entries(fieldsOf(at(rest, 'metadata', 'labels'))).filter(
    ([key]) => !generated.has(key),
  )
  const { creationTimestamp: _time, annotations, ...metadata } = fieldsOf(rest.metadata)
  const noted = Object.keys(fieldsOf(annotations)).length === 0 ? {} : { annotations }
  const bare = { ...rest, metadata: { ...metadata, ...noted, labels: Object.fromEntries(labels) } }
  const set = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: {}, spec: { template: bare } }
  const kind = { group: 'apps', version: 'v1', kind: 'ReplicaSet' }
  const { object } = withDefaults(kind, JSON.parse(JSON.stringify(set)) as JsonObject)
  return fieldsOf(at(object, 'spec', 'template')) as JsonObject
}

export function hasTemplate(object: KubeObject, template: JsonObject): boolean {
  return sameJson(plainTemplate(at(object, 'spec', 'template')), template)
}
