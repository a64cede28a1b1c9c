import { describe, expect, it } from 'vitest'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createCatalog, inNamespaces, matching } from '#test/support/admission/catalog.ts'
import {
  binding,
  forbiddenList,
  loadedList,
  namespace,
  policy,
  webhooks,
} from '#test/support/admission/cluster.ts'
import { createSources } from '#test/support/findings/builders.ts'
import { pick, seededRandom } from '#test/support/random.ts'
import { assessWebhook } from '../assessWebhook.ts'
import { getConnection } from '../connection.ts'
import { noFilter } from '../webhookFilter.ts'
import { fitCards, itemHeights } from './fitCards.ts'
import { buildPolicyStage } from './policyCards.ts'
import type { Card } from './types.ts'
import { buildWebhookStage } from './webhookCards.ts'

const shopOnly = { namespaceSelector: { matchLabels: { team: 'shop' } }, timeoutSeconds: 5 }
const configuration = (name: string, ...hooks: readonly object[]) =>
  webhooks('Validating', name, ...hooks.map(hook => ({ ...shopOnly, ...hook })))
const health = (status: string, seconds?: number, reason = '') =>
  ({
    status,
    reason,
    counts: seconds === undefined ? {} : { calls: 2, 'le+Inf': 2, seconds: 2 * seconds },
  }) as WebhookHealth

function assess(objects: readonly KubeObject[], statuses: Record<string, WebhookHealth>, endpoints = [true]) {
  const sources = {
    ...createSources('', { endpoints }),
    configurations: { mutating: loadedList(), validating: loadedList(...objects) },
  }
  return buildWebhookInventory(sources).webhooks.map(entry =>
    assessWebhook(entry, statuses[entry.webhook.name]),
  )
}

function buildCards(
  objects: readonly KubeObject[],
  statuses: Record<string, WebhookHealth>,
  hasMetrics = true,
) {
  const matching = assess(objects, statuses)
  const stage = buildWebhookStage('validating', {
    all: matching.map(({ entry }) => entry),
    matching,
    sources: [],
    policies: [],
    hasMetrics,
  })
  return stage.cards.map(({ title, tone, status }) => [title, tone, status])
}

describe('webhook cards', () => {
  it('puts the worst first, and says which failure blocks requests', () => {
    const objects = [
      configuration('a', { name: 'idle' }),
      configuration('b', { name: 'fast' }),
      configuration('c', { name: 'slow' }),
      configuration('d', { name: 'open', failurePolicy: 'Ignore' }),
      configuration('e', { name: 'fine' }, { name: 'closed' }),
      configuration('f', { name: 'unused', namespaceSelector: { matchLabels: { no: 'one' } } }),
    ]
    const statuses = {
      ...{
        idle: health('notVerified'),
        fast: health('working', 0.024),
        slow: health('slow', 3),
        fine: health('working'),
      },
      ...{ open: health('failing', 5), closed: health('failing', 5), unused: health('failing') },
    }
    expect(buildCards(objects, statuses)).toEqual([
      ['e', 'bad', 'Failing: blocks requests'],
      ['d', 'bad', 'Failing: bypassed'],
      ['c', 'warning', 'Slowest: 3 s of 5 s'],
      ['f', 'warning', 'Failing, but unused'],
      ['b', 'good', '24 ms · 2 calls'],
      ['a', 'unknown', 'No calls'],
    ])
  })

  it('is green only if every webhook of the configuration is verified', () => {
    const statuses = { used: health('working', 0.01), idle: health('notVerified') }
    expect(buildCards([configuration('a', { name: 'used' }, { name: 'idle' })], statuses)).toEqual([
      ['a', 'unknown', '10 ms · 1 of 2 verified'],
    ])
  })

  it('does not claim that there were no calls without metrics', () => {
    expect(
      buildCards([configuration('a', { name: 'idle' })], { idle: health('notVerified') }, false),
    ).toEqual([['a', 'unknown', 'Not verified']])
  })

  it('names a product only if all webhooks are its own, and it has one configuration', () => {
    const objects = [
      configuration('a', { name: 'validation.gatekeeper.sh' }),
      configuration('b', { name: 'vcluster.cnpg.io' }, { name: 'own.example.com' }),
      configuration('c', { name: 'istio.io.example.com' }),
      configuration('d', { name: 'validate.kyverno.svc-fail' }),
      configuration('e', { name: 'validate-policy.kyverno.svc' }),
    ]
    expect(buildCards(objects, {}).map(([title]) => title)).toEqual(['Gatekeeper', 'b', 'c', 'd', 'e'])
  })
})

