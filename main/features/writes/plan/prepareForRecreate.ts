import { valueAt, withoutServerFields, withoutValue } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

const deletionPaths = ['deletionTimestamp', 'deletionGracePeriodSeconds'].map(name => ['metadata', name])
/** Generated from a Job's UID. The API server rejects them in a new Job. */
const generatedJobPaths = [
  ['spec', 'selector'],
  ...['controller-uid', 'batch.kubernetes.io/controller-uid'].flatMap(label => [
    ['metadata', 'labels', label],
    ['spec', 'template', 'metadata', 'labels', label],
  ]),
]

/** Strips the fields that would prevent recreating a stored object. */
export function prepareForRecreate(object: KubeObject): KubeObject {
  const isJob = object.apiVersion === 'batch/v1' && object.kind === 'Job'
  const hasGeneratedSelector = isJob && valueAt(object, ['spec', 'manualSelector']) !== true
  const stalePaths = [...deletionPaths, ...(hasGeneratedSelector ? generatedJobPaths : [])]
  return stalePaths.reduce<unknown>(withoutValue, withoutServerFields(object)) as KubeObject
}
