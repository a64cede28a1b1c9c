import type { SampleBuilder } from './builder.ts'
import { dayMs, makeObject, minuteMs, selectorWith } from './objects.ts'

type ObjectFields = Readonly<Record<string, unknown>>

const writeOperations = ['CREATE', 'UPDATE']
export const podRule = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: writeOperations,
  resources: ['pods'],
  scope: '*',
}
const deploymentRule = { ...podRule, apiGroups: ['apps'], resources: ['deployments'] }

export function matchConstraints(...resourceRules: readonly object[]): object {
  return { resourceRules, ...matchResources({}) }
}

interface PolicyOptions {
  readonly name: string
  readonly ageDays: number
  readonly generation?: number
  readonly spec: ObjectFields
  /** Overrides `typeChecking` and `observedGeneration`. */
  readonly status?: ObjectFields
}

export function addPolicy(
  builder: SampleBuilder,
  { name, ageDays, generation = 1, spec, status }: PolicyOptions,
): void {
  const created = builder.ago(ageDays * dayMs)
  const object = makeObject('ValidatingAdmissionPolicy', '', name, created, {
    labels: { team: 'platform' },
    generation,
    spec: { failurePolicy: 'Fail', ...spec },
    status: status ?? { observedGeneration: generation, typeChecking: {} },
  })
  builder.apply(object, { manager: 'kubectl-client-side-apply', controller: 'kube-controller-manager' })
}

export function addBinding(builder: SampleBuilder, name: string, ageDays: number, spec: ObjectFields): void {
  const created = builder.ago(ageDays * dayMs)
  const object = makeObject('ValidatingAdmissionPolicyBinding', '', name, created, {
    labels: { team: 'platform' },
    generation: 1,
    spec,
  })
  builder.apply(object, { manager: 'kubectl-client-side-apply' })
}

export function matchResources(namespaceSelector: object, objectSelector: object = {}): object {
  return { matchPolicy: 'Equivalent', namespaceSelector, objectSelector }
}

const matchTeam = (team: string): object => matchResources({ matchLabels: { team } })

/** Adds working validating policies and one example of each misconfiguration. */
export function addValidatingPolicies(builder: SampleBuilder): void {
  addReplicaLimits(builder)
  addTeamLabelPolicy(builder)
  addResourceChecks(builder)
  addLatestTagPolicy(builder)
  addRegistryPolicy(builder)
  addDeployWindow(builder)
  addIngressHosts(builder)
  addUnboundPolicyAndOrphanBinding(builder)
}

/** A valid policy with custom resource parameters and two bindings with different actions. */
function addReplicaLimits(builder: SampleBuilder): void {
  addPolicy(builder, {
    name: 'replica-limits',
    ageDays: 95,
    generation: 4,
    spec: {
      paramKind: { apiVersion: 'policy.lanternfish.example/v1', kind: 'ReplicaLimit' },
      matchConstraints: matchConstraints(deploymentRule),
      matchConditions: [
        {
          name: 'not-exempt',
          expression: '!(has(params.spec.exempt) && object.metadata.name in params.spec.exempt)',
        },
      ],
      variables: [{ name: 'replicas', expression: 'has(object.spec.replicas) ? object.spec.replicas : 1' }],
      validations: [
        {
          expression: 'variables.replicas <= params.spec.maxReplicas',
          messageExpression:
            '"deployment asks for " + string(variables.replicas) + " replicas, the limit of this namespace is " + string(params.spec.maxReplicas)',
          reason: 'Invalid',
        },
        {
          expression: '!has(params.spec.minReplicas) || variables.replicas >= params.spec.minReplicas',
          message: 'replicas are below the minimum for this namespace',
        },
      ],
      auditAnnotations: [{ key: 'asked-replicas', valueExpression: 'string(variables.replicas)' }],
    },
  })
  const parameters = { paramRef: { name: 'default', parameterNotFoundAction: 'Allow' } }
  addBinding(builder, 'replica-limits-shop', 95, {
    policyName: 'replica-limits',
    ...parameters,
    matchResources: matchTeam('shop'),
    validationActions: ['Deny', 'Audit'],
  })
  addBinding(builder, 'replica-limits-payments', 60, {
    policyName: 'replica-limits',
    ...parameters,
    matchResources: matchTeam('payments'),
    validationActions: ['Warn', 'Audit'],
  })
}

