export const admissionApiVersion = 'admissionregistration.k8s.io/v1'
/** Limits the policies and webhooks of the trace tests to labeled namespaces. */
export const namespaceSelector = { matchLabels: { traced: 'yes' } }

/** Builds policies that deny, warn or mutate depending on a ConfigMap's name and data. */
export function policies(): readonly object[] {
  const hasData = 'has(object.data) && '
  return [
    ...policy('forbidden', `!(${hasData}"forbidden" in object.data)`, {
      message: 'the forbidden key is not allowed',
    }),
    ...policy('names', 'object.metadata.name.size() < 20', {
      messageExpression:
        "object.metadata.name + ' is ' + string(object.metadata.name.size()) + ' characters long'",
    }),
    ...policy('legacy', `!(${hasData}"legacy" in object.data)`, { message: 'deprecated key' }, undefined, [
      'Warn',
    ]),
    ...policy(
      'frozen',
      'oldObject == null || !has(oldObject.data) || !("frozen" in oldObject.data) || !has(object.data) || !("frozen" in object.data) || oldObject.data.frozen == object.data.frozen',
      {
        message: 'the frozen key is immutable',
      },
    ),
    ...policy('critical', 'oldObject.metadata.name != "critical"', { message: 'cannot be deleted' }, [
      'DELETE',
    ]),
    {
      apiVersion: admissionApiVersion,
      kind: 'MutatingAdmissionPolicy',
      metadata: { name: 'labels' },
      spec: {
        reinvocationPolicy: 'Never',
        matchConstraints: {
          namespaceSelector,
          resourceRules: [
            { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
          ],
        },
        matchConditions: [{ name: 'has-label-key', expression: `${hasData}"label" in object.data` }],
        mutations: [
          {
            patchType: 'ApplyConfiguration',
            applyConfiguration: {
              expression: 'Object{metadata: Object.metadata{labels: {"injected": object.data.label}}}',
            },
          },
        ],
      },
    },
    {
      apiVersion: admissionApiVersion,
      kind: 'MutatingAdmissionPolicyBinding',
      metadata: { name: 'labels' },
      spec: { policyName: 'labels' },
    },
  ]
}

export function policy(
  name: string,
  expression: string,
  validation: object,
  operations = ['CREATE', 'UPDATE'],
  actions = ['Deny'],
) {
  return [
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name },
      spec: {
        matchConstraints: {
          namespaceSelector,
          resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations, resources: ['configmaps'] }],
        },
        validations: [{ expression, ...validation }],
      },
    },
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name },
      spec: { policyName: name, validationActions: actions },
    },
  ]
}
