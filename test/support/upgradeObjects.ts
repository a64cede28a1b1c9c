/** A CRD and its dependents, for the tests of `check-upgrade`. */
export const gadgetGroup = 'upgrade.example.com'
export const gadgetFields = { size: { type: 'integer', maximum: 10 }, color: { type: 'string' } }

/** The first version is the storage version. */
export function gadgetCrd({
  fields = gadgetFields as object,
  versions = ['v1', 'v1beta1'],
  unserved = '',
  spec = {},
} = {}) {
  const openAPIV3Schema = { type: 'object', properties: { spec: { type: 'object', properties: fields } } }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `gadgets.${gadgetGroup}` },
    spec: {
      group: gadgetGroup,
      scope: 'Namespaced',
      names: { kind: 'Gadget', plural: 'gadgets' },
      versions: versions.map((name, index) => ({
        name,
        served: name !== unserved,
        storage: index === 0,
        schema: { openAPIV3Schema },
      })),
      ...spec,
    },
  }
}

export function gadget(name: string, spec: object, version = 'v1', namespace = 'default') {
  return { apiVersion: `${gadgetGroup}/${version}`, kind: 'Gadget', metadata: { name, namespace }, spec }
}

export function createRule(apiVersions: string[], group = gadgetGroup, resource = 'gadgets') {
  return { operations: ['CREATE'], apiGroups: [group], apiVersions, resources: [resource] }
}

export function boundPolicy(
  name: string,
  rule: object,
  { expression = 'true', matchPolicy = 'Equivalent', spec = {} } = {},
) {
  const base = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } }
  return [
    {
      ...base,
      kind: 'ValidatingAdmissionPolicy',
      spec: {
        matchConstraints: { matchPolicy, resourceRules: [rule] },
        validations: [{ expression }],
        ...spec,
      },
    },
    {
      ...base,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: { policyName: name, validationActions: ['Deny'] },
    },
  ]
}

export function webhookConfiguration(
  name: string,
  rule: object,
  clientConfig: object,
  failurePolicy = 'Fail',
) {
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name },
    webhooks: [
      {
        name: `${name}.example.com`,
        rules: [rule],
        clientConfig,
        failurePolicy,
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
      },
    ],
  }
}

export const toManifest = (...objects: object[]) =>
  objects.map(object => `---\n${JSON.stringify(object)}\n`).join('')

/** Removes `compression` from the sample's BackupSchedule CRD, and lowers a maximum. */
export const sampleCrdUpgrade = toManifest({
  ...gadgetCrd({
    fields: { schedule: { type: 'string' }, retentionDays: { type: 'integer', minimum: 1, maximum: 90 } },
    versions: ['v1', 'v1alpha1'],
    spec: {
      group: 'ops.example.com',
      names: { kind: 'BackupSchedule', plural: 'backupschedules', shortNames: ['bks'] },
    },
  }),
  metadata: { name: 'backupschedules.ops.example.com' },
})
