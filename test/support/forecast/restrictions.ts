/** Draws a new restriction. Each kind has values that the fixture meets and values that it does not. */
import type { KubeObject } from '#shared/kube/index.ts'
import { object, rule } from '../platform/objects.ts'
import { pick } from '../random.ts'
import { type Change, referenceTo } from './case.ts'
import { withField } from './edits.ts'
import { policyWithBinding } from './fixture.ts'
import { findManifest, type Tenant } from './tenant.ts'

const quotas = {
  pods: ['2', '3', '6', '7', '20'],
  'requests.cpu': ['300m', '650m', '700m', '4'],
  'requests.memory': ['256Mi', '768Mi', '8Gi'],
  'limits.cpu': ['8'],
  'limits.memory': ['1Gi', '2Gi', '16Gi'],
  'count/jobs.batch': ['0', '5'],
}
const limits = [
  { max: { memory: '2Gi' } },
  { min: { memory: '32Mi' } },
  { min: { memory: '200Mi' } },
  { max: { cpu: '80m' } },
  { max: { cpu: '2' } },
  { maxLimitRequestRatio: { memory: '1' } },
]
const podExpressions = [
  "'team' in POD.metadata.labels",
  "'app' in POD.metadata.labels",
  "POD.spec.containers.all(c, c.image.startsWith('registry.example.com/'))",
  'POD.spec.containers.all(c, has(c.readinessProbe))',
  'POD.spec.containers.all(c, has(c.resources.limits))',
  'POD.spec.containers.all(c, c.?ports.orValue([]).all(p, !has(p.hostPort)))',
  "POD.spec.?serviceAccountName.orValue('default') != 'default'",
  '!POD.spec.hostNetwork',
]

function restriction(value: unknown, ...manifests: readonly KubeObject[]): Change {
  return { operation: 'restrict', target: referenceTo(manifests[0] as KubeObject), value, manifests }
}

export function drawRestriction(random: () => number, tenant: Tenant): Change {
  const namespace = pick(random, [tenant.appNamespace, tenant.systemNamespace])
  switch (pick(random, ['quota', 'limitRange', 'policy', 'podSecurity', 'taint'] as const)) {
    case 'quota': {
      const [resource, values] = pick(random, Object.entries(quotas))
      const hard = { [resource]: pick(random, values) }
      return restriction(hard, object('v1', 'ResourceQuota', `${namespace}/extra`, { spec: { hard } }))
    }
    case 'limitRange': {
      // With two LimitRanges that set container defaults, the API server picks either one.
      const limit = { type: namespace === tenant.appNamespace ? 'Pod' : 'Container', ...pick(random, limits) }
      return restriction(
        limit,
        object('v1', 'LimitRange', `${namespace}/extra`, { spec: { limits: [limit] } }),
      )
    }
    case 'policy': {
      const [matchRule, pod] = pick(random, [
        [rule('', 'pods', ['CREATE']), 'object'],
        [rule('apps', 'deployments'), 'object.spec.template'],
      ] as const)
      const expression = pick(random, podExpressions).replace('POD', pod)
      const action = pick(random, ['Deny', 'Deny', 'Deny', 'Warn'])
      return restriction(
        { action, expression },
        ...policyWithBinding(
          tenant,
          'extra',
          matchRule,
          { validations: [{ expression }] },
          { validationActions: [action] },
        ),
      )
    }
    case 'podSecurity': {
      const label = `pod-security.kubernetes.io/${pick(random, ['enforce', 'enforce', 'enforce', 'warn'])}`
      const level = pick(random, ['baseline', 'restricted'])
      return restriction(
        { [label]: level },
        withField(findManifest(tenant, 'Namespace', namespace), ['metadata', 'labels', label], level),
      )
    }
    case 'taint': {
      const taint = {
        key: 'maintenance',
        effect: pick(random, ['NoSchedule', 'NoExecute', 'PreferNoSchedule']),
      }
      return restriction(
        taint,
        withField(findManifest(tenant, 'Node', pick(random, tenant.nodes)), ['spec', 'taints', '1'], taint),
      )
    }
  }
}
