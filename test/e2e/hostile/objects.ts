import type { KubeObject } from '#shared/kube/index.ts'
import { isSoak } from '../../support/soak.ts'
import { allAttacks, attacks, hostileMap, megabyteString } from './strings.ts'

export interface ResourceEntry {
  readonly group: string
  readonly resource: string
  readonly object: KubeObject
}

const combinedAttacks = allAttacks.join(' ')
const createdAt = '2026-01-01T00:00:00Z'
let uidCounter = 0

interface ObjectIdentity {
  readonly apiVersion: string
  readonly kind: string
  readonly resource: string
  readonly name: string
  readonly namespace?: string
}

function createEntry(
  identity: ObjectIdentity,
  fields: Readonly<Record<string, unknown>>,
  metadata: object = {},
): ResourceEntry {
  uidCounter += 1
  const object = {
    apiVersion: identity.apiVersion,
    kind: identity.kind,
    metadata: {
      name: identity.name,
      ...(identity.namespace === undefined ? {} : { namespace: identity.namespace }),
      uid: `${attacks.image}-${uidCounter}`,
      creationTimestamp: createdAt,
      labels: hostileMap(attacks.svg),
      annotations: { ...hostileMap(combinedAttacks), 'deployment.kubernetes.io/revision': attacks.script },
      finalizers: [attacks.image],
      managedFields: [
        {
          manager: combinedAttacks,
          operation: 'Update',
          apiVersion: identity.apiVersion,
          time: createdAt,
          fieldsType: 'FieldsV1',
          fieldsV1: {
            'f:metadata': { 'f:labels': { [`f:${attacks.bidiOverride}`]: {}, 'f:__proto__': {} } },
          },
        },
      ],
      ...metadata,
    },
    ...fields,
  }
  const group = identity.apiVersion.includes('/') ? (identity.apiVersion.split('/')[0] ?? '') : ''
  return { group, resource: identity.resource, object: object as KubeObject }
}

const namespace = 'hostile'
const configMap = (name: string, data: object, metadata: object = {}): ResourceEntry =>
  createEntry(
    { apiVersion: 'v1', kind: 'ConfigMap', resource: 'configmaps', name, namespace },
    { data },
    metadata,
  )

function nestedObject(depth: number): object {
  let value: object = { end: attacks.image }
  for (let level = 0; level < depth; level++) value = { [level % 2 === 0 ? 'a' : '__proto__x']: value }
  return value
}

const malformedObjects: readonly object[] = [
  { metadata: { name: 'labels-as-text', namespace, labels: attacks.image, annotations: [1, null], uid: 7 } },
  {
    metadata: { name: 'null-parts', namespace, labels: null, ownerReferences: null, managedFields: 'x' },
    data: null,
  },
  {
    metadata: { name: 'list-data', namespace, creationTimestamp: attacks.script, generation: {} },
    data: [attacks.image],
  },
]

function pods(): readonly ResourceEntry[] {
  return allAttacks.map((name, index) =>
    createEntry(
      { apiVersion: 'v1', kind: 'Pod', resource: 'pods', name: `${name}-${index}`, namespace },
      {
        spec: {
          nodeName: combinedAttacks,
          containers: [
            {
              name,
              image: combinedAttacks,
              env: [{ name, value: combinedAttacks }],
              command: [combinedAttacks],
            },
          ],
          tolerations: [{ key: combinedAttacks, value: combinedAttacks }],
          nodeSelector: hostileMap('x'),
        },
        status: {
          phase: attacks.image,
          reason: attacks.terminal,
          message: combinedAttacks,
          podIP: attacks.bidiOverride,
          conditions: [
            {
              type: combinedAttacks,
              status: 'False',
              reason: attacks.svg,
              message: combinedAttacks,
              lastTransitionTime: createdAt,
            },
          ],
          containerStatuses: [
            {
              name,
              ready: false,
              restartCount: 3,
              state: { waiting: { reason: attacks.bidiOverride, message: combinedAttacks } },
            },
          ],
        },
      },
      {
        ownerReferences: [
          {
            apiVersion: 'apps/v1',
            kind: 'ReplicaSet',
            name: combinedAttacks,
            uid: 'owner',
            controller: true,
          },
        ],
      },
    ),
  )
}

