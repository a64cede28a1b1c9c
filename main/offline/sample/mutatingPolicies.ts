import type { Fields } from '#shared/kube/index.ts'
import { registry, type SampleBuilder } from './builder.ts'
import { dayMs, makeObject, selectorWith } from './objects.ts'
import { matchConstraints, matchResources, podRule } from './validatingPolicies.ts'

type PolicySpec = Fields & { readonly binding: Fields }

function addPolicy(
  builder: SampleBuilder,
  name: string,
  ageDays: number,
  { binding, ...spec }: PolicySpec,
): void {
  const created = builder.ago(ageDays * dayMs)
  const labels = { team: 'platform' }
  const policy = makeObject('MutatingAdmissionPolicy', '', name, created, { labels, generation: 1, spec })
  const policyBinding = makeObject('MutatingAdmissionPolicyBinding', '', name, created, {
    labels,
    generation: 1,
    spec: { policyName: name, ...binding },
  })
  for (const object of [policy, policyBinding])
    builder.apply(object, { manager: 'kubectl-client-side-apply' })
}

const podCreateConstraints = matchConstraints({ ...podRule, operations: ['CREATE'] })

/** Mutating policies of both patch types. */
export function addMutatingPolicies(builder: SampleBuilder): void {
  addPolicy(builder, 'spread-over-zones', 64, {
    matchConstraints: podCreateConstraints,
    matchConditions: [{ name: 'not-spread-yet', expression: '!has(object.spec.topologySpreadConstraints)' }],
    mutations: [
      {
        patchType: 'JSONPatch',
        jsonPatch: {
          // Uses two patches, because the 1.36 API server panics on a list of these objects.
          expression: `[JSONPatch{op: "add", path: "/spec/topologySpreadConstraints", value: []}, JSONPatch{op: "add", path: "/spec/topologySpreadConstraints/-", value: Object.spec.topologySpreadConstraints{maxSkew: 1, topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "ScheduleAnyway", labelSelector: Object.spec.topologySpreadConstraints.labelSelector{matchLabels: {"app.kubernetes.io/name": object.metadata.?labels[?"app.kubernetes.io/name"].orValue("")}}}}]`,
        },
      },
    ],
    failurePolicy: 'Ignore',
    reinvocationPolicy: 'Never',
    binding: { matchResources: matchResources(selectorWith('team', 'In', ['shop', 'payments'])) },
  })
  addPolicy(builder, 'pods-carry-their-team', 120, {
    paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
    variables: [{ name: 'team', expression: `params.data[?'team'].orValue('unknown')` }],
    matchConstraints: podCreateConstraints,
    matchConditions: [
      {
        name: 'no-team-yet',
        expression: `!has(object.metadata.labels) || !('team' in object.metadata.labels)`,
      },
    ],
    mutations: [
      {
        patchType: 'ApplyConfiguration',
        applyConfiguration: {
          expression: 'Object{metadata: Object.metadata{labels: {"team": variables.team}}}',
        },
      },
    ],
    failurePolicy: 'Fail',
    reinvocationPolicy: 'IfNeeded',
    binding: { paramRef: { name: 'team-defaults', namespace: 'platform', parameterNotFoundAction: 'Allow' } },
  })
  addLogShippingPolicy(builder)
  const created = builder.ago(120 * dayMs)
  builder.create('ConfigMap', 'platform', 'team-defaults', created, {
    labels: { team: 'platform' },
    data: { team: 'platform' },
  })
}

/**
 * Injects a container with a `latest` image, which `no-latest-tag` denies. Each policy is valid, but they
 * conflict.
 */
function addLogShippingPolicy(builder: SampleBuilder): void {
  const containerType = 'Object.spec.containers'
  const resources = `${containerType}.resources{requests: {"cpu": "10m", "memory": "24Mi"}, limits: {"memory": "48Mi"}}`
  const securityContext = `${containerType}.securityContext{allowPrivilegeEscalation: false, runAsNonRoot: true, capabilities: ${containerType}.securityContext.capabilities{drop: ["ALL"]}, seccompProfile: ${containerType}.securityContext.seccompProfile{type: "RuntimeDefault"}}`
  const shipper = `${containerType}{name: "log-shipper", image: "${registry}/platform/log-shipper:latest", resources: ${resources}, securityContext: ${securityContext}}`
  addPolicy(builder, 'ship-logs', 9, {
    matchConstraints: podCreateConstraints,
    matchConditions: [
      {
        name: 'not-shipped-yet',
        expression: '!object.spec.containers.exists(c, c.name == "log-shipper")',
      },
    ],
    mutations: [
      {
        patchType: 'JSONPatch',
        jsonPatch: {
          expression: `[JSONPatch{op: "add", path: "/spec/containers/-", value: ${shipper}}]`,
        },
      },
    ],
    failurePolicy: 'Fail',
    reinvocationPolicy: 'Never',
    binding: {
      matchResources: matchResources({ matchLabels: { team: 'shop' } }, { matchLabels: { logs: 'ship' } }),
    },
  })
}
