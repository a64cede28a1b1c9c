import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { waitUntilReady } from '#main/cli/ready.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { healthLabel, healthOf, referencesOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createEngine } from './engine.ts'

const caseFile = (name: string): string =>
  join(import.meta.dirname, `../../test/cases/engines/health/${name}.yaml`)
const readCase = (name: string) =>
  parseAllDocuments(readFileSync(caseFile(name), 'utf8')).map(document => document.toJS())
const describeHealth = (object: KubeObject): string =>
  `${healthOf(object).state}: ${healthLabel(healthOf(object))}`

it('reports a Pod as completed only in phase Succeeded', () => {
  const pods = readCase('pods')
  const succeeded = { ...pods[2], status: { ...pods[2].status, phase: 'Succeeded' } }
  expect([...pods, succeeded].map(describeHealth)).toEqual([
    'degraded: Error',
    'degraded: Failed',
    'progressing: 0/1, Exited',
    'healthy: Completed',
  ])
})

it('reports the same Pod health in table rows as healthOf does', async () => {
  const home = mkdtempSync(join(tmpdir(), 'health-'))
  const engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home } })
  onTestFinished(() => engine.close().then(() => rmSync(home, { recursive: true })))
  const context = await engine.snapshots.add([caseFile('pods')], { persist: false })
  await waitUntilReady(await engine.contexts.open(context))
  const view = {
    sources: [{ context, resource: { group: '', version: 'v1', resource: 'pods' }, namespaces: [] }],
    labelSelector: '',
    fieldSelector: '',
    filter: '',
    sort: { column: 'Name', descending: false },
    window: { start: 0, count: 10 },
  }
  // A frame has only the rows that changed since the previous one.
  const rows: Row[] = []
  await waitForSettled(
    notify => engine.handlers['tables.view'](view, notify),
    frame => {
      rows.unshift(...frame.rows)
      return frame.keys.length === 3
    },
    new AbortController().signal,
  )
  for (const pod of readCase('pods'))
    expect(rows.find(({ name }) => name === pod.metadata.name)?.health).toEqual(healthOf(pod))
})

it('keeps a DaemonSet progressing until its Pods are available', () => {
  expect(readCase('daemonset').map(describeHealth)).toEqual(['progressing: 1/1, 1 unavailable'])
})

it.each([
  [2, 0, 'suspended: 2/2, Pods update when deleted'],
  [2, 2, 'healthy: 2/2'],
  [1, 1, 'progressing: 1/2, 1 updated'],
  [0, 0, 'degraded: 0/2'],
])('reports an OnDelete workload with %i ready and %i updated Pods as %s', (ready, updated, expected) => {
  const spec = { replicas: 2, updateStrategy: { type: 'OnDelete' } }
  const statuses = {
    StatefulSet: {
      readyReplicas: ready,
      updatedReplicas: updated,
      currentRevision: 'a',
      updateRevision: 'b',
    },
    DaemonSet: { desiredNumberScheduled: 2, numberReady: ready, updatedNumberScheduled: updated },
  }
  for (const [kind, status] of Object.entries(statuses))
    expect(describeHealth({ apiVersion: 'apps/v1', kind, metadata: { name: 'store' }, spec, status })).toBe(
      expected,
    )
})

it('treats unmounted volumes as optional, except for PVCs', () => {
  const [deployment] = readCase('unused-volume')
  const { spec } = deployment.spec.template
  const requiredNames = () =>
    referencesOf(deployment).flatMap(({ name, isOptional }) => (isOptional ? [] : name))
  spec.volumes.push(
    { name: 'tls', secret: { secretName: 'tls' } },
    { name: 'all', projected: { sources: [{ secret: { name: 'token' } }] } },
    { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
  )
  expect(requiredNames()).toEqual(['data'])
  spec.initContainers = [{ volumeMounts: [{ name: 'extra' }, { name: 'tls' }, { name: 'all' }] }]
  expect(requiredNames()).toEqual(['extra', 'tls', 'token', 'data'])
})
