import { expect, it } from 'vitest'
import type { Sources } from '#main/cluster/live/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { binding, loadedList, policy, servedApis } from '#test/support/admission/cluster.ts'
import { readPolicyParameters } from './parameters.ts'

function read(kind: string, data: object) {
  const resources = servedApis.resources.flatMap(info =>
    info.kind === 'ConfigMap' ? [info, { ...info, kind: 'Secret', resource: 'secrets' }] : info,
  )
  const objects: readonly KubeObject[] = [
    policy('p', {
      paramKind: { apiVersion: 'v1', kind },
      validations: [{ expression: "params.data.max != params.data['min-size']" }],
    }),
    binding('b', 'p', { paramRef: { name: 'limits', namespace: 'shop' } }),
  ]
  const formats: unknown[] = []
  const sources = {
    servedApis: { ...servedApis, resources },
    readKind: (_group: string, name: string) => loadedList(...objects.filter(object => object.kind === name)),
    read: ({ format }: { format?: string }) => {
      formats.push(format)
      return loadedList({ apiVersion: 'v1', kind, metadata: { name: 'limits', namespace: 'shop' }, data })
    },
  } as unknown as Sources
  return { values: readPolicyParameters(sources, 'validating/p').map(({ values }) => values), formats }
}

it('returns the values that the policy reads, and counts the others', () => {
  const fields = [
    { label: 'max', text: '3' },
    { label: 'min-size', text: '1' },
  ]
  expect(read('ConfigMap', { other: 'x', max: '3', 'min-size': '1' }).values).toMatchObject([
    { fields, omittedCount: 1 },
  ])
})

it('reads only the metadata of a Secret', () => {
  expect(read('Secret', { max: 'c2VjcmV0' })).toEqual({ values: [null], formats: ['metadata'] })
})
