/** Predicts the Jobs and PVCs that must be created before a workload's next Pod can run. */
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import {
  at,
  type Fields,
  fieldsOf,
  type KubeObject,
  objectOf,
  objectsAt,
  textAt,
} from '#shared/kube/index.ts'
import { createPodOwner, hasOwnNextPod } from './nextPod.ts'

export function predictNextChildren(workload: KubeObject): readonly KubeObject[] {
  const isCronJob = workload.apiVersion === 'batch/v1' && workload.kind === 'CronJob'
  return [...(isCronJob ? createPodOwner(workload) : []), ...predictClaims(workload)]
}

/** Source: kubernetes, pkg/controller/statefulset and pkg/controller/volume/ephemeral. */
function predictClaims(workload: KubeObject): readonly KubeObject[] {
  const { namespace = '', uid = '' } = workload.metadata
  const pod = workload.kind === 'Pod' ? workload : createPodRequest(objectOf(workload), namespace)?.object
  if (!pod || !hasOwnNextPod(workload)) return []
  const podName = textAt(pod, 'metadata', 'name') || `${textAt(pod, 'metadata', 'generateName')}xxxxx`
  const toClaim = (template: unknown, name: string, metadata: Fields): KubeObject => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { ...fieldsOf(at(template, 'metadata')), ...metadata, name, namespace },
    spec: at(template, 'spec'),
  })
  const selectorLabels = fieldsOf(at(workload, 'spec', 'selector', 'matchLabels'))
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Pod', name: podName, uid, controller: true }]
  return [
    ...objectsAt(workload, 'spec', 'volumeClaimTemplates').map(template =>
      toClaim(template, `${textAt(template, 'metadata', 'name')}-${podName}`, {
        labels: { ...fieldsOf(at(template, 'metadata', 'labels')), ...selectorLabels },
      }),
    ),
    ...objectsAt(pod, 'spec', 'volumes').flatMap(volume => {
      const template = at(volume, 'ephemeral', 'volumeClaimTemplate')
      return template ? toClaim(template, `${podName}-${textAt(volume, 'name')}`, { ownerReferences }) : []
    }),
  ]
}
