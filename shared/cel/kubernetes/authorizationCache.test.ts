import { describe, expect, it } from 'vitest'
import type { AuthorizationQuestion } from '#shared/rbac/request.ts'
import { AuthorizationCache, toAccessReviewSpec } from './index.ts'

const ada = { username: 'ada', groups: ['devs'], extra: new Map([['scopes', ['a']]]) }
const path: AuthorizationQuestion = { kind: 'path', subject: ada, verb: 'get', path: '/healthz' }
const resource: AuthorizationQuestion = {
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
    const answers = new AuthorizationCache()
    const answer = { decision: 'allow', reason: 'it may' } as const
    answers.add(path, answer)
    expect(answers.lookUp({ ...path, subject: { ...ada } })).toBe(answer)
    expect(answers.lookUp({ ...path, verb: 'post' })).toBeUndefined()
    expect(answers.lookUp({ ...path, subject: { ...ada, groups: [] } })).toBeUndefined()
    expect(answers.lookUp(resource)).toBeUndefined()
  })
})

describe('toAccessReviewSpec', () => {
  it('builds nonResourceAttributes for a path', () => {
    expect(toAccessReviewSpec(path)).toEqual({
      user: 'ada',
      groups: ['devs'],
      extra: { scopes: ['a'] },
      nonResourceAttributes: { path: '/healthz', verb: 'get' },
    })
  })

  it('omits empty resource attributes', () => {
    expect(toAccessReviewSpec(resource)).toEqual({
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
