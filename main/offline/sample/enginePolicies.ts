/**
 * Sample Kyverno and Gatekeeper policies, with their audit results and the objects they check in the `labs`
 * namespace.
 */
import type { KubeObject } from '#shared/kube/index.ts'
import { registry, type SampleBuilder } from './builder.ts'
import type { SampleKindName } from './kinds.ts'
import { dayMs, makeObject, minuteMs, type ObjectFields, toTimestamp } from './objects.ts'
import { labsSelector } from './policyEngines.ts'
import { addDeployment } from './workloads.ts'

export const engineMessages = {
  owner: 'Pods need an owner label.',
  dataClass:
    'validation error: ConfigMaps need a data-class label. rule check-label failed at path /metadata/labels/',
  expires: 'The annotation expires is required.',
  registry: (image: string): string => `Image ${image} is not from an allowed registry.`,
}

const notebookImage = 'images.vendor.example/notebook'
const operations = ['CREATE', 'UPDATE']

type AddObject = (kind: SampleKindName, namespace: string, name: string, content: ObjectFields) => KubeObject

const catalogMessage = 'The data set is not in the catalog.'

export function addEnginePolicies(builder: SampleBuilder): void {
  const created = builder.ago(30 * dayMs)
  const add: AddObject = (kind, namespace, name, content) => {
    const object = makeObject(kind, namespace, name, created, { generation: 1, ...content })
    builder.apply(object, { controller: 'policy-controller' })
    return object
  }
  // These objects are older than the policies. The Deployments are scaled to zero.
  const addLabsDeployment = (name: string, image: string): KubeObject =>
    addDeployment(builder, {
      namespace: 'labs',
      team: 'labs',
      name,
      ageMs: 60 * dayMs,
      image,
      imageTags: ['2.1.0'],
      replicas: 0,
      container: { name },
    })
  const notebook = addLabsDeployment('notebook', notebookImage)
  const oldReport = addLabsDeployment('old-report', `${registry}/labs/old-report`)
  const datasets = makeObject('ConfigMap', 'labs', 'datasets', builder.ago(60 * dayMs), {
    data: { orders: 's3://labs/orders' },
  })
  builder.apply(datasets, { time: builder.ago(60 * dayMs) })
  addKyvernoPolicies(add, toTimestamp(created))
  addGatekeeperPolicies(add, toTimestamp(builder.ago(1 * minuteMs)))
  const ownerPolicy = { policy: 'require-owner', source: 'KyvernoValidatingPolicy' }
  addReport(builder, notebook, { ...ownerPolicy, result: 'fail', message: engineMessages.owner })
  addReport(builder, oldReport, {
    ...ownerPolicy,
    result: 'skip',
    message: 'rule is skipped due to policy exception: labs/old-report',
  })
  const dataClass = { policy: 'require-data-class', source: 'kyverno', result: 'fail' }
  addReport(
    builder,
    datasets,
    { ...dataClass, rule: 'check-label', message: engineMessages.dataClass },
    { ...dataClass, rule: 'check-catalog', message: catalogMessage },
  )
}

function addKyvernoPolicies(add: AddObject, lastTransitionTime: string): void {
  const makeReadyConditions = (type: string): readonly object[] => [
    { type, status: 'True', reason: 'Succeeded', message: 'Ready', lastTransitionTime },
  ]
  const status = {
    conditionStatus: { ready: true, conditions: makeReadyConditions('WebhookConfigured') },
    generated: false,
  }
  const makeMatchConstraints = (group: string, resource: string): object => ({
    namespaceSelector: labsSelector,
    resourceRules: [{ apiGroups: [group], apiVersions: ['v1'], operations, resources: [resource] }],
  })
  add('ValidatingPolicy', '', 'require-owner', {
    spec: {
      validationActions: ['Deny'],
      autogen: { podControllers: { controllers: ['deployments'] } },
      matchConstraints: makeMatchConstraints('', 'pods'),
      validations: [
        {
          expression: "has(object.metadata.labels) && 'owner' in object.metadata.labels",
          message: engineMessages.owner,
        },
      ],
    },
    status,
  })
  add('PolicyException', 'labs', 'old-report', {
    spec: {
      policyRefs: [{ kind: 'ValidatingPolicy', name: 'require-owner' }],
      matchConditions: [{ name: 'old-report', expression: "object.metadata.name.startsWith('old-report')" }],
    },
  })
  addMutatingPolicy(add, makeMatchConstraints('apps', 'deployments'), status)
  const match = { any: [{ resources: { kinds: ['ConfigMap'], namespaces: ['labs'], operations } }] }
  add('ClusterPolicy', '', 'require-data-class', {
    spec: {
      rules: [
        {
          name: 'check-label',
          match,
          validate: {
            failureAction: 'Enforce',
            message: 'ConfigMaps need a data-class label.',
            pattern: { metadata: { labels: { 'data-class': '?*' } } },
          },
        },
        // Gatehouse does not evaluate this rule, because it calls a service.
        {
          name: 'check-catalog',
          match,
          context: [
            { name: 'entry', apiCall: { service: { url: 'http://catalog.labs/{{ request.name }}' } } },
          ],
          validate: { message: catalogMessage, pattern: { metadata: { name: '{{ entry.name }}' } } },
        },
      ],
    },
    status: { conditions: makeReadyConditions('Ready') },
  })
}

