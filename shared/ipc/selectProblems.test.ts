import { expect, it } from 'vitest'
import type { ClusterProblem } from './map.ts'
import { selectByNamespaces, selectWithClusterScope } from './selectProblems.ts'

it('keeps the problems of no namespace only when asked to', () => {
  const problems = Object.entries({ node: [''], shop: ['shop'], other: ['', 'other'], all: null }).map(
    ([id, namespaces]) => ({ id, namespaces }) as unknown as ClusterProblem,
  )
  expect(selectByNamespaces(problems, ['shop']).map(({ id }) => id)).toEqual(['shop', 'all'])
  expect(selectWithClusterScope(problems, ['shop']).map(({ id }) => id)).toEqual(['node', 'shop', 'all'])
})
