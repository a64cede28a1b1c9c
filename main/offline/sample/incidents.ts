import { type KubeObject, textAt } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { type EventOptions, makeEvent } from './events.ts'
import { hourMs, minuteMs } from './objects.ts'

export type EventSeries = Required<Pick<EventOptions, 'firstSeen' | 'lastSeen' | 'count'>>

function getKubeletEventFields(pod: KubeObject, container: string) {
  const host = textAt(pod, 'spec', 'nodeName')
  return { involvedObject: pod, component: 'kubelet', host, fieldPath: `spec.containers{${container}}` }
}

/** Adds the Events of the last hour. */
export function addIncidents(builder: SampleBuilder): void {
  const { now } = builder
  for (const pod of builder.findPods('payments', { 'app.kubernetes.io/name': 'fraud-check' })) {
    const period = { firstSeen: now - 1 * hourMs, lastSeen: now - 3 * minuteMs }
    builder.add(makeBackOffEvent(pod, { ...period, count: 41 }))
    builder.add(makeStartedEvent(pod, { ...period, count: 17 }))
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

export function makeBackOffEvent(pod: KubeObject, series: EventSeries): KubeObject {
  const { name, namespace = '', uid = '' } = pod.metadata
  const message = `Back-off restarting failed container fraud-check in pod ${name}_${namespace}(${uid})`
  const kubeletFields = getKubeletEventFields(pod, 'fraud-check')
  return makeEvent({ ...kubeletFields, ...series, type: 'Warning', reason: 'BackOff', message })
}

export function makeStartedEvent(pod: KubeObject, series: EventSeries): KubeObject {
  const kubeletFields = getKubeletEventFields(pod, 'fraud-check')
  return makeEvent({ ...kubeletFields, ...series, reason: 'Started', message: 'Container started' })
}
