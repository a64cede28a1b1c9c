import {
  at,
  fieldsOf,
  findCondition,
  formatAge,
  type KubeObject,
  listAt,
  objectsAt,
} from '#shared/kube/index.ts'
import { countKeys, integer, text } from './cells.ts'
import { age, ageCell } from './duration.ts'
import { accessModesCell, createdAt, type Printer } from './print.ts'

function formatNodeStatus(node: KubeObject): string {
  const ready = findCondition(node, 'Ready')
  const states = [
    ready === undefined ? 'Unknown' : at(ready, 'status') === 'True' ? 'Ready' : 'NotReady',
    ...(at(node, 'spec', 'unschedulable') === true ? ['SchedulingDisabled'] : []),
  ]
  return states.join(',')
}

function formatNodeRoles(node: KubeObject): string {
  const prefix = 'node-role.kubernetes.io/'
  const roles = new Set<string>()
  for (const [key, value] of Object.entries(fieldsOf(node.metadata.labels))) {
    if (key.startsWith(prefix) && key.length > prefix.length) roles.add(key.slice(prefix.length))
    else if (key === 'kubernetes.io/role' && value !== '') roles.add(text(value))
  }
  return roles.size === 0 ? '<none>' : [...roles].sort().join(',')
}

const printNode: Printer = (node, now) => {
  const addresses = objectsAt(node, 'status', 'addresses')
  const address = (type: string): string =>
    text(addresses.find(entry => entry.type === type)?.address, '<none>')
  const architecture = text(at(node, 'status', 'nodeInfo', 'architecture'))
  const nodeInfo = (name: string): string => text(at(node, 'status', 'nodeInfo', name), '<unknown>')
  return [
    formatNodeStatus(node),
    formatNodeRoles(node),
    age(node, now),
    text(at(node, 'status', 'nodeInfo', 'kubeletVersion')),
    address('InternalIP'),
    address('ExternalIP'),
    nodeInfo('osImage'),
    architecture === '' ? nodeInfo('kernelVersion') : `${nodeInfo('kernelVersion')} (${architecture})`,
    nodeInfo('containerRuntimeVersion'),
  ]
}

const phaseOf = (object: KubeObject): string =>
  object.metadata.deletionTimestamp === undefined ? text(at(object, 'status', 'phase')) : 'Terminating'

const printPersistentVolume: Printer = (object, now) => {
  const claim = at(object, 'spec', 'claimRef')
  return [
    text(at(object, 'spec', 'capacity', 'storage'), '0'),
    accessModesCell(at(object, 'spec', 'accessModes')),
    text(at(object, 'spec', 'persistentVolumeReclaimPolicy')),
    phaseOf(object),
    claim === undefined ? '' : `${text(at(claim, 'namespace'))}/${text(at(claim, 'name'))}`,
    text(at(object, 'spec', 'storageClassName')),
    text(at(object, 'spec', 'volumeAttributesClassName'), '<unset>'),
    text(at(object, 'status', 'reason')),
    age(object, now),
    text(at(object, 'spec', 'volumeMode'), '<unset>'),
  ]
}

const printPvc: Printer = (object, now) => {
  const isBound = text(at(object, 'spec', 'volumeName')) !== ''
  return [
    phaseOf(object),
    text(at(object, 'spec', 'volumeName')),
    isBound ? text(at(object, 'status', 'capacity', 'storage'), '0') : '',
    isBound ? accessModesCell(at(object, 'status', 'accessModes')) : '',
    text(at(object, 'spec', 'storageClassName')),
    text(at(object, 'spec', 'volumeAttributesClassName'), '<unset>'),
    age(object, now),
    text(at(object, 'spec', 'volumeMode'), '<unset>'),
  ]
}

const printStorageClass: Printer = (object, now) => [
  text(at(object, 'provisioner')),
  text(at(object, 'reclaimPolicy'), 'Delete'),
  text(at(object, 'volumeBindingMode'), 'Immediate'),
  at(object, 'allowVolumeExpansion') === true,
  age(object, now),
]

function formatQuota(quota: KubeObject): readonly [string, string] {
  const used = fieldsOf(at(quota, 'status', 'used'))
  const hard = fieldsOf(at(quota, 'status', 'hard'))
  const cell = (isLimit: boolean): string =>
    Object.keys(hard)
      .sort()
      .filter(name => name.startsWith('limits') === isLimit)
      .map(name => `${name}: ${text(used[name])}/${text(hard[name])}`)
      .join(', ')
  return [cell(false), cell(true)]
}

