import { formatUsage } from '#renderer/components/charts/format.ts'
import { describeRules } from '#shared/admission/model/format.ts'
import { readRules } from '#shared/admission/model/rules.ts'
import { describeRequirement, readSelector } from '#shared/admission/model/selectors.ts'
import { at, isMapping, type KubeObject, listAt, numberAt, textAt, textsAt } from '#shared/kube/index.ts'
import {
  chip,
  code,
  type Field,
  type FieldPart,
  link,
  type Summary,
  type SummaryTable,
  scalar,
  text,
  toField,
  toFields,
} from './summaryFields.ts'
import { toLabelParts } from './workloads.ts'

const serviceKind = { group: '', kind: 'Service' }
const rbacGroup = 'rbac.authorization.k8s.io'

export function summarizeService(object: KubeObject): Summary {
  const rows = listAt(object, 'spec', 'ports').map(port => [
    [code(textAt(port, 'name') || '—')],
    [text(String(numberAt(port, 'port') ?? ''))],
    [text(textAt(port, 'protocol') || 'TCP')],
    [code(String(at(port, 'targetPort') ?? ''))],
    [text(String(numberAt(port, 'nodePort') ?? ''))],
  ])
  return {
    fields: toFields({
      Type: scalar(at(object, 'spec', 'type')),
      'Cluster IP': listAt(object, 'spec', 'clusterIPs').map(ip => code(String(ip))),
      'External name': scalar(at(object, 'spec', 'externalName')),
      Selector: toLabelParts(textsAt(object, 'spec', 'selector')),
      'Session affinity': scalar(at(object, 'spec', 'sessionAffinity')),
    }),
    tables: [{ title: 'Ports', columns: ['Name', 'Port', 'Protocol', 'Target port', 'Node port'], rows }],
  }
}

export function summarizeNode(node: KubeObject): Summary {
  const info = (name: string): FieldPart | null => scalar(at(node, 'status', 'nodeInfo', name))
  const capacity = textsAt(node, 'status', 'capacity') ?? {}
  const allocatable = textsAt(node, 'status', 'allocatable') ?? {}
  const taints = listAt(node, 'spec', 'taints').map(taint =>
    chip(`${textAt(taint, 'key')}=${textAt(taint, 'value')}:${textAt(taint, 'effect')}`, 'warning'),
  )
  return {
    fields: [
      ...toField(
        'Schedulable',
        at(node, 'spec', 'unschedulable') === true ? chip('cordoned', 'warning') : text('yes'),
      ),
      ...toField('Taints', ...taints),
      ...toField('Roles', ...rolesOf(node).map(role => chip(role))),
      ...describeTopology(node),
      ...toField('Kubelet', info('kubeletVersion')),
      ...toField('OS image', info('osImage')),
      ...toField('Kernel', info('kernelVersion')),
      ...toField('Runtime', info('containerRuntimeVersion')),
      ...toField('Architecture', info('architecture')),
      ...toField(
        'Addresses',
        ...listAt(node, 'status', 'addresses').map(address => code(textAt(address, 'address'))),
      ),
      ...toField('Pod CIDR', scalar(at(node, 'spec', 'podCIDR'))),
      ...toField('Images', text(formatImages(node))),
    ],
    tables: [
      {
        title: 'Capacity',
        columns: ['Resource', 'Capacity', 'Allocatable'],
        rows: Object.keys(capacity).map(name => [
          [code(name)],
          [text(capacity[name] ?? '')],
          [text(allocatable[name] ?? '')],
        ]),
      },
    ],
  }
}

const rolePrefix = 'node-role.kubernetes.io/'

function rolesOf(node: KubeObject): readonly string[] {
  return Object.keys(node.metadata.labels ?? {})
    .filter(label => label.startsWith(rolePrefix) && label.length > rolePrefix.length)
    .map(label => label.slice(rolePrefix.length))
}

const topologyLabels = [
  ['Zone', 'topology.kubernetes.io/zone'],
  ['Region', 'topology.kubernetes.io/region'],
  ['Instance type', 'node.kubernetes.io/instance-type'],
] as const

