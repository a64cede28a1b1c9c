import { expect, it } from 'vitest'
import { formatAddress, parseAddress } from '#renderer/routing/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { getLinkedNamespaces, withNamespaces } from './namespaceRoutes.ts'

const kinds = [{ group: '', version: 'v1', resource: 'nodes', namespaced: false }] as ResourceInfo[]

it.each([
  ['l/core/v1/pods?ns=a&q=web&row=9', ['a'], 'l/core/v1/pods?ns=b&ns=c&q=web'],
  ['l/core/v1/pods', [], 'l/core/v1/pods?ns=b&ns=c'],
  ['l/core/v1/nodes', null, 'l/core/v1/nodes'],
  ['map?namespace=a', ['a'], 'map'],
  ['map?namespace=', [], 'map'],
  ['coverage?namespace=a', ['a'], 'coverage'],
  ['coverage', null, 'coverage'],
  ['events', null, 'events'],
])('%s shows its own namespaces until the selection changes', (path, linked, changed) => {
  const address = parseAddress(`#/c/prod/${path}`)
  if (address === null) throw new Error('The path is not a route.')
  expect(getLinkedNamespaces(address, kinds)).toEqual(linked)
  expect(formatAddress(withNamespaces(address, ['b', 'c'], kinds))).toBe(`#/c/prod/${changed}`)
})