function workloads(): readonly ResourceEntry[] {
  const template = {
    metadata: { labels: hostileMap('x') },
    spec: { containers: [{ name: combinedAttacks, image: combinedAttacks }] },
  }
  const deployment = createEntry(
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      resource: 'deployments',
      name: attacks.bidiOverride,
      namespace,
    },
    {
      spec: { replicas: 1, selector: { matchLabels: hostileMap('x') }, template },
      status: {
        conditions: [
          { type: 'Progressing', status: 'True', reason: combinedAttacks, message: combinedAttacks },
        ],
      },
    },
    { uid: 'deployment' },
  )
  const replicaSets = [1, 2].map(revision =>
    createEntry(
      {
        apiVersion: 'apps/v1',
        kind: 'ReplicaSet',
        resource: 'replicasets',
        name: `${attacks.image}${revision}`,
        namespace,
      },
      {
        spec: {
          replicas: 1,
          selector: { matchLabels: hostileMap('x') },
          template: { ...template, metadata: { labels: hostileMap(String(revision)) } },
        },
      },
      {
        uid: `set-${revision}`,
        annotations: {
          'deployment.kubernetes.io/revision': String(revision),
          'kubernetes.io/change-cause': combinedAttacks,
        },
        ownerReferences: [
          {
            apiVersion: 'apps/v1',
            kind: 'Deployment',
            name: attacks.bidiOverride,
            uid: 'deployment',
            controller: true,
          },
        ],
      },
    ),
  )
  const event = createEntry(
    { apiVersion: 'v1', kind: 'Event', resource: 'events', name: attacks.zeroWidth, namespace },
    {
      type: attacks.image,
      reason: attacks.bidiOverride,
      message: combinedAttacks,
      source: { component: combinedAttacks, host: combinedAttacks },
      involvedObject: {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        name: attacks.bidiOverride,
        namespace,
        uid: 'deployment',
      },
      firstTimestamp: createdAt,
      lastTimestamp: createdAt,
      count: 3,
    },
  )
  return [deployment, ...replicaSets, event]
}

const admissionApiVersion = 'admissionregistration.k8s.io/v1'
const rules = [
  {
    apiGroups: [combinedAttacks],
    apiVersions: ['*'],
    operations: ['CREATE'],
    resources: [attacks.image],
    resourceNames: [attacks.bidiOverride],
    scope: '*',
  },
]
const selector = {
  matchExpressions: [{ key: attacks.bidiOverride, operator: 'In', values: [combinedAttacks] }],
}

