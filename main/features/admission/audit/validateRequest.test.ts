import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import { findMissingNamespaces, throwIfNamespacesMissing, validateSelection } from './validateRequest.ts'

const createObject = (apiVersion: string, kind: string, name: string, spec = {}): KubeObject =>
  ({ apiVersion, kind, metadata: { name }, spec }) as KubeObject
const policy = (name: string, spec = {}): KubeObject =>
  createObject('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', name, spec)
const loaded = (...items: readonly KubeObject[]): ObjectListState => ({
  state: 'known',
  items,
  staleSince: null,
})
const unreadable: ObjectListState = { state: 'unreadable', error: { kind: 'denied', message: 'Forbidden' } }
const limitsPolicy = policy('limits', { paramKind: { apiVersion: 'rules/v1', kind: 'Limit' } })

it.each<
  [string, readonly string[] | null, readonly KubeObject[] | null, readonly ObjectListState[], string | null]
>([
  ['accepts selecting all policies when none exist', null, null, [loaded(), { state: 'notServed' }], null],
  ['accepts an existing policy', ['limits'], null, [loaded(limitsPolicy)], null],
  ['accepts a policy in the draft', ['new'], [policy('new')], [loaded(limitsPolicy)], null],
  [
    'rejects missing policies',
    ['limits', 'a', 'b'],
    null,
    [loaded(limitsPolicy)],
    'Policy not found: “a”, “b”.',
  ],
  [
    'accepts an unknown policy when a list is unreadable',
    ['a'],
    null,
    [loaded(limitsPolicy), unreadable],
    null,
  ],
  [
    'accepts an unknown policy when a list is still loading',
    ['a'],
    null,
    [loaded(limitsPolicy), { state: 'loading' }],
    null,
  ],
  [
    'rejects a draft with only an unrelated object',
    null,
    [createObject('apps/v1', 'Deployment', 'x')],
    [loaded(limitsPolicy)],
    'The draft contains no policy,',
  ],
  [
    'accepts a draft with an unrelated object and a policy',
    null,
    [createObject('apps/v1', 'Deployment', 'x'), policy('a')],
    [loaded()],
    null,
  ],
  [
    'accepts a draft of a parameter',
    null,
    [createObject('rules/v1', 'Limit', 'x')],
    [loaded(limitsPolicy)],
    null,
  ],
  [
    'rejects a draft of an unused parameter kind',
    null,
    [createObject('rules/v2', 'Limit', 'x')],
    [loaded(limitsPolicy)],
    'The draft contains no policy,',
  ],
  [
    'accepts a draft of any kind when policies are unreadable',
    null,
    [createObject('rules/v2', 'Limit', 'x')],
    [unreadable],
    null,
  ],
  ['accepts a draft of a namespace', null, [createObject('v1', 'Namespace', 'x')], [loaded()], null],
  [
    'accepts a draft of a webhook configuration',
    null,
    [createObject('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', 'x')],
    [loaded()],
    null,
  ],
])('%s', (_name, policies, draft, lists, message) => {
  const error = validateSelection({ policies, draft, policyLists: lists })
  if (message === null) expect(error).toBeNull()
  else expect(error?.message).toContain(message)
})

it('treats a namespace as missing only if it is not found, not if it is forbidden', async () => {
  const api = {
    findKind: () => ({ resource: 'namespaces' }),
    get: async ({ name }: { readonly name: string }) => {
      if (name === 'existing') return createObject('v1', 'Namespace', name)
      throw new AppError({ kind: name === 'forbidden' ? 'denied' : 'gone', message: name })
    },
  } as unknown as ApiClient
  const missing = await findMissingNamespaces(
    api,
    ['existing', 'forbidden', 'missing'],
    new AbortController().signal,
  )
  expect(missing).toEqual(['missing'])
  expect(() => throwIfNamespacesMissing(missing)).toThrow('Namespace not found: “missing”.')
  expect(() => throwIfNamespacesMissing([])).not.toThrow()
})