/** A valid policy without parameters that skips system namespaces. */
function addTeamLabelPolicy(builder: SampleBuilder): void {
  addPolicy(builder, {
    name: 'workloads-name-their-team',
    ageDays: 180,
    spec: {
      failurePolicy: 'Ignore',
      matchConstraints: {
        ...matchConstraints({ ...deploymentRule, resources: ['deployments', 'statefulsets', 'daemonsets'] }),
        excludeResourceRules: [{ ...deploymentRule, resources: ['deployments'], resourceNames: ['coredns'] }],
      },
      validations: [
        {
          expression: `has(object.metadata.labels) && 'team' in object.metadata.labels`,
          message: 'the team label is required',
          reason: 'Forbidden',
        },
      ],
    },
  })
  addBinding(builder, 'workloads-name-their-team', 180, {
    policyName: 'workloads-name-their-team',
    matchResources: matchResources(selectorWith('team', 'Exists')),
    validationActions: ['Deny'],
  })
}

/** Formats the CEL compiler's error for an undefined field. `column` is 1-based. */
function undefinedFieldError(field: string, expression: string, column: number): string {
  const pointer = `${'.'.repeat(column - 1)}^`
  return `ERROR: <input>:1:${column}: undefined field '${field}'\n | ${expression}\n | ${pointer}\n`
}

/** A policy with type-check warnings for its current generation. */
function addResourceChecks(builder: SampleBuilder): void {
  const memoryExpression =
    'object.spec.template.spec.containers.all(c, has(c.resources) && has(c.resources.limits) && "memory" in c.resources.limits)'
  const replicasExpression = 'object.spec.replica <= 20'
  // These warnings come from a real API server. It cannot type-check maps of quantities, so it also reports
  // the valid `limits` field.
  const prefix = 'apps/v1, Kind=Deployment: '
  const limitsWarning = `${prefix}${undefinedFieldError('limits', memoryExpression, 68)}${undefinedFieldError('limits', memoryExpression, 115)}`
  const replicaWarning = `${prefix}${undefinedFieldError('replica', replicasExpression, 12)}`
  addPolicy(builder, {
    name: 'resource-hygiene',
    ageDays: 25,
    generation: 2,
    spec: {
      matchConstraints: matchConstraints(deploymentRule),
      validations: [
        {
          expression: memoryExpression,
          message: 'every container needs a memory limit',
        },
        {
          expression: replicasExpression,
          message: 'more than 20 replicas requires a capacity review',
        },
      ],
    },
    status: {
      observedGeneration: 2,
      typeChecking: {
        expressionWarnings: [
          { fieldRef: 'spec.validations[0].expression', warning: limitsWarning },
          { fieldRef: 'spec.validations[1].expression', warning: replicaWarning },
        ],
      },
    },
  })
  addBinding(builder, 'resource-hygiene-shop', 25, {
    policyName: 'resource-hygiene',
    matchResources: matchTeam('shop'),
    validationActions: ['Warn'],
  })
}

/** A policy with a stale warning from an earlier generation. */
function addLatestTagPolicy(builder: SampleBuilder): void {
  const invalidExpression = `object.spec.container.all(c, !c.image.endsWith(':latest'))`
  const warning = `/v1, Kind=Pod: ${undefinedFieldError('container', invalidExpression, 12)}`
  addPolicy(builder, {
    name: 'no-latest-tag',
    ageDays: 48,
    generation: 3,
    spec: {
      matchConstraints: matchConstraints(podRule),
      validations: [
        {
          expression: `object.spec.containers.all(c, !c.image.endsWith(':latest') && c.image.contains(':'))`,
          message: 'images must have a tag other than latest',
        },
      ],
    },
    status: {
      observedGeneration: 2,
      typeChecking: { expressionWarnings: [{ fieldRef: 'spec.validations[0].expression', warning }] },
    },
  })
  addBinding(builder, 'no-latest-tag', 48, { policyName: 'no-latest-tag', validationActions: ['Deny'] })
}

