import { expect, test } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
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

test.each([
  ['staging', 'production'],
  [undefined, 'production'],
  ['staging', undefined],
])('an overwrite with the instance label %s leaves it as %s', (source, target) => {
  const key = 'app.kubernetes.io/instance'
  const create = (value?: string): KubeObject =>
    manifest('v1', 'ConfigMap', 'shop/limits', {}, value ? { labels: { [key]: value } } : {})
  expect(withLocalFields(create(source), create(target)).metadata.labels?.[key]).toBe(target)
})