/** Event rows start with the time instead of the name. */
export const printEventRow: Printer = (event, now) => {
  const series = at(event, 'series')
  const eventTime = at(event, 'eventTime')
  const firstAge = ageCell(at(event, 'firstTimestamp') ?? eventTime, now)
  const lastSeen = at(event, 'lastTimestamp')
  const lastAge = lastSeen === undefined || lastSeen === null ? firstAge : ageCell(lastSeen, now)
  const component = text(at(event, 'source', 'component'), text(at(event, 'reportingComponent')))
  const host = text(at(event, 'source', 'host'), text(at(event, 'reportingInstance')))
  const kind = text(at(event, 'involvedObject', 'kind')).toLowerCase()
  const name = text(at(event, 'involvedObject', 'name'))
  return [
    series === undefined ? lastAge : ageCell(at(series, 'lastObservedTime'), now),
    text(at(event, 'type')),
    text(at(event, 'reason')),
    name === '' ? kind : `${kind}/${name}`,
    text(at(event, 'involvedObject', 'fieldPath')),
    host === '' ? component : `${component}, ${host}`,
    text(at(event, 'message')).trim(),
    firstAge,
    integer(at(series, 'count'), integer(at(event, 'count')) || 1),
    event.metadata.name ?? '',
  ]
}

const printSigningRequest: Printer = (object, now) => {
  const types = listAt(object, 'status', 'conditions').map(condition => at(condition, 'type'))
  const seconds = integer(at(object, 'spec', 'expirationSeconds'))
  const states = [
    ['Denied', 'Approved'].find(type => types.includes(type)) ?? 'Pending',
    ...(types.includes('Failed') ? ['Failed'] : []),
    ...(text(at(object, 'status', 'certificate')) === '' ? [] : ['Issued']),
  ]
  return [
    age(object, now),
    text(at(object, 'spec', 'signerName'), '<none>'),
    text(at(object, 'spec', 'username')),
    seconds === 0 ? '<none>' : formatAge(seconds * 1000),
    states.join(','),
  ]
}

const printFlowSchema: Printer = (object, now) => {
  const dangling = findCondition(object, 'Dangling')
  return [
    text(at(object, 'spec', 'priorityLevelConfiguration', 'name')),
    integer(at(object, 'spec', 'matchingPrecedence')),
    text(at(object, 'spec', 'distinguisherMethod', 'type'), '<none>'),
    age(object, now),
    text(at(dangling, 'status'), '?'),
  ]
}

const printPriorityLevel: Printer = (object, now) => {
  const limited = at(object, 'spec', 'limited')
  const { queues, handSize, queueLengthLimit } = fieldsOf(at(limited, 'limitResponse', 'queuing'))
  return [
    text(at(object, 'spec', 'type')),
    ...[at(limited, 'nominalConcurrencyShares'), queues, handSize, queueLengthLimit].map(value =>
      typeof value === 'number' ? value : '<none>',
    ),
    age(object, now),
  ]
}

export const clusterPrinters: Readonly<Record<string, Printer>> = {
  'flowcontrol.apiserver.k8s.io/flowschemas': printFlowSchema,
  'flowcontrol.apiserver.k8s.io/prioritylevelconfigurations': printPriorityLevel,
  'certificates.k8s.io/certificatesigningrequests': printSigningRequest,
  '/configmaps': (object, now) => [
    countKeys(at(object, 'data')) + countKeys(at(object, 'binaryData')),
    age(object, now),
  ],
  '/secrets': (object, now) => [text(at(object, 'type')), countKeys(at(object, 'data')), age(object, now)],
  '/serviceaccounts': (object, now) => [age(object, now)],
  '/namespaces': (object, now) => [text(at(object, 'status', 'phase')), age(object, now)],
  '/nodes': printNode,
  '/persistentvolumes': printPersistentVolume,
  '/persistentvolumeclaims': printPvc,
  '/resourcequotas': (object, now) => [...formatQuota(object), age(object, now)],
  '/limitranges': object => [createdAt(object)],
  'storage.k8s.io/storageclasses': printStorageClass,
  'coordination.k8s.io/leases': (object, now) => [
    text(at(object, 'spec', 'holderIdentity')),
    age(object, now),
  ],
}