function admissionObjects(): readonly ResourceEntry[] {
  const webhook = (name: string, clientConfig: object): object => ({
    name,
    clientConfig,
    rules,
    failurePolicy: attacks.bidiOverride,
    matchPolicy: attacks.image,
    sideEffects: attacks.terminal,
    timeoutSeconds: attacks.script,
    admissionReviewVersions: [combinedAttacks],
    namespaceSelector: selector,
    objectSelector: selector,
    matchConditions: [{ name: combinedAttacks, expression: combinedAttacks }],
  })
  const configuration = (kind: string, resource: string): ResourceEntry =>
    createEntry(
      { apiVersion: admissionApiVersion, kind, resource, name: attacks.bidiOverride },
      {
        webhooks: [
          webhook(attacks.image, { url: attacks.link, caBundle: attacks.script }),
          webhook(attacks.zeroWidth, { url: `https://evil.example/${combinedAttacks}` }),
          webhook(attacks.terminal, {
            service: { namespace: combinedAttacks, name: combinedAttacks, path: combinedAttacks, port: 1 },
            caBundle: 'AAAA',
          }),
        ],
      },
    )
  const policy = createEntry(
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingAdmissionPolicy',
      resource: 'validatingadmissionpolicies',
      name: attacks.bidiOverride,
    },
    {
      spec: {
        failurePolicy: attacks.image,
        paramKind: { apiVersion: combinedAttacks, kind: attacks.bidiOverride },
        matchConstraints: { resourceRules: rules, namespaceSelector: selector, objectSelector: selector },
        matchConditions: [{ name: combinedAttacks, expression: combinedAttacks }],
        variables: [{ name: combinedAttacks, expression: combinedAttacks }],
        validations: [
          {
            expression: combinedAttacks,
            message: combinedAttacks,
            messageExpression: combinedAttacks,
            reason: combinedAttacks,
          },
        ],
        auditAnnotations: [{ key: combinedAttacks, valueExpression: combinedAttacks }],
      },
      status: {
        typeChecking: { expressionWarnings: [{ fieldRef: combinedAttacks, warning: combinedAttacks }] },
      },
    },
  )
  const binding = createEntry(
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      resource: 'validatingadmissionpolicybindings',
      name: attacks.svg,
    },
    {
      spec: {
        policyName: attacks.bidiOverride,
        validationActions: [attacks.image, attacks.bidiOverride],
        paramRef: {
          name: combinedAttacks,
          namespace: attacks.bidiOverride,
          parameterNotFoundAction: combinedAttacks,
        },
        matchResources: { resourceRules: rules, namespaceSelector: selector },
      },
    },
  )
  return [
    configuration('MutatingWebhookConfiguration', 'mutatingwebhookconfigurations'),
    configuration('ValidatingWebhookConfiguration', 'validatingwebhookconfigurations'),
    policy,
    binding,
  ]
}

/** Objects with megabyte-long values in fields that are normally short. */
function oversizedObjects(): readonly ResourceEntry[] {
  const condition = {
    type: 'Ready',
    status: 'False',
    reason: megabyteString,
    message: megabyteString,
    lastTransitionTime: createdAt,
  }
  return [
    createEntry(
      { apiVersion: 'v1', kind: 'Pod', resource: 'pods', name: 'mega', namespace },
      {
        spec: { containers: [{ name: 'main', image: megabyteString }] },
        status: { phase: megabyteString, conditions: [condition] },
      },
      { labels: { mega: megabyteString }, annotations: {} },
    ),
    createEntry(
      { apiVersion: 'v1', kind: 'Event', resource: 'events', name: 'mega', namespace },
      {
        type: megabyteString,
        reason: megabyteString,
        message: megabyteString,
        involvedObject: { apiVersion: 'v1', kind: 'Pod', name: 'mega', namespace },
      },
    ),
  ]
}

/** Returns objects with names, keys, values and shapes that a real API server would reject. */
export function hostileObjects(): readonly ResourceEntry[] {
  const manyKeys = Object.fromEntries(
    Array.from({ length: 5500 }, (_, index) => [`key-${index}<b>`, `value ${index}`]),
  )
  return [
    ...allAttacks.map(name => configMap(name, hostileMap(name))),
    configMap('crowded', manyKeys),
    configMap('mega', { value: megabyteString }, { annotations: { mega: megabyteString } }),
    configMap('nested', nestedObject(2000)),
    ...oversizedObjects(),
    configMap(
      'many-labels',
      {},
      {
        labels: Object.fromEntries(
          Array.from({ length: isSoak ? 2000 : 200 }, (_, n) => [`l${n}`, attacks.image]),
        ),
      },
    ),
    ...malformedObjects.map(object => ({
      group: '',
      resource: 'configmaps',
      object: { apiVersion: 'v1', kind: 'ConfigMap', ...object } as unknown as KubeObject,
    })),
    ...[namespace, attacks.bidiOverride, attacks.image].map(name =>
      createEntry(
        { apiVersion: 'v1', kind: 'Namespace', resource: 'namespaces', name },
        { status: { phase: attacks.svg } },
      ),
    ),
    createEntry(
      { apiVersion: 'v1', kind: 'Secret', resource: 'secrets', name: attacks.image, namespace },
      {
        type: combinedAttacks,
        data: { [attacks.bidiOverride]: attacks.script, [attacks.image]: 'not base64 \u202E' },
      },
    ),
    ...pods(),
    ...workloads(),
    ...admissionObjects(),
  ]
}
