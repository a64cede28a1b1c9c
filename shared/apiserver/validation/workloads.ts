import { notSupported } from '#shared/apiserver/schema/problem.ts'
import {
  fieldsOf,
  type LabelSelectorObject,
  matchesLabels,
  stringMapAt,
  toLabelSelector,
} from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import { countOrPercent, dnsLabel, labelSelector, max100Percent } from './formats.ts'
import { podTemplate, templateMetadata } from './pods.ts'
import {
  type Check,
  each,
  forbidden,
  ifChanged,
  immutable,
  invalidIf,
  nonNegative,
  onCreate,
  oneOf,
  optional,
  type Result,
  type Rule,
  required,
  sameRuleFor,
  sinceVersion,
  validate,
  when,
} from './rules.ts'
import { pvcSpecRule } from './storage.ts'

const labelMismatch = (spec: Field): Result =>
  spec.get('template.metadata.labels').invalid('`selector` does not match template `labels`')

const hasValidSelector = (spec: Field): boolean => validate(labelSelector, spec.get('selector')).length === 0

/** The selector must match the labels of the Pod template. A missing selector matches nothing. */
export const selectsTemplate: Check = when(hasValidSelector, spec => {
  if (!spec.has('selector')) return labelMismatch(spec)
  const parsed = toLabelSelector(spec.get('selector').value as LabelSelectorObject)
  const labels = stringMapAt(spec.value, 'template', 'metadata', 'labels') ?? {}
  return parsed.ok && !matchesLabels(parsed.selector, labels) && labelMismatch(spec)
})

const nonEmptySelector = (kind: string): Rule => [
  labelSelector,
  invalidIf(
    field => field.get('matchLabels').isEmpty && field.get('matchExpressions').isEmpty,
    `empty selector is invalid for ${kind}`,
  ),
]

const longRunningPod = (kind: string): Rule => ({
  'template.spec': {
    restartPolicy: oneOf('Always'),
    activeDeadlineSeconds: forbidden(`activeDeadlineSeconds in ${kind} is not Supported`),
  },
})

const countRules = sameRuleFor('replicas minReadySeconds', nonNegative)

const replicatedSpec = (kind: string): Rule => [
  countRules,
  { selector: required(nonEmptySelector(kind)) },
  when(hasValidSelector, [selectsTemplate, { template: podTemplate }, longRunningPod('ReplicaSet')], {
    selector: field => field.invalid('invalid label selector'),
  }),
]

const isZero = (field: Field): boolean => field.is(0) || /^0+%$/.test(field.text)
const isType =
  (type: string) =>
  (strategy: Field): boolean =>
    strategy.get('type').is(type)

const strategyType =
  (...types: readonly string[]): Check =>
  strategy =>
    !strategy.get('type').is(...types) && notSupported(strategy.path, strategy.value, types)

const deploymentStrategy: Rule = [
  strategyType('Recreate', 'RollingUpdate'),
  when(isType('Recreate'), {
    rollingUpdate: forbidden("may not be specified when strategy `type` is 'Recreate'"),
  }),
  when(isType('RollingUpdate'), {
    rollingUpdate: {
      maxUnavailable: [
        countOrPercent,
        invalidIf(
          field => isZero(field) && isZero(field.parent.get('maxSurge')),
          'may not be 0 when `maxSurge` is 0',
        ),
        max100Percent,
      ],
      maxSurge: countOrPercent,
    },
  }),
]

export const deployment: Rule = {
  spec: [
    replicatedSpec('deployment'),
    {
      strategy: deploymentStrategy,
      revisionHistoryLimit: nonNegative,
      progressDeadlineSeconds: [
        nonNegative,
        invalidIf(
          field => field.number <= (field.parent.get('minReadySeconds').number || 0),
          'must be greater than minReadySeconds',
        ),
      ],
      selector: immutable,
    },
  ],
}

/** The API server's empty-selector message says "deployment" for ReplicaSets too. */
export const replicaSet: Rule = { spec: [replicatedSpec('deployment'), { selector: immutable }] }

