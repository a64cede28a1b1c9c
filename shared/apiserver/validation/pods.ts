import { toGoJson } from '#shared/apiserver/go/index.ts'
import { fieldsOf, listOf } from '#shared/kube/index.ts'
import { commonContainer, container, initContainer } from './containers.ts'
import type { Field } from './field.ts'
import { annotations, dnsLabel, dnsSubdomain, ipAddress, labels, qualifiedName } from './formats.ts'
import {
  between,
  type Check,
  each,
  findDuplicates,
  forbidden,
  invalidIf,
  isSame,
  oneOf,
  onUpdate,
  optional,
  type Result,
  type Rule,
  reportedAt,
  required,
  sameRuleFor,
  unique,
  validate,
  when,
  withDefault,
} from './rules.ts'
import { affinity, tolerations, topologySpreadConstraints } from './scheduling.ts'
import { podSecurityContext } from './security.ts'
import { volume } from './volumes.ts'

const containerLists = ['containers', 'initContainers']

const containersOf = (spec: Field, lists: readonly string[]): readonly Field[] =>
  lists.flatMap(name => spec.get(name).items)

const uniqueContainerNames: Check = spec =>
  findDuplicates(
    containersOf(spec, [...containerLists, 'ephemeralContainers']).map(item => item.get('name')),
  ).map(name => name.duplicate())

function validateHostPorts(spec: Field): Result {
  const ports = spec
    .get('containers')
    .items.flatMap(item => item.get('ports').items)
    .filter(port => port.has('hostPort'))
  const keyOf = (port: Field): string =>
    ['protocol', 'hostIP', 'hostPort'].map(name => port.get(name).value).join('/')
  return [
    findDuplicates(ports, keyOf).map(port => port.get('hostPort').duplicate(keyOf(port))),
    spec.get('hostNetwork').is(true) &&
      ports.map(
        port =>
          !port.get('hostPort').is(port.get('containerPort').value) &&
          port.get('hostPort').invalid('must match `containerPort` when `hostNetwork` is true'),
      ),
  ]
}

/** Newer releases accept underscores and a single dot. */
const searchDomain: Check = field =>
  !field.is('.') &&
  validate(dnsSubdomain, field.withValue(field.text.replace(/\.$/, '').replaceAll('_', 'a'))).length > 0 &&
  dnsSubdomain(field)

const dns: Rule = [
  when(spec => spec.get('dnsPolicy').is('None'), {
    dnsConfig: required(
      { nameservers: required([], 'must provide at least one DNS nameserver when `dnsPolicy` is None') },
      'must provide `dnsConfig` when `dnsPolicy` is None',
    ),
  }),
  {
    dnsConfig: {
      nameservers: [
        invalidIf(list => list.items.length > 3, 'must not have more than 3 nameservers'),
        each(ipAddress),
      ],
      searches: each(searchDomain),
      options: each(option => !option.has('name') && option.required('must not be empty')),
    },
  },
]

const podSpec: Rule = [
  {
    volumes: [each(volume), unique('name')],
    containers: required(each(container)),
    initContainers: each(initContainer),
    ephemeralContainers: each(commonContainer),
  },
  uniqueContainerNames,
  validateHostPorts,
  {
    restartPolicy: oneOf('Always', 'OnFailure', 'Never'),
    dnsPolicy: oneOf('ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'),
    nodeSelector: labels,
    securityContext: podSecurityContext,
    affinity,
  },
  dns,
  {
    readinessGates: each({ conditionType: qualifiedName }),
    schedulingGates: [
      each({ name: reportedAt(name => name.parent.path, qualifiedName) }),
      schedulingGates =>
        findDuplicates(schedulingGates.items, schedulingGate => schedulingGate.get('name').value).map(
          schedulingGate => schedulingGate.duplicate(schedulingGate.get('name').value),
        ),
    ],
    topologySpreadConstraints,
    ...sameRuleFor('serviceAccountName nodeName priorityClassName runtimeClassName', dnsSubdomain),
    activeDeadlineSeconds: between(1, 2 ** 31 - 1),
    ...sameRuleFor('hostname subdomain', dnsLabel),
    tolerations,
    hostAliases: each({ ip: withDefault('', ipAddress), hostnames: each(dnsSubdomain) }),
    preemptionPolicy: oneOf('PreemptLowerPriority', 'Never'),
    os: {
      name: required(
        reportedAt(name => name.parent.path, oneOf('linux', 'windows')),
        'OS name cannot be empty',
      ),
    },
  },
]

/** The API server leaves `metadata` out of these paths. */
export const templateMetadata: Check = template =>
  validate({ labels, annotations }, template.get('metadata').withPath(template.path))

export const podTemplate: Rule = [
  templateMetadata,
  {
    spec: [
      podSpec,
      { ephemeralContainers: optional(forbidden('ephemeral containers not allowed in pod template')) },
    ],
  },
]

const tolerationKey = (toleration: unknown): string =>
  toGoJson({ ...fieldsOf(toleration), tolerationSeconds: null })

function validateDeadlineUpdate(deadline: Field): Result {
  if (deadline.old === undefined) return false
  if (!deadline.isSet) return deadline.invalid('must not update from a positive integer to nil value')
  return (
    deadline.number > Number(deadline.old) && deadline.invalid('must be less than or equal to previous value')
  )
}

function validatePodUpdate(spec: Field): Result {
  const lists = containerLists.map(name => spec.get(name))
  const changedList = lists.find(list => list.items.length !== listOf(list.old).length)
  if (changedList !== undefined) return changedList.forbidden('pod updates may not add or remove containers')
  const [tolerationsField, schedulingGates] = [spec.get('tolerations'), spec.get('schedulingGates')]
  const tolerationKeys = new Set(listOf(tolerationsField.value).map(tolerationKey))
  const oldSchedulingGates = new Set(
    listOf(schedulingGates.old).map(schedulingGate => fieldsOf(schedulingGate).name),
  )
  const mutableFields = [
    ...[...containerLists, 'activeDeadlineSeconds', 'tolerations', 'schedulingGates'],
    // The Priority admission plugin restores these fields from the stored Pod.
    ...['priority', 'preemptionPolicy'].filter(name => !spec.has(name)),
    ...(oldSchedulingGates.size > 0 ? ['nodeSelector', 'affinity'] : []),
  ]
  return [
    validateDeadlineUpdate(spec.get('activeDeadlineSeconds')),
    listOf(tolerationsField.old).some(toleration => !tolerationKeys.has(tolerationKey(toleration))) &&
      tolerationsField.forbidden('existing toleration can not be modified except its tolerationSeconds'),
    schedulingGates.items
      .map(schedulingGate => schedulingGate.get('name'))
      .filter(name => !oldSchedulingGates.has(name.value))
      .map(name => name.forbidden(`only deletion is allowed, but found new scheduling gate '${name.text}'`)),
    !(
      isSame(spec.value, spec.old, mutableFields) &&
      lists.every(list => isSame(list.value, list.old, ['image']))
    ) &&
      spec.forbidden(
        'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
      ),
  ]
}

const trimmedImage = invalidIf(
  ({ text }) => text !== text.trim(),
  'must not have leading or trailing whitespace',
)

/** The rules that also apply to the `ephemeralcontainers` and `resize` subresources. */
export const commonPodRules: Rule = {
  spec: [podSpec, sameRuleFor('containers initContainers', each({ image: trimmedImage }))],
}

export const pod: Rule = [commonPodRules, { spec: onUpdate(validatePodUpdate) }]
