import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import {
  binding,
  createClusterState,
  createRequest,
  namespaceNamed,
  policy,
  rule,
  webhooks,
} from '../../support/admission/traceCluster.ts'
import { expect } from '../fixtures.ts'
import { expandGroups } from '../trace.ts'
import { test } from './harness.ts'

/** Every tenth webhook and policy matches the request. */
const rulesAt = (index: number) => [rule({ resources: [index % 10 === 0 ? 'configmaps' : 'pods'] })]
const webhookSpecs = Array.from({ length: 100 }, (_, index) => ({ rules: rulesAt(index) }))
const objects = [
  namespaceNamed('shop'),
  webhooks('Mutating', 'mutating', ...webhookSpecs),
  webhooks('Validating', 'validating', ...webhookSpecs),
  ...Array.from({ length: 50 }, (_, index) => [
    policy(`policy-${index}`, {
      matchConstraints: { resourceRules: rulesAt(index) },
      validations: [{ expression: 'true' }],
    }),
    binding(`policy-${index}`),
  ]).flat(),
]

test('collapses unmatched steps among 200 webhooks and 50 policies, and supports keyboard navigation', async ({
  page,
  render,
}) => {
  const { steps } = traceRequest(createRequest(), {
    ...createClusterState({ objects }),
    webhookResponse: () => ({ type: 'responded', allowed: true }),
  })
  await render('Steps', { steps })
  const list = page.getByRole('region', { name: 'Steps' })
  await expect(list.getByRole('button', { name: /^\d{3} did not match/ })).toBeVisible()
  const rows = list.getByRole('listitem')
  expect(await rows.count()).toBeLessThan(20)
  await expandGroups(page)
  expect(await rows.count()).toBeGreaterThan(250)
  await list.press('Home')
  for (let step = 0; step < 50; step++) await page.keyboard.press('j')
  await expect(list.locator('[data-row]').nth(50)).toBeFocused()
  await expect(list.locator(':focus')).toBeInViewport()
})
