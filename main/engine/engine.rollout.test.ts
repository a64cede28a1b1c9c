import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { waitUntilReady } from '#main/cli/ready.ts'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { deployment, nativeCase } from '#test/live/rollout/objects.ts'
import { createEngine } from './engine.ts'

const notAdmin = { name: 'not-admin', expression: "!('system:masters' in request.userInfo.groups)" }
const exemptAdministrators = (object: KubeObject): KubeObject =>
  object.kind === 'ValidatingAdmissionPolicy'
    ? { ...object, spec: { ...fieldsOf(object.spec), matchConditions: [notAdmin] } }
    : object

test('saves an exception from a snapshot, and warns that the snapshot may be outdated', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rollout-'))
  const file = join(folder, 'cluster.json')
  const items = [...(nativeCase.objects as KubeObject[]).map(exemptAdministrators), deployment('shop', 'web')]
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  const engine = await createEngine({ host: 'serve', version: '0', env: { HOME: folder } })
  try {
    const api = await engine.contexts.open(await engine.snapshots.add([file], { persist: false }))
    await waitUntilReady(api)
    const object = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web' }
    const change = { type: 'exempt', scope: 'workload', object, reason: 'Ticket 42' } as const
    const request = { context: api.context, policy: nativeCase.policy, change }
    const { signal } = new AbortController()
    expect((await engine.handlers['rollout.check'](request, signal)).warnings).toEqual([
      expect.stringContaining('lifts the whole policy'),
      expect.stringContaining('snapshot'),
    ])
    const { path } = await engine.handlers['rollout.save']({ ...request, folder }, signal)
    const { metadata, spec } = parse(readFileSync(path, 'utf8'))
    expect(Object.values(metadata.annotations)).toEqual(['Ticket 42'])
    expect(spec.matchConditions[1].expression).toContain('owner.name == "web"')
    const { namespaces, gaps } = await engine.handlers['rollout.readiness'](request, signal)
    expect(namespaces.filter(({ isPartial }) => !isPartial)).toEqual([])
    expect(gaps).toContain('The policy depends on the user, and this check runs as an administrator.')
  } finally {
    await engine.close()
    rmSync(folder, { recursive: true })
  }
})
