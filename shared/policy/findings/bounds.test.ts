import { expect, it } from 'vitest'
import { known } from '#test/support/admission/cluster.ts'
import { reportBudget } from '#test/support/budget.ts'
import { objectsOf, sourcesOf } from '#test/support/findings/builders.ts'
import { findings } from './find.ts'

function manyHooks(count: number) {
  const [object] = objectsOf('mutatingHook: {sideEffects: Some, reinvocationPolicy: IfNeeded}')
  const [webhook] = (object as unknown as { webhooks: object[] }).webhooks
  const webhooks = Array.from({ length: count }, (_, at) => ({ ...webhook, name: `h${at}.x.io` }))
  return known({ ...object, webhooks } as never)
}

it('caps the work and output for 10,000 webhooks and notes the limit', () => {
  const sources = sourcesOf('hook: {}')
  const begun = performance.now()
  const found = findings({
    ...sources,
    configurations: { ...sources.configurations, mutating: manyHooks(10_000) },
  })
  reportBudget('findings.many', performance.now() - begun, 'ms', 15_000)
  expect(found.findings.length).toBe(1000)
  expect(found.omitted).toBeGreaterThan(0)
  expect(found.notes.join()).toContain('Only the first 2,000 webhooks')
  expect(JSON.stringify(found.findings).length).toBeLessThan(8_000_000)
})

it.each([
  ['a megabyte of text', `object.x == "${'a'.repeat(1_000_000)}"`],
  ['a megabyte of brackets', '('.repeat(1_000_000)],
])('skips an expression with %s and adds a note', (_what, expression) => {
  const sources = sourcesOf('binding: {}')
  const [object] = objectsOf('policy: {}')
  const policy = { ...object, spec: { ...(object?.spec as object), validations: [{ expression }] } }
  const begun = performance.now()
  const found = findings({
    ...sources,
    policies: { ...sources.policies, validating: known(policy as never) },
  })
  reportBudget('findings.large', performance.now() - begun, 'ms', 2000)
  expect(found.notes).toEqual(['spec.validations[0].expression of policy p is too long to analyze.'])
})
