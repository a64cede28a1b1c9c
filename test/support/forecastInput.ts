/** Runs forecasts on plain objects, with the real admission code but without a server or a worker. */

import type { ForecastInput } from '#main/cluster/forecast/rules/context.ts'
import { runAdmitJob } from '#main/features/admission/forecast/admitJob.ts'
import { FailureFinder } from '#main/features/admission/forecast/failureFinder.ts'
import { createBundleDecoder } from '#main/features/admission/index.ts'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { forbiddenList } from './admission/cluster.ts'
import { createClusterState } from './admission/traceCluster.ts'
import { createModel } from './clusterModel.ts'
import { container, object } from './platform/objects.ts'
import { runningStatus } from './randomApplications.ts'

const minor = 36

export function createForecastInput(
  objects: readonly KubeObject[],
  changes: readonly ObjectChange[] = [],
  forbidden: readonly string[] = [],
): ForecastInput {
  const model = createModel(objects, {
    hidden: Object.fromEntries(forbidden.map(kind => [kind, 'unreadable'])),
  })
  const lists = Object.fromEntries(forbidden.map(kind => [kind, forbiddenList]))
  const cluster = {
    ...createClusterState({ objects, served: model.sources.servedApis.resources, lists }),
    webhookResponse: () => ({ type: 'responded', allowed: true }) as const,
  }
  const { now } = model.sources
  const overlay = new Overlay(changes)
  const options = { policyCache: new PolicyCache() }
  const notCompiled = () => ({ expressions: [], skippedFields: [] })
  const finder = new FailureFinder({
    overlay,
    minor,
    expressions: {
      compilePolicy: notCompiled,
      compileWebhook: notCompiled,
      matchesRequest: () => true,
      pendingCount: 0,
      completedCount: 0,
    },
    decodeCaBundle: createBundleDecoder(),
    getFailingWebhooks: () => new Map(),
    getCrdSummaries: () => [],
  })
  return {
    model,
    now,
    minor,
    admission: {
      admit: question =>
        runAdmitJob(
          { type: 'admit', questions: [{ ...question, sample: null }], minor, now, isClusterWide: true },
          cluster,
          overlay,
          options,
        ).answers[0]?.answer,
      findFailures: (current, planned, side) => finder.find(current.sources, planned.sources, side),
    },
  }
}

export const node = (name: string, labels = {}) =>
  object(
    'v1',
    'Node',
    name,
    { spec: {}, status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } } },
    { labels: { 'kubernetes.io/hostname': name, ...labels } },
  )

export const namespaceWithAccount = (name: string) => [
  object('v1', 'Namespace', name, {}, { labels: { 'kubernetes.io/metadata.name': name } }),
  object('v1', 'ServiceAccount', `${name}/default`),
]

/** A healthy workload, followed by one Pod on each of `nodes`. */
export function running(
  kind: string,
  id: string,
  nodes: readonly string[],
  { spec = {}, pod = {}, app = {}, labels = {} } = {},
): [KubeObject, ...KubeObject[]] {
  const name = id.split('/')[1]
  const replicas = nodes.length
  const template = {
    metadata: { labels: { app: name, ...labels } },
    spec: { containers: [{ ...container, ...app }], ...pod },
  }
  const workload = object('apps/v1', kind, id, {
    spec: {
      ...(kind !== 'DaemonSet' && { replicas }),
      selector: { matchLabels: { app: name } },
      template,
      ...spec,
    },
    status: { replicas, readyReplicas: replicas, updatedReplicas: replicas, availableReplicas: replicas },
  })
  const metadata = {
    ...template.metadata,
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name, controller: true }],
  }
  return [
    workload,
    ...nodes.map((nodeName, index) =>
      object(
        'v1',
        'Pod',
        `${id}-${index}`,
        { spec: { ...template.spec, nodeName }, status: runningStatus },
        metadata,
      ),
    ),
  ]
}
