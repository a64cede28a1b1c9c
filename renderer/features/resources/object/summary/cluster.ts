import { formatUsage } from '#renderer/components/charts/format.ts'
import { describeRules } from '#shared/admission/model/format.ts'
import { readRules } from '#shared/admission/model/rules.ts'
import { describeRequirement, readSelector } from '#shared/admission/model/selectors.ts'
import { kinds } from '#shared/kinds/index.ts'
import { at, isMapping, type KubeObject, listAt, numberAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import {
  chipPart,
  codePart,
  type FieldPart,
  linkPart,
  optionalLink,
  type Summary,
  type SummaryTable,
  scalarPart,
  textPart,
  toField,
  toFields,
} from './summaryFields.ts'
import { toLabelParts } from './workloads.ts'

const rbacGroup = 'rbac.authorization.k8s.io'

export function summarizeService(object: KubeObject): Summary {
  const rows = listAt(object, 'spec', 'ports').map(port => [
    [codePart(textAt(port, 'name') || '—')],
    [textPart(String(numberAt(port, 'port') ?? ''))],
    [textPart(textAt(port, 'protocol') || 'TCP')],
    [codePart(String(at(port, 'targetPort') ?? ''))],
    [textPart(String(numberAt(port, 'nodePort') ?? ''))],
  ])
  return {
    fields: toFields({
      Type: scalarPart(at(object, 'spec', 'type')),
      'Cluster IP': listAt(object, 'spec', 'clusterIPs').map(ip => codePart(String(ip))),
      'External name': scalarPart(at(object, 'spec', 'externalName')),
      Selector: toLabelParts(stringMapAt(object, 'spec', 'selector')),
      'Session affinity': scalarPart(at(object, 'spec', 'sessionAffinity')),
    }),
    tables: [{ title: 'Ports', columns: ['Name', 'Port', 'Protocol', 'Target port', 'Node port'], rows }],
  }
}

export function summarizeNode(node: KubeObject): Summary {
  const nodeInfo = (name: string): FieldPart | null => scalarPart(at(node, 'status', 'nodeInfo', name))
  const label = (name: string): FieldPart | null => scalarPart(node.metadata.labels?.[name])
  const capacity = stringMapAt(node, 'status', 'capacity') ?? {}
  const allocatable = stringMapAt(node, 'status', 'allocatable') ?? {}
  const taints = listAt(node, 'spec', 'taints').map(taint =>
    chipPart(`${textAt(taint, 'key')}=${textAt(taint, 'value')}:${textAt(taint, 'effect')}`, 'warning'),
  )
  return {
    fields: toFields({
      Schedulable:
        at(node, 'spec', 'unschedulable') === true ? chipPart('cordoned', 'warning') : textPart('yes'),
      Taints: taints,
      Roles: rolesOf(node).map(role => chipPart(role)),
      Zone: label('topology.kubernetes.io/zone'),
      Region: label('topology.kubernetes.io/region'),
      'Instance type': label('node.kubernetes.io/instance-type'),
      Kubelet: nodeInfo('kubeletVersion'),
      'OS image': nodeInfo('osImage'),
      Kernel: nodeInfo('kernelVersion'),
      Runtime: nodeInfo('containerRuntimeVersion'),
      Architecture: nodeInfo('architecture'),
      Addresses: listAt(node, 'status', 'addresses').map(address => codePart(textAt(address, 'address'))),
      'Pod CIDR': scalarPart(at(node, 'spec', 'podCIDR')),
      Images: textPart(formatImages(node)),
    }),
    tables: [
      {
        title: 'Capacity',
        columns: ['Resource', 'Capacity', 'Allocatable'],
        rows: Object.keys(capacity).map(name => [
          [codePart(name)],
          [textPart(capacity[name] ?? '')],
          [textPart(allocatable[name] ?? '')],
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
      Phase: scalarPart(at(pvc, 'status', 'phase')),
      Requested: scalarPart(at(pvc, 'spec', 'resources', 'requests', 'storage')),
      Capacity: scalarPart(at(pvc, 'status', 'capacity', 'storage')),
      Volume: optionalLink(kinds.volume, '', volume),
      StorageClass: optionalLink(kinds.storageClass, '', storageClass),
      'Access modes': listAt(pvc, 'spec', 'accessModes').map(mode => codePart(String(mode))),
    }),
    tables: [],
  }
}

export function summarizeRole(role: KubeObject): Summary {
  const rows = listAt(role, 'rules').map(rule => [
    [textPart(joinField(rule, 'verbs'))],
    [codePart(joinField(rule, 'resources') || joinField(rule, 'nonResourceURLs'))],
    [codePart(formatApiGroups(rule))],
    [codePart(joinField(rule, 'resourceNames'))],
  ])
  return {
    fields: toField(
      'Aggregates',
      at(role, 'aggregationRule') === undefined ? null : textPart('ClusterRoles selected by label'),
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
      [textPart(textAt(subject, 'kind'))],
      [isServiceAccount ? linkPart(kinds.serviceAccount, subjectNamespace, name) : codePart(name)],
      [codePart(isServiceAccount ? subjectNamespace : '')],
    ]
  })
  return {
    fields: toField(
      'Role',
      textPart(kind),
      linkPart({ group: rbacGroup, kind }, namespace, textAt(binding, 'roleRef', 'name')),
    ),
    tables: [{ title: 'Subjects', columns: ['Kind', 'Name', 'Namespace'], rows }],
  }
}

/** Lists a configuration's webhooks and their endpoints, in order. */
export function summarizeWebhooks(configuration: KubeObject): Summary {
  const rows = listAt(configuration, 'webhooks').map(webhook => {
    const serviceRef = at(webhook, 'clientConfig', 'service')
    const failurePolicy = textAt(webhook, 'failurePolicy') || 'Fail'
    return [
      [codePart(textAt(webhook, 'name'))],
      isMapping(serviceRef)
        ? [
            linkPart(kinds.service, textAt(serviceRef, 'namespace'), textAt(serviceRef, 'name')),
            codePart(textAt(serviceRef, 'namespace')),
          ]
        : [codePart(textAt(webhook, 'clientConfig', 'url'))],
      [chipPart(failurePolicy, null)],
      [textPart(textAt(webhook, 'sideEffects'))],
      [textPart(`${numberAt(webhook, 'timeoutSeconds') ?? 10} s`)],
      [textPart(String(listAt(webhook, 'rules').length))],
    ]
  })
  const columns = ['Webhook', 'Endpoint', 'failurePolicy', 'Side effects', 'Timeout', 'Rules']
  return { fields: [], tables: [{ title: 'Webhooks', columns, rows }] }
}

const toSelectorChips = (selector: unknown): readonly FieldPart[] =>
  readSelector(selector).requirements.map(requirement => chipPart(describeRequirement(requirement)))

function describeMatchResources(match: unknown) {
  const describeSelector = (field: string): readonly FieldPart[] => {
    const parts = toSelectorChips(at(match, field))
    return parts.length === 0 ? [textPart('Not set')] : parts
  }
  return {
    'Namespace selector': describeSelector('namespaceSelector'),
    'Object selector': describeSelector('objectSelector'),
    Resources: scalarPart(describeRules(readRules(at(match, 'resourceRules')))),
    'Excluded resources': scalarPart(describeRules(readRules(at(match, 'excludeResourceRules')))),
  }
}

export function summarizeAdmissionPolicy(policy: KubeObject): Summary {
  const buildTable = (
    title: string,
    field: string,
    ...columns: readonly string[]
  ): readonly SummaryTable[] => {
    const rows = listAt(policy, 'spec', field).map(item =>
      columns.map(name => [codePart(textAt(item, name.toLowerCase()))]),
    )
    return rows.length === 0 ? [] : [{ title, columns, rows }]
  }
  return {
    fields: toFields({
      failurePolicy: chipPart(textAt(policy, 'spec', 'failurePolicy') || 'Fail'),
      ...describeMatchResources(at(policy, 'spec', 'matchConstraints')),
      Parameters: ['kind', 'apiVersion'].map(field => scalarPart(at(policy, 'spec', 'paramKind', field))),
    }),
    tables: [
      ...buildTable('Validations', 'validations', 'Expression', 'Message'),
      ...buildTable('Match conditions', 'matchConditions', 'Name', 'Expression'),
      ...buildTable('Variables', 'variables', 'Name', 'Expression'),
    ],
  }
}

export function summarizePolicyBinding(binding: KubeObject): Summary {
  const kind = binding.kind.replace(/Binding$/, '')
  const policyKind = { group: 'admissionregistration.k8s.io', kind }
  const paramRef = at(binding, 'spec', 'paramRef')
  return {
    fields: toFields({
      Policy: linkPart(policyKind, '', textAt(binding, 'spec', 'policyName')),
      Actions: listAt(binding, 'spec', 'validationActions').map(action => chipPart(String(action))),
      ...describeMatchResources(at(binding, 'spec', 'matchResources')),
      Parameters: [
        scalarPart(textAt(paramRef, 'name')),
        ...toSelectorChips(at(paramRef, 'selector')),
        scalarPart(at(paramRef, 'namespace')),
      ],
      parameterNotFoundAction: scalarPart(at(paramRef, 'parameterNotFoundAction')),
    }),
    tables: [],
  }
}

export function summarizeCrd(crd: KubeObject): Summary {
  return {
    fields: toFields({
      Kind: scalarPart(at(crd, 'spec', 'names', 'kind')),
      Group: scalarPart(at(crd, 'spec', 'group')),
      Scope: scalarPart(at(crd, 'spec', 'scope')),
      'Short names': listAt(crd, 'spec', 'names', 'shortNames').map(name => codePart(String(name))),
      'Stored versions': listAt(crd, 'status', 'storedVersions').map(scalarPart),
      Conversion: scalarPart(at(crd, 'spec', 'conversion', 'strategy')),
    }),
    tables: [],
  }
}
