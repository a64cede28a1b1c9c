import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { at, fieldsOf, isEqual, type JsonObject, type KubeObject } from '#shared/kube/index.ts'

/** Applies defaults to a Pod template and removes the `pod-template-hash` label, for comparison. */
export function normalizePodTemplate(template: unknown): JsonObject {
  const { $patch: _patch, ...rest } = fieldsOf(template)
  const { 'pod-template-hash': _hash, ...labels } = fieldsOf(at(rest, 'metadata', 'labels'))
  const { creationTimestamp: _time, annotations, ...metadata } = fieldsOf(rest.metadata)
  const annotationFields = Object.keys(fieldsOf(annotations)).length === 0 ? {} : { annotations }
  const stripped = { ...rest, metadata: { ...metadata, ...annotationFields, labels } }
  const wrapper = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: {}, spec: { template: stripped } }
  const kind = { group: 'apps', version: 'v1', kind: 'ReplicaSet' }
  const { object } = withDefaults(kind, JSON.parse(JSON.stringify(wrapper)) as JsonObject)
  return fieldsOf(at(object, 'spec', 'template')) as JsonObject
}

export function hasTemplate(object: KubeObject, template: JsonObject): boolean {
  return isEqual(normalizePodTemplate(at(object, 'spec', 'template')), template)
}