/** A policy with a typo and `failurePolicy: Ignore`, so it never denies anything. */
function addRegistryPolicy(builder: SampleBuilder): void {
  const invalidExpression = `object.spec.template.spec.container.all(c, c.image.startsWith('registry.lanternfish.example/'))`
  const warning = `apps/v1, Kind=Deployment: ${undefinedFieldError('container', invalidExpression, 26)}`
  addPolicy(builder, {
    name: 'images-from-our-registry',
    ageDays: 31,
    spec: {
      failurePolicy: 'Ignore',
      matchConstraints: matchConstraints(deploymentRule),
      validations: [{ expression: invalidExpression, message: 'images must come from the company registry' }],
    },
    status: {
      observedGeneration: 1,
      typeChecking: { expressionWarnings: [{ fieldRef: 'spec.validations[0].expression', warning }] },
    },
  })
  addBinding(builder, 'images-from-our-registry', 31, {
    policyName: 'images-from-our-registry',
    matchResources: matchResources(selectorWith('team', 'Exists')),
    validationActions: ['Deny'],
  })
}

/** A policy whose parameter is missing, so it denies all Deployment updates in payments. */
function addDeployWindow(builder: SampleBuilder): void {
  addPolicy(builder, {
    name: 'deploy-window',
    ageDays: 70,
    spec: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: matchConstraints({ ...deploymentRule, operations: ['UPDATE'] }),
      validations: [
        {
          expression: `params.data.frozen != 'true'`,
          message: 'deployments are frozen',
          reason: 'Forbidden',
        },
      ],
    },
  })
  addBinding(builder, 'deploy-window-payments', (38 * minuteMs) / dayMs, {
    policyName: 'deploy-window',
    paramRef: { name: 'deploy-window', namespace: 'payments', parameterNotFoundAction: 'Deny' },
    matchResources: matchTeam('payments'),
    validationActions: ['Deny'],
  })
}

/** A policy with parameters chosen by selector. A request must pass for every matching ConfigMap. */
function addIngressHosts(builder: SampleBuilder): void {
  const created = builder.ago(33 * dayMs)
  const addHostsConfig = (name: string, domain: string): void => {
    builder.create('ConfigMap', 'platform', name, created, {
      labels: { team: 'platform', purpose: 'ingress-hosts' },
      data: { suffix: domain },
    })
  }
  addHostsConfig('ingress-hosts-public', '.lanternfish.example')
  addHostsConfig('ingress-hosts-internal', '.example')
  addPolicy(builder, {
    name: 'ingress-hosts',
    ageDays: 33,
    spec: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: matchConstraints({
        ...podRule,
        apiGroups: ['networking.k8s.io'],
        resources: ['ingresses'],
      }),
      validations: [
        {
          expression: 'object.spec.rules.all(r, has(r.host) && r.host.endsWith(params.data.suffix))',
          message: 'the host must be in a company domain',
        },
      ],
    },
  })
  addBinding(builder, 'ingress-hosts', 33, {
    policyName: 'ingress-hosts',
    paramRef: {
      selector: { matchLabels: { purpose: 'ingress-hosts' } },
      namespace: 'platform',
      parameterNotFoundAction: 'Deny',
    },
    validationActions: ['Deny'],
  })
}

function addUnboundPolicyAndOrphanBinding(builder: SampleBuilder): void {
  addPolicy(builder, {
    name: 'no-host-network',
    ageDays: 12,
    spec: {
      matchConstraints: matchConstraints(podRule),
      validations: [
        {
          expression: '!has(object.spec.hostNetwork) || object.spec.hostNetwork == false',
          message: 'Pods must not use hostNetwork',
        },
      ],
    },
  })
  addBinding(builder, 'owners-required', (9 * minuteMs) / dayMs, {
    policyName: 'owners-required',
    matchResources: matchTeam('platform'),
    validationActions: ['Deny'],
  })
}
