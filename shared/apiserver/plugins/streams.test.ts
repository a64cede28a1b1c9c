import { expect, it } from 'vitest'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { createClusterState, createRequest } from '#test/support/admission/pluginCluster.ts'
import { authorize } from './authorization.ts'

const createExecRequest = (verb: string) =>
  createRequest(
    {},
    {
      operation: 'CONNECT',
      verb,
      resource: { group: '', version: 'v1', resource: 'pods' },
      kind: { group: '', version: 'v1', kind: 'PodExecOptions' },
      subresource: 'exec',
      name: 'x',
    },
  )
const createCluster = (minor: number, allowedVerbs: readonly string[]): ClusterState => ({
  ...createClusterState(),
  minor,
  authorize: ({ verb }) => ({ decision: allowedVerbs.includes(verb) ? 'allow' : 'noOpinion', reason: '' }),
})

// Columns: request verb, minor version, allowed verbs, missing verb, then excerpts of the expected assumptions.
it.each([
  [
    'get',
    36,
    ['get', 'create'],
    null,
    'both the "get" and "create" permissions (Kubernetes 1.35 and later)',
    'The user has the "create" permission',
  ],
  ['get', 36, ['get'], 'create', 'both the "get" and "create"', 'does not have the "create" permission'],
  ['get', 36, ['create'], 'get', 'when GET fails', 'The user has the "create" permission'],
  ['get', 34, ['get'], null, 'requires the "get" permission.', 'does not have the "create" permission'],
  [
    'create',
    30,
    ['create'],
    null,
    'like kubectl before 1.31',
    'need the "get" permission. The user does not have',
  ],
])(
  'checks an exec request with verb "%s" on Kubernetes 1.%i when the user may %j (missing verb: %s)',
  (verb, minor, allowedVerbs, missingVerb, ...expectedAssumptions) => {
    const { denied, assumptions = [] } = authorize(
      createExecRequest(verb),
      createCluster(minor, allowedVerbs),
    )
    if (missingVerb === null) expect(denied).toBeUndefined()
    else expect(denied?.message).toContain(`cannot ${missingVerb} resource "pods/exec"`)
    for (const text of expectedAssumptions) expect(assumptions.join(' ')).toContain(text)
  },
)
