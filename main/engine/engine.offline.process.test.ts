import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { at, textAt } from '#shared/kube/index.ts'
import { type CaseRequest, readCases } from '#test/admission/case.ts'
import { getRequestObject } from '#test/admission/send.ts'
import { createEngine, type Engine } from './engine.ts'

const home = mkdtempSync(join(tmpdir(), 'offline-'))
const snapshotFile = join(home, 'cluster.json')
const { signal } = new AbortController()
const startEngine = (): Promise<Engine> => createEngine({ host: 'serve', version: '0', env: { HOME: home } })
/** Admission test cases recorded on a real API server. Those with `class: 'R'` depend only on API objects. */
const variants = readCases('core')
  // Case W27 is excluded because it calls an unreachable webhook.
  .filter(item => item.class === 'R' && item.id !== 'W27')
  .flatMap(({ id, variants: caseVariants }) =>
    caseVariants.map(variant => ({ ...variant, title: `${id} ${variant.id}` })),
  )
let engine: Engine
let api: ApiClient

beforeAll(async () => {
  const items = variants.flatMap(({ setup }) => setup)
  writeFileSync(snapshotFile, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  engine = await startEngine()
  const context = await engine.snapshots.add([snapshotFile], { persist: true })
  engine.snapshots.setComplete(context, true)
  api = await engine.contexts.open(context)
  await vi.waitUntil(() => api.discovery.get().readAt > 0, { timeout: 60_000 })
}, 90_000)
afterAll(async () => {
  await engine.close()
  rmSync(home, { recursive: true, force: true })
})

const operations: Partial<Record<CaseRequest['operation'], TraceQuery['operation']>> = {
  create: 'CREATE',
  update: 'UPDATE',
  patch: 'UPDATE',
  apply: 'UPDATE',
  delete: 'DELETE',
}

function toTraceQuery(request: CaseRequest, operation: TraceQuery['operation'], stored: unknown): TraceQuery {
  const { group, version, resource, subresource = '', namespace = '', name = '', as } = request
  const object = getRequestObject(request, stored)
  return {
    ...{ operation, resource: { group, version, resource }, subresource, namespace, name },
    ...(request.operation === 'patch' || request.operation === 'apply' ? { isPatch: true } : {}),
    ...(operation === 'CREATE' || stored === null ? {} : { old: JSON.stringify(stored) }),
    object: object === null ? { type: 'stored' } : { type: 'text', text: JSON.stringify(object) },
    user: as === undefined ? null : { username: as.user, groups: [...(as.groups ?? [])] },
    assumeWebhooks: 'unknown',
  }
}

it.each(variants)(
  'case $title has the same verdicts offline as on the API server',
  async ({ setup, requests }) => {
    const batch = engine.traces.openBatch(api, { signal })
    const storedObjects: unknown[] = [...setup]
    try {
      for (const request of requests) {
        for (const object of request.before ?? []) batch.add(object)
        const operation = operations[request.operation]
        if (operation === undefined) continue
        const kind = api.find(request)?.kind
        const stored = storedObjects.findLast(
          item =>
            at(item, 'kind') === kind &&
            textAt(item, 'metadata', 'name') === request.name &&
            textAt(item, 'metadata', 'namespace') === (request.namespace ?? ''),
        )
        const { trace } = await batch.trace(toTraceQuery(request, operation, stored ?? null))
        const isDenied = request.expect.outcome === 'rejected' || request.expect.outcome === 'dropped'
        const detail = `${request.id}: ${trace.status?.message ?? trace.steps.find(step => step.outcome === 'unknown')?.reason}`
        expect.soft(trace.verdict, detail).toBe(isDenied ? 'denied' : 'allowed')
        if (isDenied || request.dryRun) continue
        batch.commit()
        storedObjects.push(trace.objects.at(-1))
      }
    } finally {
      batch.close()
    }
  },
)

it('persists assumeComplete, and lets a command override it without changing the settings', async () => {
  const secondEngine = await startEngine()
  try {
    expect(secondEngine.snapshots.isComplete(api.context)).toBe(true)
    secondEngine.snapshots.setComplete(api.context, false, { persist: false })
    expect(secondEngine.snapshots.isComplete(api.context)).toBe(false)
    expect(secondEngine.settings.get().snapshots).toMatchObject([{ assumeComplete: true }])
  } finally {
    await secondEngine.close()
  }
})