/** A MutatingPolicy that Kyverno runs as a MutatingAdmissionPolicy, not through its webhook. */
function addMutatingPolicy(add: AddObject, match: object, status: object): void {
  const expression = "Object{metadata: Object.metadata{labels: {'cost-center': 'research'}}}"
  const spec = {
    matchConstraints: { ...match, matchPolicy: 'Equivalent', objectSelector: {} },
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
    failurePolicy: 'Fail',
    reinvocationPolicy: 'Never',
  }
  const owner = add('MutatingPolicy', '', 'add-cost-center', {
    spec: { ...spec, autogen: { mutatingAdmissionPolicy: { enabled: true } } },
    status: { ...status, generated: true },
  })
  const policyName = 'mpol-add-cost-center'
  add('MutatingAdmissionPolicy', '', policyName, { owner, spec })
  add('MutatingAdmissionPolicyBinding', '', `${policyName}-binding`, { owner, spec: { policyName } })
}

const registryRego = `package allowedregistry

violation[{"msg": msg}] {
  image := input.review.object.spec.template.spec.containers[_].image
  not startswith(image, input.parameters.prefix)
  msg := sprintf("Image %v is not from an allowed registry.", [image])
}
`

function addGatekeeperPolicies(add: AddObject, auditTimestamp: string): void {
  const target = 'admission.k8s.gatekeeper.sh'
  const podStatus = { id: 'gatekeeper', observedGeneration: 1 }
  const addTemplate = (kind: SampleKindName, parameter: string, code: object): void => {
    const openAPIV3Schema = { type: 'object', properties: { [parameter]: { type: 'string' } } }
    add('ConstraintTemplate', '', kind.toLowerCase(), {
      spec: {
        crd: { spec: { names: { kind }, validation: { openAPIV3Schema } } },
        targets: [{ target, ...code }],
      },
      status: { created: true, byPod: [podStatus] },
    })
  }
  const addConstraint = (
    kind: SampleKindName,
    name: string,
    spec: { readonly enforcementAction: string; readonly parameters: object },
    messagesByDeployment: Readonly<Record<string, string>>,
  ): void => {
    const violations = Object.entries(messagesByDeployment).map(([deployment, message]) => ({
      enforcementAction: spec.enforcementAction,
      group: 'apps',
      version: 'v1',
      kind: 'Deployment',
      namespace: 'labs',
      name: deployment,
      message,
    }))
    add(kind, '', name, {
      spec: {
        ...spec,
        match: { kinds: [{ apiGroups: ['apps'], kinds: ['Deployment'] }], namespaces: ['labs'] },
      },
      status: {
        auditTimestamp,
        byPod: [{ ...podStatus, enforced: true }],
        totalViolations: violations.length,
        violations,
      },
    })
  }
  const validations = [
    {
      expression:
        'has(variables.anyObject.metadata.annotations) && variables.params.key in variables.anyObject.metadata.annotations',
      messageExpression: "'The annotation ' + variables.params.key + ' is required.'",
    },
  ]
  addTemplate('RequiredAnnotation', 'key', {
    code: [{ engine: 'K8sNativeValidation', source: { validations } }],
  })
  addConstraint(
    'RequiredAnnotation',
    'labs-expiry',
    { enforcementAction: 'deny', parameters: { key: 'expires' } },
    { notebook: engineMessages.expires, 'old-report': engineMessages.expires },
  )
  addTemplate('AllowedRegistry', 'prefix', { rego: registryRego })
  addConstraint(
    'AllowedRegistry',
    'labs-registry',
    { enforcementAction: 'warn', parameters: { prefix: `${registry}/` } },
    { notebook: engineMessages.registry(`${notebookImage}:2.1.0`) },
  )
}

/** Kyverno writes one report per object, named after the object's UID. */
function addReport(
  builder: SampleBuilder,
  object: KubeObject,
  ...results: readonly Readonly<Record<string, string>>[]
): void {
  const { apiVersion, kind, metadata } = object
  const { name, namespace = '', uid = '' } = metadata
  const scannedAt = builder.ago(20 * minuteMs)
  const report = makeObject('PolicyReport', namespace, uid, builder.ago(30 * dayMs), {
    labels: { 'app.kubernetes.io/managed-by': 'kyverno' },
    scope: { apiVersion, kind, namespace, name, uid },
    results: results.map(item => ({
      ...item,
      scored: true,
      timestamp: { seconds: scannedAt / 1000, nanos: 0 },
    })),
    summary: { pass: 0, fail: 0, warn: 0, error: 0, skip: 0, [results[0]?.result ?? '']: results.length },
  })
  builder.apply(report, { manager: 'reports-controller', time: scannedAt })
}
