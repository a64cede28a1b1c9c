import { afterEach, expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { AdmissionWorker } from '../trace/admissionWorker.ts'
import { WorkerExpressions } from './workerExpressions.ts'

const minorVersion = 36
const worker = new AdmissionWorker()
const instances: WorkerExpressions[] = []
afterEach(() => {
  for (const instance of instances.splice(0)) instance.close()
  worker.close()
})

type Webhook = Parameters<WorkerExpressions['compileWebhook']>[0]
type SyntheticRequest = Parameters<WorkerExpressions['matchesRequest']>[1]

const webhook = (...expressions: readonly string[]): Webhook =>
  ({ matchConditions: expressions.map(expression => ({ name: 'c', expression })) }) as unknown as Webhook

/** `idle` resolves when no jobs are pending. */
function setUp(): { readonly expressions: WorkerExpressions; readonly idle: Promise<void> } {
  const idle = Promise.withResolvers<void>()
  const expressions = new WorkerExpressions(worker, () => {
    if (expressions.pendingCount === 0) idle.resolve()
  })
  instances.push(expressions)
  return { expressions, idle: idle.promise }
}

const request: SyntheticRequest = {
  operation: 'CREATE',
  resource: { group: '', version: 'v1', resource: 'pods' },
  kind: { group: '', version: 'v1', kind: 'Pod' },
  namespace: 'a',
  name: 'x',
  user: { username: 'u', groups: [] },
}

it('returns empty results while jobs are pending, and deduplicates jobs', async () => {
  const { expressions, idle } = setUp()
  const hook = webhook('true', 'object.metadata.name == "x"', 'nonsense +')
  for (const _ of [1, 2, 3]) {
    expect(expressions.compileWebhook(hook, minorVersion).expressions).toEqual([])
    expect(expressions.matchesRequest(webhook('object.metadata.name == "x"'), request, minorVersion)).toBe(
      false,
    )
  }
  expect(expressions.pendingCount).toBe(2)
  await idle
  expect(expressions.matchesRequest(webhook('object.metadata.name == "x"'), request, minorVersion)).toBe(true)
  const [constant, comparison, invalid] = expressions.compileWebhook(hook, minorVersion).expressions
  expect(constant).toMatchObject({ field: 'matchConditions[0].expression', constant: true })
  expect(comparison?.compiled).toMatchObject({ issues: [], expr: { kind: 'call' } })
  expect([invalid?.compiled.issues.length, invalid?.compiled.message]).toEqual([1, expect.any(String)])
}, 120_000)

it('does not block the main thread on expensive expressions, and compiles or skips each one', async () => {
  const { expressions, idle } = setUp()
  const nested = `${'[1,2,3,4,5,6,7,8,9,10].all(a,'.repeat(10)}true${')'.repeat(10)}`
  const expensiveWebhook = webhook(
    '"a".matches("(a+)+$")',
    nested,
    `${'('.repeat(20_000)}1${')'.repeat(20_000)}`,
  )
  const start = performance.now()
  expressions.compileWebhook(expensiveWebhook, minorVersion)
  reportBudget('findings.expressions', performance.now() - start, 'ms', 200)
  await idle
  const { skippedFields, expressions: compiledExpressions } = expressions.compileWebhook(
    expensiveWebhook,
    minorVersion,
  )
  expect(skippedFields.length + compiledExpressions.length).toBe(3)
}, 120_000)
