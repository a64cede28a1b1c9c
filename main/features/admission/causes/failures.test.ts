import { expect, test } from 'vitest'
import { findDenials } from '#shared/admission/trace/denials.ts'
import type { HelmRevision } from '#shared/ipc/index.ts'
import { maskQuotedSecrets } from '#shared/secrets/index.ts'
import { quoteInError } from '#test/support/secretLeaks/planted.ts'
import { findFailureCause } from './failures.ts'

test.each([
  ['a rejected patch', quoteInError('helm')],
  ['JSON data', 'could not create Secret planted: {"data":{"password":"czNjcmV0"}}: bad value'],
])('finds the release whose masked description quotes %s', (_, error) => {
  const revisions = ['planted', 'other'].map(name => {
    const description = maskQuotedSecrets(`Upgrade "${name}" failed: ${error.replace('planted', name)}`)
    return { namespace: 'shop', name, status: 'failed', description, isLoaded: true } as HelmRevision
  })
  const reader = { read: () => ({ lists: [], revisions }) }
  const targets = findDenials(`Error: UPGRADE FAILED: ${error}`).flatMap(
    denial => findFailureCause(denial, {} as never, reader)?.targets ?? [],
  )
  expect(targets.map(({ title }) => title)).toEqual(['Helm release shop/planted'])
})