function describeTopology(node: KubeObject): readonly Field[] {
  return topologyLabels.flatMap(([term, label]) => toField(term, scalar(node.metadata.labels?.[label])))
}

/** The kubelet reports only the 50 largest images. */
function formatImages(node: KubeObject): string {
  const images = listAt(node, 'status', 'images')
  const bytes = images.reduce<number>((sum, image) => sum + (numberAt(image, 'sizeBytes') ?? 0), 0)
  if (images.length === 0) return 'none reported'
  return `${images.length}${images.length >= 50 ? ' or more' : ''}, ${formatUsage('memory', bytes)}`
}

export function summarizePvc(pvc: KubeObject): Summary {
  const volume = textAt(pvc, 'spec', 'volumeName')
  const storageClass = textAt(pvc, 'spec', 'storageClassName')
  return {
    fields: toFields({
      Phase: scalar(at(pvc, 'status', 'phase')),
      Requested: scalar(at(pvc, 'spec', 'resources', 'requests', 'storage')),
      Capacity: scalar(at(pvc, 'status', 'capacity', 'storage')),
      Volume: volume === '' ? null : link({ group: '', kind: 'PersistentVolume' }, '', volume),
      StorageClass:
        storageClass === ''
          ? null
          : link({ group: 'storage.k8s.io', kind: 'StorageClass' }, '', storageClass),
      'Access modes': listAt(pvc, 'spec', 'accessModes').map(mode => code(String(mode))),
    }),
    tables: [],
  }
}

export function summarizeRole(role: KubeObject): Summary {
  const rows = listAt(role, 'rules').map(rule => [
    [text(joinField(rule, 'verbs'))],
    [code(joinField(rule, 'resources') || joinField(rule, 'nonResourceURLs'))],
    [code(formatApiGroups(rule))],
    [code(joinField(rule, 'resourceNames'))],
  ])
  return {
    fields: toField(
      'Aggregates',
      at(role, 'aggregationRule') === undefined ? null : text('ClusterRoles selected by label'),
    ),
    tables: [{ title: 'Rules', columns: ['Verbs', 'Resources', 'API groups', 'Resource names'], rows }],
  }
}

function joinField(rule: unknown, field: string): string {
  return listAt(rule, field).join(', ')
}

function formatApiGroups(rule: unknown): string {
  return listAt(rule, 'apiGroups')
    .map(group => (group === '' ? 'core' : String(group)))
    .join(', ')
}

export function summarizeRoleBinding(binding: KubeObject): Summary {
  const kind = textAt(binding, 'roleRef', 'kind')
  const namespace = binding.metadata.namespace ?? ''
  const rows = listAt(binding, 'subjects').map(subject => {
    const name = textAt(subject, 'name')
    const subjectNamespace = textAt(subject, 'namespace') || namespace
    const isServiceAccount = textAt(subject, 'kind') === 'ServiceAccount'
    return [
      [text(textAt(subject, 'kind'))],
      [isServiceAccount ? link({ group: '', kind: 'ServiceAccount' }, subjectNamespace, name) : code(name)],
      [code(isServiceAccount ? subjectNamespace : '')],
    ]
  })
  return {
    fields: toField(
      'Role',
      text(kind),
      link({ group: rbacGroup, kind }, namespace, textAt(binding, 'roleRef', 'name')),
    ),
    tables: [{ title: 'Subjects', columns: ['Kind', 'Name', 'Namespace'], rows }],
  }
}

/** Lists a configuration's webhooks and their endpoints, in order. */
export function summarizeWebhooks(configuration: KubeObject): Summary {
  const rows = listAt(configuration, 'webhooks').map(webhook => {
    const serviceRef = at(webhook, 'clientConfig', 'service')
    const policy = textAt(webhook, 'failurePolicy') || 'Fail'
    return [
      [code(textAt(webhook, 'name'))],
      isMapping(serviceRef)
        ? [
            link(serviceKind, textAt(serviceRef, 'namespace'), textAt(serviceRef, 'name')),
            code(textAt(serviceRef, 'namespace')),
          ]
        : [code(textAt(webhook, 'clientConfig', 'url'))],
      [chip(policy, null)],
      [text(textAt(webhook, 'sideEffects'))],
      [text(`${numberAt(webhook, 'timeoutSeconds') ?? 10} s`)],
      [text(String(listAt(webhook, 'rules').length))],
    ]
  })
  const columns = ['Webhook', 'Endpoint', 'failurePolicy', 'Side effects', 'Timeout', 'Rules']
  return { fields: [], tables: [{ title: 'Webhooks', columns, rows }] }
}

