/** Builds small snapshots, and reads their maps and problems. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, vi } from 'vitest'
import { createEngine } from '#main/engine/engine.ts'
import { healthLabel } from '#shared/kinds/index.ts'

let home: string
export let engine: Awaited<ReturnType<typeof createEngine>>
let fileCount = 0

/** Registers hooks that create and close an engine for the calling test file. */
export function setUpEngine(): void {
  beforeAll(async () => {
    home = await mkdtemp(join(tmpdir(), 'engine-map-'))
    engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home } })
  })
  afterAll(async () => {
    await engine.close()
    await rm(home, { recursive: true, force: true })
  })
}

const admissionApiVersion = 'admissionregistration.k8s.io/v1'
export const apiVersions: Record<string, string> = {
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  Job: 'batch/v1',
  CronJob: 'batch/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
  Ingress: 'networking.k8s.io/v1',
  HTTPRoute: 'gateway.networking.k8s.io/v1',
  StorageClass: 'storage.k8s.io/v1',
  EndpointSlice: 'discovery.k8s.io/v1',
  Shop: 'example.com/v1',
  Application: 'argoproj.io/v1alpha1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  ValidatingWebhookConfiguration: admissionApiVersion,
  ValidatingAdmissionPolicy: admissionApiVersion,
  ValidatingAdmissionPolicyBinding: admissionApiVersion,
}
export const clusterScoped = /^(PersistentVolume|StorageClass|Node|Validating.*)$/
export const hoursAgo = (hours: number) => new Date(Date.UTC(2026, 0, 2) - hours * 3_600_000).toISOString()

type Fields = { owner?: string; metadata?: object; [field: string]: unknown }

export function object(id: string, { owner, labels, annotations, metadata, ...fields }: Fields = {}) {
  const [kind = '', name] = id.split('/')
  const [ownerKind = '', ownerName] = owner?.split('/') ?? []
  const reference = {
    apiVersion: apiVersions[ownerKind] ?? 'v1',
    kind: ownerKind,
    name: ownerName,
    uid: owner,
    controller: true,
  }
  return {
    apiVersion: apiVersions[kind] ?? 'v1',
    kind,
    metadata: {
      name,
      uid: id,
      labels,
      annotations,
      creationTimestamp: hoursAgo(5),
      namespace: clusterScoped.test(kind) ? undefined : 'shop',
      ownerReferences: owner && [reference],
      ...metadata,
    },
    ...fields,
  }
}

export const running = {
  phase: 'Running',
  containerStatuses: [{ name: 'app', ready: true, state: { running: {} } }],
}
export const crashing = {
  phase: 'Running',
  containerStatuses: [{ name: 'app', state: { waiting: { reason: 'CrashLoopBackOff' } } }],
}
export const podSpec = (fields = {}) => ({ containers: [{ name: 'app' }], ...fields })

/** A Deployment with one ReplicaSet and a Pod for each status. */
export function deployment(
  name: string,
  statuses: readonly object[],
  { spec = podSpec(), ...extra }: Fields = {},
) {
  const labels = { app: name }
  const replicas = statuses.length
  const fields = {
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    status: {
      replicas,
      updatedReplicas: replicas,
      readyReplicas: statuses.filter(item => item === running).length,
    },
  }
  return [
    object(`Deployment/${name}`, { ...fields, ...extra }),
    object(`ReplicaSet/${name}-1`, { owner: `Deployment/${name}`, labels, ...fields }),
    ...statuses.map((status, index) =>
      object(`Pod/${name}-1-${index}`, { owner: `ReplicaSet/${name}-1`, labels, spec, status }),
    ),
  ]
}

/** Opens the objects as a snapshot, adding one object of each of `completeKinds` to mark it as exported. */
export async function openSnapshot(
  items: readonly object[],
  completeKinds: readonly string[] = [],
): Promise<string> {
  const placeholders = completeKinds.map(kind =>
    object(`${kind}/other`, { metadata: clusterScoped.test(kind) ? {} : { namespace: 'shop' } }),
  )
  // The newest timestamp in a snapshot determines its current time.
  const clockEvent = object('Event/now', {
    lastTimestamp: hoursAgo(0),
    metadata: { creationTimestamp: hoursAgo(0) },
  })
  const file = join(home, `${fileCount++}.json`)
  await writeFile(
    file,
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...items, ...placeholders, clockEvent] }),
  )
  const { context } = await engine.handlers['snapshots.add']({ paths: [file] }, new AbortController().signal)
  const api = await engine.contexts.open(context)
  await vi.waitFor(() => expect(api.discovery.get().readAt).toBeGreaterThan(0), { timeout: 30_000 })
  return context
}

async function waitForComplete<Value extends { complete: boolean }>(state: {
  nextValue(): Value | undefined
  close(): void
}) {
  const value = await vi.waitUntil(() => [state.nextValue()].find(item => item?.complete), {
    timeout: 30_000,
    interval: 10,
  })
  state.close()
  return value
}

const defaultMapOptions = {
  groupBy: 'application' as const,
  expanded: [],
  collapsed: [],
  find: '',
  problemsOnly: false,
  group: '',
}
const ignore = () => undefined

export function namespaceMap(context: string, options = {}) {
  const scope = { type: 'namespace', namespace: 'shop' } as const
  return waitForComplete(
    engine.handlers['graph.map']({ context, scope, options: { ...defaultMapOptions, ...options } }, ignore),
  )
}

export function objectMap(context: string, id: string) {
  const [kind = '', name = ''] = id.split('/')
  const info =
    engine.contexts
      .get(context)
      .discovery.get()
      .resources.find(item => item.kind === kind) ?? expect.unreachable()
  const ref = { resource: info, namespace: info.namespaced ? 'shop' : '', name }
  return waitForComplete(
    engine.handlers['graph.map'](
      { context, scope: { type: 'object', ref }, options: defaultMapOptions },
      ignore,
    ),
  )
}

export const getProblems = async (context: string) =>
  (await waitForComplete(engine.handlers['graph.problems']({ context, isBackground: false }, ignore)))
    .problems

type MapResult = Awaited<ReturnType<typeof namespaceMap>>

export function formatEdges({ groups }: MapResult): readonly string[] {
  return groups.flatMap(({ nodes, edges }) => {
    const formatNode = (id: string) => {
      const { type, kind, title, health } = nodes.find(node => node.id === id) ?? expect.unreachable()
      return type === 'stack'
        ? title
        : `${kind}/${title}${type === 'object' ? '' : ` (${healthLabel(health)})`}`
    }
    return edges.map(({ from, to, label }) => `${formatNode(from)} ${label} ${formatNode(to)}`).sort()
  })
}

export const findNode = ({ groups }: MapResult, kind: string, title: string) =>
  groups.flatMap(({ nodes }) => nodes).find(item => item.kind === kind && item.title === title)
export const podSpecWithEnvFrom = (...names: string[]) =>
  podSpec({ containers: [{ name: 'app', envFrom: names.map(name => ({ configMapRef: { name } })) }] })
