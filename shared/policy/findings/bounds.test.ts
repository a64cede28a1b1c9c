import { expect, it } from 'vitest'
import { loadedList } from '#test/support/admission/cluster.ts'
import { reportBudget } from '#test/support/budget.ts'
import { createSources, parseObjects } from '#test/support/findings/builders.ts'
import { runChecks } from './runChecks.ts'

// Fixture keys such as `hook` and `policy` name a default object, and the value overrides its fields.
function createWebhooks(count: number) {
  const [object] = parseObjects('mutatingHook: {sideEffects: Some, reinvocationPolicy: IfNeeded}')
  const [webhook] = (object as unknown as { webhooks: object[] }).webhooks
  const webhooks = Array.from({ length: count }, (_, index) => ({ ...webhook, name: `h${index}.x.io` }))
  return loadedList({ ...object, webhooks } as never)
}

it('caps the work and output for 10,000 webhooks and notes the limit', () => {
  const sources = createSources('hook: {}')
  const startTime = performance.now()
  const result = runChecks({
    ...sources,
    configurations: { ...sources.configurations, mutating: createWebhooks(10_000) },
  })
  reportBudget('findings.many', performance.now() - startTime, 'ms', 15_000)
  expect(result.findings.length).toBe(1000)
  expect(result.omitted).toBeGreaterThan(0)
  expect(result.notes.join()).toContain('Only the first 2,000 webhooks')
  expect(JSON.stringify(result.findings).length).toBeLessThan(8_000_000)
})

it.each([
  ['a megabyte of text', `object.x == "${'a'.repeat(1_000_000)}"`],
  ['a megabyte of brackets', '('.repeat(1_000_000)],
])('skips an expression with %s and adds a note', (_name, expression) => {
  const sources = createSources('binding: {}')
  const [object] = parseObjects('policy: {}')
  const policy = { ...object, spec: { ...(object?.spec as object), validations: [{ expression }] } }
  const startTime = performance.now()
  const result = runChecks({
    ...sources,
    policies: { ...sources.policies, validating: loadedList(policy as never) },
  })
  reportBudget('findings.large', performance.now() - startTime, 'ms', 2000)
  expect(result.notes).toEqual(['spec.validations[0].expression of policy p is too long to analyze.'])
})
