import { expect, test } from 'vitest'
import { manifest } from '#test/live/rollout/manifests.ts'
import { withLocalFields } from './portable.ts'

test.each([
  ['example.com/deletionProtection', 'true'],
  ['do_not_delete', 'true'],
  ['keepOnUninstall', 'true'],
  ['metadata.gatekeeper.sh/title', undefined],
])('an overwrite leaves the annotation %s as %s', (key, expected) => {
  const live = manifest('v1', 'ConfigMap', 'shop/limits', {}, { annotations: { [key]: 'true' } })
  const { metadata } = withLocalFields(manifest('v1', 'ConfigMap', 'shop/limits'), live)
  expect(metadata.annotations?.[key]).toBe(expected)
})
