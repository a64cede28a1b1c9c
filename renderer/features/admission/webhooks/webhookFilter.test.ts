import { describe, expect, it } from 'vitest'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import {
  describeNoMatches,
  filterWebhooks,
  formatTimeoutHint,
  formatWebhookCount,
  formatWildcardHint,
  getResourceChoices,
  noFilter,
} from './webhookFilter.ts'

const createWebhook = (
  name: string,
  group: string,
  resource: string,
  operations: string[],
  overrides: object = {},
) => ({
  name,
  rules: [{ operations, apiGroups: [group], apiVersions: ['v1'], resources: [resource] }],
  timeoutSeconds: 20,
  ...overrides,
})
const loadedList = (...items: object[]) =>
  ({ state: 'known', items: items as never[], staleSince: null }) as const
const { webhooks } = buildWebhookInventory({
  configurations: {
    mutating: loadedList({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: 'm' },
      webhooks: [
        createWebhook('pods', '', 'pods', ['CREATE']),
        createWebhook('scale', 'apps', 'deployments/scale', ['UPDATE']),
        createWebhook('all', '*', '*', ['*']),
        createWebhook('roles', 'rbac.authorization.k8s.io', 'clusterroles', ['CREATE'], {
          failurePolicy: 'Ignore',
        }),
        createWebhook('shop', '', 'pods', ['CREATE'], {
          namespaceSelector: { matchLabels: { team: 'shop' } },
        }),
      ],
    }),
    validating: loadedList(),
  },
  namespaces: loadedList(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', labels: { team: 'shop' } } },
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'payments' } },
  ),
  servedApis: { resources: [], failedGroups: new Set() },
  services: () => loadedList(),
  slices: () => loadedList(),
  decodeCaBundle: () => ({ certificates: [], invalidCount: 0, failure: 'notPem' }),
  now: 0,
})
const applyFilter = (overrides: Partial<typeof noFilter>) =>
  filterWebhooks(webhooks, { ...noFilter, ...overrides })

it('offers every resource that a rule names, with its group', () => {
  expect(getResourceChoices(webhooks)).toEqual(
    expect.arrayContaining(['pods', 'deployments.apps/scale', 'clusterroles.rbac.authorization.k8s.io']),
  )
})

describe('filterWebhooks', () => {
  it.each([
    [{}, ['pods', 'scale', 'all', 'roles', 'shop']],
    [{ resource: 'pods' }, ['pods', 'all', 'shop']],
    [{ resource: 'pods', operation: 'DELETE' }, ['all']],
    [{ resource: 'deployments.apps' }, ['all']],
    [{ resource: 'deployments.apps/scale' }, ['scale']],
    [{ operation: 'UPDATE' }, ['scale', 'all']],
    [{ resource: 'pods', namespace: 'payments' }, ['pods', 'all']],
    [{ text: 'role create' }, ['roles']],
    [{ text: 'deploy' }, ['scale', 'all']],
    [{ text: 'no Service or URL' }, ['pods', 'scale', 'all', 'roles', 'shop']],
  ])('filters by %j', (overrides, expected) => {
    expect(applyFilter(overrides).map(entry => entry.webhook.name)).toEqual(expected)
  })
})

it('counts webhooks that match only through a wildcard', () => {
  const filter = { ...noFilter, text: 'deploy' }
  expect(formatWildcardHint(filterWebhooks(webhooks, filter), filter)).toBe('1 matched by a wildcard rule')
  expect(formatWildcardHint(webhooks, noFilter)).toBe('')
})

it('formats the filtered count', () => {
  expect([formatWebhookCount(5, 5), formatWebhookCount(2, 5)]).toEqual(['5 webhooks', '2 of 5 webhooks'])
})

it('reports the total timeout when a resource and an operation are selected', () => {
  const filter = { ...noFilter, resource: 'pods', operation: 'CREATE', namespace: 'payments' }
  expect(formatTimeoutHint(filterWebhooks(webhooks, filter), filter)).toBe(
    'create pods in payments: mutating webhook timeouts add up to 40 s (request timeout: 34 s)',
  )
  expect(formatTimeoutHint(webhooks, noFilter)).toBe('')
})

it.each([
  [{ resource: 'pods', namespace: 'missing' }, 'No webhook matches the selected filters.'],
  [{ text: ' zzz ' }, 'No webhook has “zzz” in its name, rules, address or problems.'],
  [
    { resource: 'pods', text: 'scale' },
    'No webhook that matches the selected filters has “scale” in its name, rules, address or problems.',
  ],
  [
    { resource: 'pods', namespace: 'missing', text: 'zzz' },
    'No webhook matches the selected filters and “zzz”.',
  ],
])('explains an empty result for %j', (overrides, expected) => {
  expect(describeNoMatches(webhooks, { ...noFilter, ...overrides })).toBe(expected)
})

it('filters failing webhooks by their status', () => {
  const all = applyFilter({})
  const statuses = new Map(
    all.map(({ id, webhook }) => [id, { status: webhook.name === 'roles' ? 'working' : 'failing' } as never]),
  )
  const filter = { ...noFilter, severity: 'failing', text: 'clusterroles' } as const
  expect(filterWebhooks(all, filter, statuses).map(entry => entry.webhook.name)).toEqual(['all'])
})