export const replicationController: Rule = {
  spec: [
    countRules,
    { selector: required() },
    spec => {
      const [selector, labels] = [spec.get('selector'), spec.get('template.metadata.labels')]
      return (
        spec.has('template') &&
        selector.keys.some(key => !labels.entry(key).is(selector.entry(key).value)) &&
        labelMismatch(spec)
      )
    },
    { template: required(podTemplate) },
    longRunningPod('ReplicationController'),
  ],
}

function validateDaemonSetSurge(rollingUpdate: Field): Result {
  const [unavailable, surge] = [rollingUpdate.get('maxUnavailable'), rollingUpdate.get('maxSurge')]
  if (isZero(unavailable)) return isZero(surge) && unavailable.required('cannot be 0 when maxSurge is 0')
  return (
    !isZero(surge) &&
    validate(countOrPercent, surge).length === 0 &&
    surge.invalid('may not be set when maxUnavailable is non-zero')
  )
}

export const daemonSet: Rule = {
  spec: [
    { selector: [immutable, nonEmptySelector('daemonset')] },
    selectsTemplate,
    { template: podTemplate },
    longRunningPod('DaemonSet'),
    sameRuleFor('minReadySeconds revisionHistoryLimit', nonNegative),
    {
      updateStrategy: [
        strategyType('RollingUpdate', 'OnDelete'),
        when(isType('RollingUpdate'), {
          rollingUpdate: [
            sameRuleFor('maxUnavailable maxSurge', [countOrPercent, max100Percent]),
            validateDaemonSetSurge,
          ],
        }),
      ],
    },
  ],
}

/** Adds a volume for each claim template, and clears the hostname fields that the controller sets. */
function getStatefulSetTemplate(spec: Field): Field {
  const template = spec.get('template')
  const pvcNames = new Set(
    spec.get('volumeClaimTemplates').items.map(claim => claim.get('metadata.name').text),
  )
  const volumes = [
    ...[...pvcNames].map(name => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...template
      .get('spec.volumes')
      .items.filter(volume => !pvcNames.has(volume.get('name').text))
      .map(volume => volume.value),
  ]
  const podSpec = { ...fieldsOf(template.get('spec').value), volumes, hostname: null, subdomain: null }
  return template.withValue({ ...fieldsOf(template.value), spec: podSpec })
}

const statefulSetStrategy: Rule = [
  invalidIf(
    field => !field.get('type').is('RollingUpdate', 'OnDelete'),
    "must be 'RollingUpdate' or 'OnDelete'",
  ),
  when(isType('OnDelete'), {
    rollingUpdate: field => field.invalid("only allowed for updateStrategy 'RollingUpdate'"),
  }),
  when(isType('RollingUpdate'), { 'rollingUpdate.partition': nonNegative }),
]

const mutableStatefulFields = [
  ...['replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit'],
  ...['persistentVolumeClaimRetentionPolicy', 'minReadySeconds'],
]

export const statefulSet: Rule = {
  'metadata.name': onCreate(dnsLabel),
  spec: [
    {
      podManagementPolicy: invalidIf(
        field => !field.is('OrderedReady', 'Parallel'),
        "must be 'OrderedReady' or 'Parallel'",
      ),
      updateStrategy: statefulSetStrategy,
      persistentVolumeClaimRetentionPolicy: sameRuleFor('whenDeleted whenScaled', oneOf('Retain', 'Delete')),
      volumeClaimTemplates: sinceVersion(36, onCreate(each({ spec: pvcSpecRule }))),
      ...countRules,
      'ordinals.start': nonNegative,
      serviceName: sinceVersion(36, onCreate(optional(dnsLabel))),
      selector: required(nonEmptySelector('statefulset')),
    },
    when(hasValidSelector, [
      selectsTemplate,
      spec => validate(sinceVersion(36, podTemplate, templateMetadata), getStatefulSetTemplate(spec)),
    ]),
    longRunningPod('StatefulSet'),
    ifChanged(
      forbidden(
        "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
      ),
      mutableStatefulFields,
    ),
  ],
}
