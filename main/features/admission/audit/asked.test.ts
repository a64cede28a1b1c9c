import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Known, KubeObject } from '#shared/kube/index.ts'
import { missingNamespaces, refusalOf, refuseNamespaces } from './asked.ts'

const object = (apiVersion: string, kind: string, name: string, spec = {}): KubeObject =>
  ({ apiVersion, kind, metadata: { name }, spec }) as KubeObject
const policy = (name: string, spec = {}): KubeObject =>
  object('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', name, spec)
const known = (...items: readonly KubeObject[]): Known => ({ state: 'known', items, staleSince: null })
const unread: Known = { state: 'unreadable', error: { kind: 'denied', message: 'no' } }
const limits = policy('limits', { paramKind: { apiVersion: 'rules/v1', kind: 'Limit' } })

it.each<[string, readonly string[] | null, readonly KubeObject[] | null, readonly Known[], string | null]>([
  ['all policies when none exist', null, null, [known(), { state: 'notServed' }], null],
  ['an existing policy', ['limits'], null, [known(limits)], null],
  ['a policy in the draft', ['new'], [policy('new')], [known(limits)], null],
  ['missing policies', ['limits', 'a', 'b'], null, [known(limits)], 'Policy not found: “a”, “b”.'],
  ['a policy when a list is unreadable', ['a'], null, [known(limits), unread], null],
  ['a policy when a list is still loading', ['a'], null, [known(limits), { state: 'loading' }], null],
  [
    'a draft with only an unrelated object',
    null,
    [object('apps/v1', 'Deployment', 'x')],
    [known(limits)],
    'The draft contains no policy,',
  ],
  [
    'a draft with an unrelated object and a policy',
    null,
    [object('apps/v1', 'Deployment', 'x'), policy('a')],
    [known()],
    null,
  ],
  ['a draft of a parameter', null, [object('rules/v1', 'Limit', 'x')], [known(limits)], null],
  [
    'a draft of an unused parameter kind',
    null,
    [object('rules/v2', 'Limit', 'x')],
    [known(limits)],
    'The draft contains no policy,',
  ],
  ['a draft of a possible parameter', null, [object('rules/v2', 'Limit', 'x')], [unread], null],
  ['a draft of a namespace', null, [object('v1', 'Namespace', 'x')], [known()], null],
  [
    'a draft of a webhook configuration',
    null,
    [object('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', 'x')],
    [known()],
    null,
  ],
])('validates a request for %s', (_what, policies, draft, of, said) => {
  const refusal = refusalOf({ policies, draft, known: of })
  if (said === null) expect(refusal).toBeNull()
  else expect(refusal?.message).toContain(said)
})

it('treats a namespace as missing only if it is not found, not if it is forbidden', async () => {
  const api = {
    findKind: () => ({ resource: 'namespaces' }),
    get: async ({ name }: { readonly name: string }) => {
      if (name === 'there') return object('v1', 'Namespace', name)
      throw new AppError({ kind: name === 'secret' ? 'denied' : 'gone', message: name })
    },
  } as unknown as ApiClient
  const missing = await missingNamespaces(api, ['there', 'secret', 'nope'], new AbortController().signal)
  expect(missing).toEqual(['nope'])
  expect(() => refuseNamespaces(missing)).toThrow('Namespace not found: “nope”.')
  expect(() => refuseNamespaces([])).not.toThrow()
})
