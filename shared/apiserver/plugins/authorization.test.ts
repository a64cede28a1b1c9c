import { describe, expect, it } from 'vitest'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { createClusterState, createRequest, unreadable } from '#test/support/admission/pluginCluster.ts'
import { authorize, getAuthorizationChecks, getAuthorizationStep } from './authorization.ts'

/** Defaults to creating the Deployment shop/x as the user ada. */
const buildRequest = (overrides: Partial<TraceRequest> = {}): TraceRequest =>
  createRequest(
    { metadata: { name: 'x' } },
    {
      resource: { group: 'apps', version: 'v1', resource: 'deployments' },
      kind: { group: 'apps', version: 'v1', kind: 'Deployment' },
      name: 'x',
      ...overrides,
    },
  )
const namespaceTarget: Partial<TraceRequest> = {
  resource: { group: '', version: 'v1', resource: 'namespaces' },
  kind: { group: '', version: 'v1', kind: 'Namespace' },
}

describe('authorization checks for a request', () => {
  it.each([
    ['a POST has no name', buildRequest(), [['create', '', 'shop']]],
    [
      'a POST to a subresource includes the name',
      buildRequest({ subresource: 'x' }),
      [['create', 'x', 'shop']],
    ],
    [
      'a PUT includes the name',
      buildRequest({ operation: 'UPDATE', verb: 'update' }),
      [['update', 'x', 'shop']],
    ],
    [
      'deletecollection has no name',
      buildRequest({ operation: 'DELETE', verb: 'deletecollection' }),
      [['deletecollection', '', 'shop']],
    ],
    [
      'an apply that creates needs patch and create',
      buildRequest({ verb: 'patch' }),
      [
        ['patch', 'x', 'shop'],
        ['create', 'x', 'shop'],
      ],
    ],
    [
      'creating a Namespace is cluster-scoped',
      buildRequest({ ...namespaceTarget, namespace: 'x' }),
      [['create', '', '']],
    ],
    [
      'deleting a Namespace is checked in that namespace',
      buildRequest({ ...namespaceTarget, namespace: 'x', operation: 'DELETE', verb: 'delete' }),
      [['delete', 'x', 'x']],
    ],
  ])('%s', (_, request, expected) => {
    const checks = getAuthorizationChecks(request).map(query =>
      query.kind === 'resource' ? [query.verb, query.resource.name, query.resource.namespace] : [],
    )
    expect(checks).toEqual(expected)
  })
})

describe('authorize', () => {
  const clusterWithReview = (decision: 'allow' | 'deny' | 'noOpinion', reason = ''): ClusterState => ({
    ...createClusterState(),
    authorize: () => ({ decision, reason }),
  })

  it.each([
    [
      'a namespaced resource',
      buildRequest(),
      'deployments.apps is forbidden: User "ada" cannot create resource "deployments" in API group "apps" in the namespace "shop"',
    ],
    [
      'a named object',
      buildRequest({ operation: 'UPDATE', verb: 'update' }),
      'deployments.apps "x" is forbidden: User "ada" cannot update resource "deployments" in API group "apps" in the namespace "shop"',
    ],
    [
      'a subresource',
      buildRequest({ operation: 'UPDATE', verb: 'patch', subresource: 'scale' }),
      'deployments.apps "x" is forbidden: User "ada" cannot patch resource "deployments/scale" in API group "apps" in the namespace "shop"',
    ],
    [
      'a cluster-scoped resource',
      buildRequest({ ...namespaceTarget, namespace: 'x' }),
      'namespaces is forbidden: User "ada" cannot create resource "namespaces" in API group "" at the cluster scope',
    ],
    [
      'a username with HTML characters',
      buildRequest({ user: { username: 'a<b>&', groups: [] } }),
      'deployments.apps is forbidden: User "a&lt;b&gt;&amp;" cannot create resource "deployments" in API group "apps" in the namespace "shop"',
    ],
  ])('returns the API server’s denial message for %s', (_, request, message) => {
    const step = getAuthorizationStep(request, createClusterState())
    expect(step).toMatchObject({ outcome: 'denied', certainty: 'predicted', kind: 'RBAC' })
    expect(step.status).toEqual({ code: 403, reason: 'Forbidden', message })
  })

  it('prefers an access review over RBAC and reports the source', () => {
    expect(
      getAuthorizationStep(buildRequest(), clusterWithReview('allow', 'RBAC: allowed by …')),
    ).toMatchObject({
      kind: 'SubjectAccessReview',
      outcome: 'passed',
      certainty: 'observed',
    })
    const result = authorize(buildRequest(), clusterWithReview('noOpinion', 'RBAC: role "r" not found'))
    expect(result.denied?.message).toMatch(/in the namespace "shop": RBAC: role "r" not found$/)
    expect(result.assumptions).toEqual([])
  })

  it('describes what the user can or cannot do', () => {
    const action = 'create deployments.apps in namespace shop'
    const reasonFor = (cluster: ClusterState) => getAuthorizationStep(buildRequest(), cluster).reason
    expect(reasonFor(clusterWithReview('allow', ''))).toContain(
      ` can ${action}. Allowed by an access review.`,
    )
    expect(reasonFor(clusterWithReview('noOpinion', ''))).toContain(
      ` cannot ${action}. Denied by an access review.`,
    )
  })

  it('is unknown for an unidentified user without an access review', () => {
    const request = buildRequest({ user: { username: '', groups: ['system:authenticated'] } })
    const step = getAuthorizationStep(request, createClusterState())
    expect(step).toMatchObject({ outcome: 'unknown', certainty: 'unknown', access: { user: 'current user' } })
    expect(step.reason).toMatch(/did not identify the user/)
    expect(getAuthorizationStep(request, clusterWithReview('allow', ''))).toMatchObject({ outcome: 'passed' })
  })

  it('is unknown if roles are unreadable', () => {
    const cluster = createClusterState(['ClusterRoleBinding', unreadable('clusterrolebindings')])
    const result = authorize(buildRequest(), cluster)
    expect(result.denied).toBeUndefined()
    expect(result.steps).toMatchObject([{ outcome: 'unknown', certainty: 'unknown' }])
    expect(result.gaps).toMatchObject([{ resource: 'clusterrolebindings' }])
  })

  it('does not deny a kubelet based on RBAC alone', () => {
    const kubelet = { username: 'system:node:n1', groups: ['system:nodes'] }
    expect(getAuthorizationStep(buildRequest({ user: kubelet }), createClusterState()).outcome).toBe(
      'unknown',
    )
  })

  it('denies an apply if the user can patch but not create', () => {
    const cluster: ClusterState = {
      ...createClusterState(),
      authorize: ({ verb }) => ({ decision: verb === 'patch' ? 'allow' : 'noOpinion', reason: '' }),
    }
    const { steps, denied } = authorize(buildRequest({ verb: 'patch' }), cluster)
    expect(steps.map(step => step.outcome)).toEqual(['passed', 'denied'])
    expect(denied?.message).toMatch(/^deployments.apps "x" is forbidden: User "ada" cannot create/)
  })
})
