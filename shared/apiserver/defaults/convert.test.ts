import { expect, it } from 'vitest'
import type { JsonObject } from '#shared/kube/index.ts'
import { convertBuiltIn } from './convert.ts'

const gvk = (group: string, version: string, kind: string) => ({ group, version, kind })
const convert = (object: object, ...target: Parameters<typeof gvk>) =>
  JSON.parse(JSON.stringify(convertBuiltIn(object as JsonObject, gvk(...target))))

const scaleTargetRef = { kind: 'Deployment', name: 'web', apiVersion: 'apps/v1' }
const hpaV1 = {
  apiVersion: 'autoscaling/v1',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'web' },
  spec: { scaleTargetRef, minReplicas: 1, maxReplicas: 5, targetCPUUtilizationPercentage: 70 },
  status: { currentReplicas: 2, desiredReplicas: 2 },
}
const cpuMetric = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 70 } },
}

it("converts a v1 HPA's CPU target to a v2 metric", () => {
  expect(convert(hpaV1, 'autoscaling', 'v2', 'HorizontalPodAutoscaler')).toEqual({
    kind: 'HorizontalPodAutoscaler',
    apiVersion: 'autoscaling/v2',
    metadata: { name: 'web' },
    spec: { scaleTargetRef, minReplicas: 1, maxReplicas: 5, metrics: [cpuMetric] },
    status: { currentReplicas: 2, desiredReplicas: 2, currentMetrics: null },
  })
})

it('round-trips v2-only HPA fields through v1 annotations', () => {
  const memoryMetric = {
    type: 'Resource',
    resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '1Gi' } },
  }
  const hpaV2 = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web', annotations: { a: 'b' } },
    spec: {
      scaleTargetRef,
      maxReplicas: 5,
      metrics: [memoryMetric, cpuMetric],
      behavior: { scaleDown: { stabilizationWindowSeconds: 5 } },
    },
    status: { desiredReplicas: 2, currentMetrics: null },
  }
  const asV1 = convert(hpaV2, 'autoscaling', 'v1', 'HorizontalPodAutoscaler')
  expect(asV1.spec).toEqual({ scaleTargetRef, maxReplicas: 5, targetCPUUtilizationPercentage: 70 })
  expect(asV1.metadata.annotations).toEqual({
    a: 'b',
    'autoscaling.alpha.kubernetes.io/metrics':
      '[{"type":"Resource","resource":{"name":"memory","targetAverageValue":"1Gi"}}]',
    'autoscaling.alpha.kubernetes.io/behavior':
      '{"ScaleUp":null,"ScaleDown":{"StabilizationWindowSeconds":5,"SelectPolicy":null,"Policies":null,"Tolerance":null}}',
  })
  expect(convert(asV1, 'autoscaling', 'v2', 'HorizontalPodAutoscaler')).toEqual(hpaV2)
})

it('converts Events between API groups by renaming fields', () => {
  const event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: 'web.1', namespace: 'shop' },
    involvedObject: { kind: 'Pod', name: 'web' },
    reason: 'Started',
    message: 'Started container web',
    source: { component: 'kubelet' },
    firstTimestamp: '2026-01-02T03:04:05Z',
    lastTimestamp: '2026-01-02T03:04:05Z',
    count: 2,
    type: 'Normal',
    eventTime: null,
    reportingComponent: 'kubelet',
    reportingInstance: '',
  }
  const result = convert(event, 'events.k8s.io', 'v1', 'Event')
  expect(result).toMatchObject({
    apiVersion: 'events.k8s.io/v1',
    regarding: { kind: 'Pod', name: 'web' },
    note: 'Started container web',
    reportingController: 'kubelet',
    deprecatedCount: 2,
    deprecatedSource: { component: 'kubelet' },
  })
  expect(result).not.toHaveProperty('involvedObject')
  expect(convert(result, '', 'v1', 'Event')).toEqual(event)
})

it('changes only apiVersion if the fields are identical', () => {
  const policy = {
    apiVersion: 'admissionregistration.k8s.io/v1beta1',
    kind: 'MutatingAdmissionPolicy',
    metadata: { name: 'a' },
    spec: { failurePolicy: 'Ignore' },
  }
  const apiVersion = 'admissionregistration.k8s.io/v1'
  expect(convert(policy, 'admissionregistration.k8s.io', 'v1', 'MutatingAdmissionPolicy')).toMatchObject({
    ...policy,
    apiVersion,
  })
})

it.each([
  [{ apiVersion: 'v1', kind: 'Pod' }, gvk('apps', 'v1', 'Deployment')],
  [{ apiVersion: 'example.com/v1', kind: 'Widget' }, gvk('example.com', 'v2', 'Widget')],
  [
    { apiVersion: 'resource.k8s.io/v1beta1', kind: 'ResourceClaim' },
    gvk('resource.k8s.io', 'v1', 'ResourceClaim'),
  ],
  [
    { apiVersion: 'autoscaling/v1', kind: 'HorizontalPodAutoscaler', spec: 1 },
    gvk('autoscaling', 'v2', 'HorizontalPodAutoscaler'),
  ],
  [{}, gvk('', 'v1', 'Pod')],
])('returns null for an unsupported conversion: %j', (object, target) => {
  expect(convertBuiltIn(object as JsonObject, target)).toBeNull()
})
