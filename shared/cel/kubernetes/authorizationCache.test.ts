import { describe, expect, it } from 'vitest'
import type { AuthorizationQuery } from '#shared/rbac/request.ts'
import { AuthorizationCache, toAccessReviewSpec } from './index.ts'

const ada = { username: 'ada', groups: ['devs'], extra: new Map([['scopes', ['a']]]) }
const pathQuery: AuthorizationQuery = { kind: 'path', subject: ada, verb: 'get', path: '/healthz' }
const resourceQuery: AuthorizationQuery = {
  kind: 'resource',
  subject: { username: 'ada', uid: '7', groups: [] },
  verb: 'list',
  resource: {
    group: '',
    resource: 'pods',
    subresource: '',
    namespace: 'shop',
    name: '',
    fieldSelector: '',
    labelSelector: 'a=b',
  },
}

describe('AuthorizationCache', () => {
  it('returns a decision only for an identical query', () => {
    const cache = new AuthorizationCache()
    const decision = { decision: 'allow', reason: 'allowed by RBAC' } as const
    cache.add(pathQuery, decision)
    expect(cache.lookUp({ ...pathQuery, subject: { ...ada } })).toBe(decision)
    expect(cache.lookUp({ ...pathQuery, verb: 'post' })).toBeUndefined()
    expect(cache.lookUp({ ...pathQuery, subject: { ...ada, groups: [] } })).toBeUndefined()
    expect(cache.lookUp(resourceQuery)).toBeUndefined()
  })
})

describe('toAccessReviewSpec', () => {
  it('builds nonResourceAttributes for a path', () => {
    expect(toAccessReviewSpec(pathQuery)).toEqual({
      user: 'ada',
      groups: ['devs'],
      extra: { scopes: ['a'] },
      nonResourceAttributes: { path: '/healthz', verb: 'get' },
    })
  })

  it('omits empty resource attributes', () => {
    expect(toAccessReviewSpec(resourceQuery)).toEqual({
      user: 'ada',
      uid: '7',
      groups: [],
      resourceAttributes: {
        verb: 'list',
        version: '*',
        resource: 'pods',
        namespace: 'shop',
        labelSelector: { rawSelector: 'a=b' },
      },
    })
  })
})
