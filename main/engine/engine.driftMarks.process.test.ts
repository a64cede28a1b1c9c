import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { DriftMatrix } from '#shared/drift/types.ts'
import { createEngine, type Engine } from './engine.ts'

const { signal } = new AbortController()
const home = mkdtempSync(join(tmpdir(), 'drift-marks-'))
const generate = (password: string): string =>
  readFileSync(join(import.meta.dirname, '../../test/cases/robustness/generate-a.yaml'), 'utf8').replace(
    /password: .*/,
    `password: ${password}`,
  )
const policy = `
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata: {name: limits}
spec:
  rules:
  - name: check
    match: {any: [{resources: {kinds: [Pod]}}]}
    context: [{name: limits, configMap: {namespace: default, name: limits}}]
    validate: {deny: {conditions: {any: [{key: '{{limits.metadata.labels.tier}}', operator: Equals, value: a}]}}}
`
const withParameter = (max: number, tier = 'a'): string => `${policy}---
apiVersion: v1
kind: ConfigMap
metadata: {namespace: default, name: limits, labels: {tier: ${tier}}}
data: {max: '${max}'}
`
const config = (namespace: string): string => `
apiVersion: config.gatekeeper.sh/v1alpha1
kind: Config
metadata: {namespace: gatekeeper-system, name: config}
spec: {match: [{processes: ['*'], excludedNamespaces: [${namespace}]}]}
`
const empty = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: default}'

/** A mark of release c07f901f, the two clusters that it was stored for, and a later state of the second. */
const cases = [
  [
    'different Secret data',
    'da44c84d7a2dc963',
    generate('example-a'),
    generate('example-b'),
    generate('example-c'),
  ],
  ['extra Secret data', 'd164c1f5f49cba93', empty, generate('example-b'), generate('example-c')],
  ['a different ConfigMap', '57084e80086a9daa', withParameter(1), withParameter(2), withParameter(2, 'b')],
  ['an extra ConfigMap', '8ee93e84f58b759c', policy, withParameter(2), withParameter(3)],
  ['a Gatekeeper Config', '20b13425fcbac8b3', config('a'), config('b'), config('c')],
] as const

let engine: Engine
beforeAll(async () => {
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home } })
})
afterAll(async () => {
  await engine.close()
  rmSync(home, { recursive: true })
})

async function openSnapshot(text: string): Promise<string> {
  const path = join(mkdtempSync(join(home, 'snapshot-')), 'objects.yaml')
  writeFileSync(path, text)
  const { context } = await engine.handlers['snapshots.add']({ paths: [path] }, signal)
  await engine.handlers['snapshots.assumeComplete']({ context, assumeComplete: true }, signal)
  await engine.contexts.open(context)
  return context
}

function readMatrix(contexts: string[]): Promise<DriftMatrix> {
  return waitForSettled(
    notify => engine.handlers['drift.matrix']({ contexts, includeSame: false }, notify),
    ({ isLoading }) => !isLoading,
    signal,
  )
}

it.each(cases)('applies a stored mark for %s until the value changes', async (_name, mark, ...texts) => {
  const contexts: string[] = []
  for (const text of texts) contexts.push(await openSnapshot(text))
  const expectedDrift = Object.fromEntries(contexts.map(context => [context, [mark]]))
  await engine.handlers['settings.change']({ expectedDrift }, signal)
  const matrix = await readMatrix(contexts)
  const row = matrix.items.find(({ category }) => category === 'policy')
  expect(row?.cells).toMatchObject([{ isExpected: true, fingerprint: mark }, { isExpected: false }])
  expect(JSON.stringify(matrix)).not.toContain('example-')
})
