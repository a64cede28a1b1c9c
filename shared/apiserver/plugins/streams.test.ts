import { expect, it } from 'vitest'
import type { World } from '#shared/apiserver/request/types.ts'
import { requestOf, worldOf } from '#test/support/admission/pluginCluster.ts'
import { authorize } from './authorization.ts'

const exec = (verb: string) =>
  requestOf(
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
const world = (minor: number, rights: readonly string[]): World => ({
  ...worldOf(),
  minor,
  authorize: ({ verb }) => ({ decision: rights.includes(verb) ? 'allow' : 'noOpinion', reason: '' }),
})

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
])('authorizes a %s stream on 1.%i with verbs %j (missing: %s)', (verb, minor, rights, lacks, ...said) => {
  const { denied, assumptions = [] } = authorize(exec(verb), world(minor, rights))
  if (lacks === null) expect(denied).toBeUndefined()
  else expect(denied?.message).toContain(`cannot ${lacks} resource "pods/exec"`)
  for (const text of said) expect(assumptions.join(' ')).toContain(text)
})
