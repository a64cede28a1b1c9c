import { describe, expect, it } from 'vitest'
import type { AuthorizationQuery, AuthorizationResult } from '#shared/rbac/request.ts'
import { Environment } from '../environment.ts'
import { CelError } from '../values/value.ts'
import { authorizerType, createAuthorizer, PendingAuthorizationError } from './authorizer.ts'
import { kubernetesLibraries } from './index.ts'

const environment = new Environment({
  minor: 36,
  variables: new Map([['authorizer', authorizerType]]),
  libraries: kubernetesLibraries,
  provider: { findStruct: () => undefined, findField: () => undefined },
})

const testUser = { username: 'ada', groups: ['devs'] }

function evaluate(
  expression: string,
  lookUp: (query: AuthorizationQuery) => AuthorizationResult | undefined,
) {
  const compiled = environment.compile(expression)
  expect(compiled.message).toBe('')
  return compiled.evaluate({
    activation: { resolve: name => (name === 'authorizer' ? createAuthorizer(testUser, lookUp) : undefined) },
  })
}

describe('the authorizer', () => {
  it('passes all resource attributes to the lookup', () => {
    const queries: AuthorizationQuery[] = []
    const { result, cost } = evaluate(
      "authorizer.group('apps').resource('deployments').subresource('scale').namespace('shop').name('web').fieldSelector('a=b').labelSelector('c').check('get').reason()",
      query => {
        queries.push(query)
        return { decision: 'deny', reason: 'denied by policy' }
      },
    )
    expect(result).toBe('denied by policy')
    expect(cost).toBeGreaterThan(350_000)
    const resource = { group: 'apps', resource: 'deployments', subresource: 'scale', namespace: 'shop' }
    expect(queries).toEqual([
      {
        kind: 'resource',
        subject: testUser,
        verb: 'get',
        resource: { ...resource, name: 'web', fieldSelector: 'a=b', labelSelector: 'c' },
      },
    ])
  })

  it('uses the standard groups for a service account', () => {
    const queries: AuthorizationQuery[] = []
    evaluate("authorizer.serviceAccount('shop', 'bot').path('/healthz').check('get').allowed()", query => {
      queries.push(query)
      return { decision: 'allow', reason: '' }
    })
    expect(queries[0]?.subject).toEqual({
      username: 'system:serviceaccount:shop:bot',
      groups: ['system:serviceaccounts', 'system:serviceaccounts:shop'],
    })
  })

  it('treats noOpinion as not allowed and exposes the error', () => {
    const check = "authorizer.path('/x').check('get')"
    const response: AuthorizationResult = { decision: 'noOpinion', reason: '', error: 'webhook timed out' }
    expect(evaluate(`${check}.allowed()`, () => response).result).toBe(false)
    expect(evaluate(`${check}.errored()`, () => response).result).toBe(true)
    expect(evaluate(`${check}.error()`, () => response).result).toBe('webhook timed out')
  })

  it('throws for a missing decision, even inside a logical operator', () => {
    const expression = "authorizer.path('/x').check('get').allowed() || true"
    try {
      evaluate(expression, () => undefined)
      expect.unreachable()
    } catch (error) {
      expect(error).toBeInstanceOf(PendingAuthorizationError)
      expect((error as PendingAuthorizationError).query).toMatchObject({
        kind: 'path',
        verb: 'get',
        path: '/x',
      })
    }
  })

  it('stays within the cost limit for two checks and exceeds it for three', () => {
    const check = "authorizer.path('/x').check('get').allowed()"
    const allow = (): AuthorizationResult => ({ decision: 'allow', reason: '' })
    expect(evaluate(`${check} && ${check}`, allow).result).toBe(true)
    const overLimitResult = evaluate(`${check} && ${check} && ${check}`, allow).result
    expect(overLimitResult).toBeInstanceOf(CelError)
    expect((overLimitResult as CelError).message).toBe('operation cancelled: actual cost limit exceeded')
  })
})
