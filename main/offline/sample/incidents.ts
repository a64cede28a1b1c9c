import { type KubeObject, textAt } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { makeEvent } from './events.ts'
import { hourMs, minuteMs } from './objects.ts'

function getKubeletEventFields(pod: KubeObject, container: string) {
  const host = textAt(pod, 'spec', 'nodeName')
  return { involvedObject: pod, component: 'kubelet', host, fieldPath: `spec.containers{${container}}` }
}

/** Adds the Events of the last hour. */
export function addIncidents(builder: SampleBuilder): void {
  const { now } = builder
  for (const pod of builder.findPods('payments', { 'app.kubernetes.io/name': 'fraud-check' })) {
    builder.add(
      makeBackOffEvent(pod, now - 1 * hourMs, now - 3 * minuteMs, 41),
      makeStartedEvent(pod, now - 1 * hourMs, now - 3 * minuteMs, 17),
    )
  }
  for (const pod of builder.findPods('platform', { 'app.kubernetes.io/name': 'image-verifier' })) {
    const message = 'Error: ImagePullBackOff'
    const event = { ...getKubeletEventFields(pod, 'image-verifier'), reason: 'Failed', message, count: 218 }
    builder.add(
      makeEvent({ ...event, type: 'Warning', firstSeen: now - 55 * minuteMs, lastSeen: now - 4 * minuteMs }),
    )
  }
  const findObject = (kind: string, name: string): KubeObject | undefined =>
    builder.objects.find(object => object.kind === kind && object.metadata.name === name)
  const autoscaler = findObject('HorizontalPodAutoscaler', 'web')
  if (autoscaler !== undefined)
    builder.add(
      makeEvent({
        involvedObject: autoscaler,
        reason: 'SuccessfulRescale',
        message: 'New size: 3; reason: All metrics below target',
        component: 'horizontal-pod-autoscaler',
        firstSeen: now - 31 * minuteMs,
      }),
    )
  const gatewayReplicaSet = builder.objects.find(
    ({ kind, metadata, spec }) =>
      kind === 'ReplicaSet' &&
      metadata.name.startsWith('gateway-') &&
      (spec as { readonly replicas: number }).replicas > 0,
  )
  if (gatewayReplicaSet !== undefined)
    builder.add(
      makeEvent({
        involvedObject: gatewayReplicaSet,
        type: 'Warning',
        reason: 'FailedCreate',
        message: `Error creating: Internal error occurred: failed calling webhook "signatures.images.lanternfish.example": failed to call webhook: Post "https://image-verifier.platform.svc:443/verify?timeout=15s": no endpoints available for service "image-verifier"`,
        component: 'replicaset-controller',
        firstSeen: now - 48 * minuteMs,
        lastSeen: now - 17 * minuteMs,
        count: 9,
      }),
    )
}

export function makeBackOffEvent(
  pod: KubeObject,
  firstSeen: number,
  lastSeen: number,
  count: number,
): KubeObject {
  const { name, namespace = '', uid = '' } = pod.metadata
  const message = `Back-off restarting failed container fraud-check in pod ${name}_${namespace}(${uid})`
  const kubeletFields = getKubeletEventFields(pod, 'fraud-check')
  return makeEvent({
    ...kubeletFields,
    type: 'Warning',
    reason: 'BackOff',
    message,
    firstSeen,
    lastSeen,
    count,
  })
}

export function makeStartedEvent(
  pod: KubeObject,
  firstSeen: number,
  lastSeen: number,
  count: number,
): KubeObject {
  const kubeletFields = getKubeletEventFields(pod, 'fraud-check')
  const message = 'Container started'
  return makeEvent({ ...kubeletFields, reason: 'Started', message, firstSeen, lastSeen, count })
}