const toSelectorChips = (selector: unknown): readonly FieldPart[] =>
  readSelector(selector).requirements.map(requirement => chip(describeRequirement(requirement)))

function describeMatchResources(match: unknown): readonly Field[] {
  const describeSelector = (term: string, field: string): readonly Field[] => {
    const parts = toSelectorChips(at(match, field))
    return toField(term, ...parts, parts.length === 0 ? text('Not set') : null)
  }
  return [
    ...describeSelector('Namespace selector', 'namespaceSelector'),
    ...describeSelector('Object selector', 'objectSelector'),
    ...toField('Resources', scalar(describeRules(readRules(at(match, 'resourceRules'))))),
    ...toField('Excluded resources', scalar(describeRules(readRules(at(match, 'excludeResourceRules'))))),
  ]
}

export function summarizeAdmissionPolicy(policy: KubeObject): Summary {
  const buildTable = (
    title: string,
    field: string,
    ...columns: readonly string[]
  ): readonly SummaryTable[] => {
    const rows = listAt(policy, 'spec', field).map(item =>
      columns.map(name => [code(textAt(item, name.toLowerCase()))]),
    )
    return rows.length === 0 ? [] : [{ title, columns, rows }]
  }
  return {
    fields: [
      ...toField('failurePolicy', chip(textAt(policy, 'spec', 'failurePolicy') || 'Fail')),
      ...describeMatchResources(at(policy, 'spec', 'matchConstraints')),
      ...toField(
        'Parameters',
        scalar(at(policy, 'spec', 'paramKind', 'kind')),
        scalar(at(policy, 'spec', 'paramKind', 'apiVersion')),
      ),
    ],
    tables: [
      ...buildTable('Validations', 'validations', 'Expression', 'Message'),
      ...buildTable('Match conditions', 'matchConditions', 'Name', 'Expression'),
      ...buildTable('Variables', 'variables', 'Name', 'Expression'),
    ],
  }
}

export function summarizePolicyBinding(binding: KubeObject): Summary {
  const kind = binding.kind.replace(/Binding$/, '')
  const parameter = textAt(binding, 'spec', 'paramRef', 'name')
  return {
    fields: [
      ...toField(
        'Policy',
        link({ group: 'admissionregistration.k8s.io', kind }, '', textAt(binding, 'spec', 'policyName')),
      ),
      ...toField(
        'Actions',
        ...listAt(binding, 'spec', 'validationActions').map(action => chip(String(action))),
      ),
      ...describeMatchResources(at(binding, 'spec', 'matchResources')),
      ...toField(
        'Parameters',
        parameter === '' ? null : code(parameter),
        ...toSelectorChips(at(binding, 'spec', 'paramRef', 'selector')),
        scalar(at(binding, 'spec', 'paramRef', 'namespace')),
      ),
      ...toField(
        'parameterNotFoundAction',
        scalar(at(binding, 'spec', 'paramRef', 'parameterNotFoundAction')),
      ),
    ],
    tables: [],
  }
}

export function summarizeCrd(crd: KubeObject): Summary {
  return {
    fields: toFields({
      Kind: scalar(at(crd, 'spec', 'names', 'kind')),
      Group: scalar(at(crd, 'spec', 'group')),
      Scope: scalar(at(crd, 'spec', 'scope')),
      'Short names': listAt(crd, 'spec', 'names', 'shortNames').map(name => code(String(name))),
      'Stored versions': listAt(crd, 'status', 'storedVersions').map(scalar),
      Conversion: scalar(at(crd, 'spec', 'conversion', 'strategy')),
    }),
    tables: [],
  }
}
