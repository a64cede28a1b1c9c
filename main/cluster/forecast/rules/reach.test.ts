import { describe, expect, it, vi } from 'vitest'
import { runSteps } from '#shared/async/index.ts'
import type { Break } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { enforce, writeRule } from '#test/support/admission/workloads.ts'
import { withField } from '#test/support/forecast/edits.ts'
import { createForecastInput, namespaceWithAccount, node, running } from '#test/support/forecastInput.ts'
import { container, object } from '#test/support/platform/objects.ts'
import { forecastChange } from './change.ts'

const template = { spec: { restartPolicy: 'Never', containers: [container] } }
const base = [
  node('n1'),
  ...namespaceWithAccount('shop'),
  ...running('Deployment', 'shop/web', ['n1']),
  ...running('StatefulSet', 'shop/db', ['n1']),
  ...running('DaemonSet', 'shop/agent', ['n1']),
  object('batch/v1', 'CronJob', 'shop/report', {
    spec: { schedule: '@daily', jobTemplate: { spec: { template } } },
  }),
]
const everything = ['agent', 'db', 'report', 'web']

const webhookFor = (resource: string, fields = {}) =>
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'guard', {
    webhooks: [
      {
        name: 'guard.example.com',
        clientConfig: { url: 'https://guard.example.com' },
        rules: [writeRule(resource)],
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        ...fields,
      },
    ],
  })
const listAffected = (breaks: readonly Break[]) =>
  [...new Set(breaks.flatMap(({ affected }) => affected.map(({ name }) => name)))].sort()

function forecast(objects: readonly KubeObject[], ...changes: ObjectChange[]) {
  const stored = changes.flatMap(({ before }) => before ?? [])
  const input = createForecastInput([...base, ...objects, ...stored], changes)
  const admit = vi.spyOn(input.admission, 'admit')
  const { breaks } = runSteps(forecastChange(input, changes))
  const checked = new Set(admit.mock.calls.map(([{ workload }]) => workload.metadata.name))
  return { broken: listAffected(breaks), checked: [...checked].sort() }
}

describe.each([
  ['pods', everything],
  ['pods/*', everything],
  ['*', everything],
  ['*/*', everything],
  ['deployments', ['web']],
  ['replicasets', ['web']],
  ['statefulsets', ['db']],
  ['daemonsets', ['agent']],
  ['cronjobs', ['report']],
  ['jobs', ['report']],
  ['services', []],
  ['pods/exec', []],
])('a denial of %s reaches exactly the workloads that it breaks', (resource, names) => {
  const [policy, binding] = enforce('guard', resource, 'false') as [KubeObject, KubeObject]
  const failing = { matchConditions: [{ name: 'fails', expression: 'object.missing == 1' }] }
  const edit = (before: KubeObject | undefined, after: KubeObject) => ({ before: before ?? null, after })

  it.each([
    ['a new policy and binding', [], [edit(undefined, policy), edit(undefined, binding)]],
    ['a new binding', [policy], [edit(undefined, binding)]],
    ['Enforce', [policy], [edit(withField(binding, ['spec', 'validationActions'], ['Warn']), binding)]],
    ['a changed validation', [binding], [edit(enforce('guard', resource, 'true')[0], policy)]],
    ['a changed rule', [binding], [edit(enforce('guard', 'secrets', 'false')[0], policy)]],
    ['a webhook’s match condition', [], [edit(webhookFor(resource), webhookFor(resource, failing))]],
  ])('through %s', (_title, objects, changes) => {
    expect(forecast(objects, ...changes)).toEqual({ broken: names, checked: names })
  })
})

it('checks no workload for a changed webhook timeout', () => {
  const change = { before: webhookFor('pods'), after: webhookFor('pods', { timeoutSeconds: 5 }) }
  expect(forecast([], change).checked).toEqual([])
})

it('checks every workload for a binding whose policy is not known', () => {
  const [, binding] = enforce('guard', 'services', 'false')
  expect(forecast([], { before: null, after: binding! }).checked).toEqual(everything)
})

it('reads a ConfigMap’s value equally often, however many other keys it has', () => {
  const countReads = (length: number) => {
    const get = vi.fn(() => 'new')
    const data = Object.fromEntries(Array.from({ length }, (_, index) => [`key-${index}`, 'old']))
    const before = object('v1', 'ConfigMap', 'shop/many', { data })
    const after = { ...before, data: Object.defineProperty({ ...data }, 'key-0', { get }) }
    forecast([], { before, after })
    return get.mock.calls.length
  }
  expect(countReads(200)).toBe(countReads(2))
})
