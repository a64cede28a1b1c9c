import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { createModel } from '#test/support/clusterModel.ts'
import { deployment, object, rule, validatingConfiguration, webhook } from '#test/support/platform/objects.ts'
import { createCauseReader } from './index.ts'

const errors = readFileSync('test/cases/outages/errors.txt', 'utf8').split('\n')
const budget = (app: string) =>
  object('policy/v1', 'PodDisruptionBudget', `shop/${app}`, { spec: { selector: { matchLabels: { app } } } })
const objects = [
  deployment('shop/web'),
  deployment('blog/web'),
  budget('web'),
  budget('db'),
  object('v1', 'Namespace', 'hooks'),
  object('v1', 'Pod', 'shop/web-1', {}, { labels: { app: 'web' } }),
  object('v1', 'Service', 'hooks/hook'),
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'balancers.lb.example.test'),
  validatingConfiguration('checks', webhook('check.test', {}, rule('', 'pods'))),
]

function findCause(text: string, hidden = {}) {
  const { sources } = createModel(objects, { hidden })
  const { resources } = sources.servedApis
  const balancers = {
    ...resources[0]!,
    group: 'lb.example.test',
    version: 'v1',
    kind: 'Balancer',
    resource: 'balancers',
  }
  const servedApis = { ...sources.servedApis, resources: [...resources, balancers] }
  return createCauseReader(text, '')(
    { ...sources, servedApis },
    { read: () => ({ lists: [], revisions: [] }) },
  )[0]!
}

const trailer =
  '\n│ \n│   with kubernetes_manifest.web,\n│   on main.tf line 22, in resource "a" "b":\n│   22: resource {\n╵'

it.each<[string, RegExp]>([
  [errors[0]!.replace('POD-OF-WEB', 'web-1'), /^PodDisruptionBudget shop\/web: .*$/],
  [
    'error when evicting pods/"web-1" -n "shop": Cannot evict pod as it would violate the pod\'s disruption budget.',
    /^PodDisruptionBudget shop\/web: .*$/,
  ],
  [errors[1]!, /^Deployment shop\/web: .*$/],
  [errors[2]!, /"bootstrap" owns .data.roles.*--force-conflicts/],
  [errors[4]!, /^Service hooks\/hook: .*no Helm release.*$/],
  [errors[5]!, /^CustomResourceDefinition balancers.*as lb.example.test\/v1, not/],
  ['error: no matches for kind "Ingress" in version "extensions/v1beta1"', /as networking.k8s.io\/v1,/],
  ['error: no matches for kind "Widget" in version "a.test/v1"', /Install its CRD/],
  [
    'The Deployment "web" is invalid: spec.selector: Invalid value: {"a":"b"}: field is immutable',
    /shop\/web: .*immutable value in spec.selector\./,
  ],
  [
    'Error: UPGRADE FAILED: StatefulSet.apps "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other than',
    /immutable value in spec\./,
  ],
  [
    'The Secret "db" is invalid: data[a]: Invalid value: "s3cret": bad',
    /^Validation rejected data\[a\]: Invalid value\. Correct/,
  ],
  [
    '$ kubectl rollout status -n blog\nerror: deployment "web" exceeded its progress deadline',
    /^Deployment blog\/web: .*$/,
  ],
  ['timed out waiting for the condition on pods/web-1', /^Pod shop\/web-1/],
  ['error: the path "web.yaml" does not exist', /^Error not recognized/],
  [`│ Error: admission webhook "check.test" denied the request: no owner${trailer}`, /no owner$/],
  [`│ Error: admission webhook "check.test" does not support dry run${trailer}`, /NoneOnDryRun$/],
])('explains %s', (text, pattern) => {
  const { targets, note } = findCause(text)
  expect([...targets.map(({ title, detail }) => `${title}: ${detail}`), note].join('\n').trim()).toMatch(
    pattern,
  )
})

it('is unknown if the named kind or the mutations cannot be listed', () => {
  expect(findCause(errors[1]!, { Deployment: 'unreadable' }).state).toBe('unknown')
  const invalid = 'The Pod "a" is invalid: spec.containers[1].name: Duplicate value: "a"'
  expect(findCause(invalid, { MutatingWebhookConfiguration: 'unreadable' }).state).toBe('unknown')
})

it.each(['a', 'a.', 'pod ', 'is invalid: ', '"', 'on '])('handles a long run of %j', part => {
  expect(findCause('error: it failed '.padEnd(65_000, part)).targets).toEqual([])
})