it.each([
  ['a working webhook', health('working', 0.01), [true], null, ['good', 'good', 'good', 'good']],
  ['no calls', health('notVerified'), [true], null, [undefined, undefined, undefined, undefined]],
  ['no endpoints', health('failing'), [], 'Pods', [undefined, undefined, 'bad', undefined]],
  ['unready Pods', health('failing'), [false], 'Pods', [undefined, undefined, undefined, 'bad']],
  [
    'a wrong CA',
    health('failing', undefined, 'certificate signed by unknown authority'),
    [true],
    'CA bundle',
    [undefined, 'bad', undefined, undefined],
  ],
  [
    'a timeout',
    health('failing', undefined, 'context deadline exceeded'),
    [true],
    'Pods',
    [undefined, undefined, undefined, undefined],
  ],
])('marks the broken link, and nothing unproven as good, for %s', (_, status, endpoints, broken, tones) => {
  const connections = assess([configuration('a', { name: 'w' })], { w: status }, endpoints).map(item =>
    getConnection(item, undefined),
  )
  expect(
    connections.map(({ hops, brokenIndex }) => [
      brokenIndex && hops[brokenIndex]?.caption,
      hops.map(({ tone }) => tone),
    ]),
  ).toEqual([[broken, tones]])
})

describe('policy cards', () => {
  const only = (resource: string) => ({ matchResources: Object(matching(resource)).matchConstraints })
  const objects = [
    namespace('ci', { 'pod-security.kubernetes.io/enforce': 'baseline' }),
    namespace('shop', { tier: 'prod', 'pod-security.kubernetes.io/enforce': 'restricted' }),
    ...[policy('prod-pods'), binding('a', 'prod-pods', inNamespaces({ tier: 'prod' })), policy('unbound')],
    ...[policy('deletes', matching('configmaps', 'DELETE')), binding('b', 'deletes')],
    ...[
      policy('mixed', matching('configmaps clusterroles')),
      binding('c', 'mixed', { validationActions: ['Warn'] }),
    ],
    binding('d', 'mixed', only('clusterroles')),
  ]
  const build = (request: object, isClusterScoped?: boolean, overrides = {}) =>
    buildPolicyStage('validating', {
      context: 'c',
      catalog: createCatalog(objects, overrides),
      hasError: false,
      request: { ...noFilter, ...request },
      isClusterScoped,
    })

  it.each([
    [
      {},
      undefined,
      [
        'Pod Security: Deny in 2',
        'deletes: Deny in 2',
        'mixed: Deny (cluster-scoped), Warn in 2',
        'prod-pods: Deny in 1',
      ],
    ],
    [{ operation: 'CREATE', resource: 'pods' }, false, ['Pod Security: Deny in 2', 'prod-pods: Deny in 1']],
    [{ operation: 'CREATE', resource: 'pods', namespace: 'ci' }, false, ['Pod Security: Deny in 1']],
    [{ operation: 'DELETE', namespace: 'shop' }, undefined, ['deletes: Deny in 1']],
    [{ resource: 'deployments.apps' }, false, ['Pod Security: Warn in 2']],
    [{ operation: 'CREATE', resource: 'configmaps' }, false, ['mixed: Warn in 2']],
    [{ resource: 'clusterroles.rbac.authorization.k8s.io' }, true, ['mixed: Deny (cluster-scoped)']],
  ])('shows the actions on the path of %o', (request, isClusterScoped, cards) => {
    expect(build(request, isClusterScoped).cards.map(({ title, status }) => `${title}: ${status}`)).toEqual(
      cards,
    )
  })

  it.each(['Namespace', 'ValidatingAdmissionPolicy'])('says Unknown if %s is forbidden', kind => {
    expect(build({}, undefined, { [kind]: forbiddenList }).footer).toMatch(/^Unknown/)
  })
})

it('does not say that a stage has no webhooks if they could not be listed', () => {
  const sources = [{ kind: 'MutatingWebhookConfiguration', state: 'unreadable' } as const]
  const inputs = { all: [], matching: [], sources, policies: [], hasMetrics: true }
  expect(buildWebhookStage('mutating', inputs).footer).toMatch(/^Unknown/)
  expect(buildWebhookStage('validating', inputs).footer).toBe('')
})

it('keeps the order, never folds a failure or the selection, and fits if those can', () => {
  const random = seededRandom(53)
  for (let round = 0; round < 200; round++) {
    const cards = Array.from({ length: Math.floor(random() * 60) }, (_, index) => {
      const weight = random() < 0.04 ? 'important' : pick(random, ['risk', 'active', 'quiet'])
      return { id: String(index), weight } as Card
    })
    const height = 150 + random() * 400
    const selectedId = String(Math.floor(random() * cards.length))
    const items = fitCards(cards, height, selectedId)
    const kept = cards.filter(({ id, weight }) => weight === 'important' || id === selectedId)
    expect(items.flatMap(item => (item.type === 'fold' ? item.cards : item.card))).toEqual(cards)
    expect(items.flatMap(item => (item.type === 'fold' ? [] : item.card))).toEqual(
      expect.arrayContaining(kept),
    )
    const smallestHeight = (2 * kept.length + 1) * itemHeights.compact
    expect(items.reduce((sum, { type }) => sum + itemHeights[type], 0)).toBeLessThanOrEqual(
      Math.max(height, smallestHeight),
    )
  }
})
