/** Unusual and invalid webhook responses. Each is sent to the API server and compared with the prediction. */
import type { KubeObject } from '#shared/kube/index.ts'
import type { ScriptedResponse } from '../cluster/harness/index.ts'
import { type AdmissionCase, hookCaBundle, hookUrl, type Variant } from './case.ts'

const setField = (path: string, value: unknown): ScriptedResponse => ({ patch: [{ op: 'add', path, value }] })
const addLabel = { op: 'add', path: '/metadata/labels', value: { added: 'yes' } }

const responses: Record<string, ScriptedResponse> = {
  'valid-patch': { patch: [addLabel] },
  'text-patch': { patchRaw: 'nonsense' },
  'null-patch': { patchRaw: 'null' },
  'empty-patch': { patchRaw: '[]' },
  'object-patch': { patchRaw: '{"op":"add"}' },
  'truncated-patch': { patchRaw: '[{"op":' },
  'number-operation': { patchRaw: '[1]' },
  'null-operation': { patchRaw: '[null]' },
  'unknown-operation': { patch: [{ op: 'merge', path: '/data' }] },
  'failed-test': { patch: [{ op: 'test', path: '/metadata/name', value: 'other' }] },
  'wrong-type': setField('/metadata/labels', 'text'),
  'wrong-value-type': setField('/metadata/labels', { count: 1 }),
  'invalid-label': setField('/metadata/labels', { 'not a key': 'x' }),
  'unknown-field': setField('/unknown', 1),
  'other-kind': setField('/kind', 'Secret'),
  'unknown-kind': setField('/kind', 'Nothing'),
  'no-kind': { patch: [{ op: 'remove', path: '/kind' }] },
  'other-version': setField('/apiVersion', 'v2'),
  'other-name': setField('/metadata/name', 'other'),
  'other-namespace': setField('/metadata/namespace', 'default'),
  'no-namespace': { patch: [{ op: 'remove', path: '/metadata/namespace' }] },
  'no-metadata': { patch: [{ op: 'remove', path: '/metadata' }] },
  'list-document': { patch: [{ op: 'replace', path: '', value: [] }] },
  'invalid-managed-fields': setField('/metadata/managedFields', [{ manager: 'x', operation: 'Other' }]),
  'denied-with-patch': { allowed: false, patch: [addLabel], warnings: ['a warning'] },
  'denied-with-causes': {
    allowed: false,
    status: {
      code: 422,
      reason: 'Invalid',
      message: 'too big',
      details: { causes: [{ reason: 'FieldValueInvalid', message: 'too big', field: 'data.k' }] },
    },
  },
  'denied-with-reason': { allowed: false, status: { code: 200, reason: 'Forbidden' } },
  'allowed-with-status': { status: { code: 403, message: 'ignored' } },
  'http-error': { httpStatus: 500, body: 'broken' },
}

const crd: KubeObject = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'samples.responses.example.com' },
  spec: {
    group: 'responses.example.com',
    scope: 'Namespaced',
    names: { plural: 'samples', kind: 'Sample' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: { data: { type: 'object', additionalProperties: { type: 'string' } } },
          },
        },
      },
    ],
  },
}

const targets = [
  { group: '', resource: 'configmaps', apiVersion: 'v1', kind: 'ConfigMap' },
  {
    group: 'responses.example.com',
    resource: 'samples',
    apiVersion: 'responses.example.com/v1',
    kind: 'Sample',
  },
]

/** One namespace and webhook configuration. Each webhook matches only the object named after it. */
function variant(phase: 'Mutating' | 'Validating', failurePolicy: 'Fail' | 'Ignore'): Variant {
  const id = `responses-${phase}-${failurePolicy}`.toLowerCase()
  const prefix = phase === 'Mutating' ? 'm' : 'v'
  const names = Object.keys(responses)
  const webhooks = names.map(name => ({
    name: `${name}.responses.example.com`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    failurePolicy,
    clientConfig: { url: `${hookUrl}/${id}/${prefix}-${name}`, caBundle: hookCaBundle },
    rules: [
      { apiGroups: ['*'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps', 'samples'] },
    ],
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': id } },
    matchConditions: [{ name: 'named', expression: `request.name == '${name}'` }],
  }))
  return {
    id,
    setup: [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: id } },
      crd,
      {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: `${phase}WebhookConfiguration`,
        metadata: { name: id },
        webhooks,
      },
    ],
    wait: [{ path: '/apis/responses.example.com/v1/samples', code: 200 }],
    webhookAnswers: Object.fromEntries(
      Object.entries(responses).map(([name, response]) => [`${prefix}-${name}`, response]),
    ),
    requests: names.flatMap(name =>
      targets.map(({ group, resource, apiVersion, kind }) => ({
        id: `${name}-${resource}`,
        operation: 'create',
        group,
        version: 'v1',
        resource,
        namespace: id,
        name,
        dryRun: true,
        object: { apiVersion, kind, metadata: { name, namespace: id }, data: { k: 'v' } },
        // The API server's response is the expectation. `calls` makes the test record the webhook calls.
        expect: { outcome: 'called', calls: [] },
      })),
    ),
  }
}

export const webhookResponseCase: AdmissionCase = {
  id: 'responses',
  class: 'S', // The class of cases that need a responding webhook.
  text: 'unusual and invalid webhook responses',
  variants: [
    variant('Mutating', 'Fail'),
    variant('Mutating', 'Ignore'),
    variant('Validating', 'Fail'),
    variant('Validating', 'Ignore'),
  ],
}
