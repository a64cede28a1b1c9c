import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { type KubeObject, parseApiVersion } from '#shared/kube/index.ts'
import { expect, expectAccessible } from '../fixtures.ts'
import { test } from './harness.ts'

const objects = parseAllDocuments(readFileSync(join(import.meta.dirname, 'summaries.yaml'), 'utf8')).map(
  (document): KubeObject => document.toJS(),
)

for (const [kind, section, text] of [
  ['HTTPRoute', 'Conditions', /ResolvedRefs: False.*cart-next not found/],
  ['ResourceClaim', 'Devices', /gpu-0.*gpu-1/],
  ['PolicyReport', 'Results', /fail.*require-labels.*The label team is required/],
] as const)
  test(`the ${kind} summary shows ${section}`, async ({ page, render }) => {
    const object = objects.find(candidate => candidate.kind === kind)!
    const resource = { ...parseApiVersion(object.apiVersion), resource: `${kind.toLowerCase()}s` }
    const ref = { resource, namespace: 'shop', name: object.metadata.name }
    await render('Summary', { context: 'test', ref, object, discovery: null })
    await expect(page.getByRole('region', { name: section, exact: true })).toContainText(text)
    await expectAccessible(page)
  })
