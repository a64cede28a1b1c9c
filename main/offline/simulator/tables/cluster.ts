import {
  at,
  fieldsOf,
  findCondition,
  formatAge,
  type KubeObject,
  listAt,
  objectsAt,
} from '#shared/kube/index.ts'
import { countKeys, toInteger, toText } from './cells.ts'
import { ageCell, objectAge } from './duration.ts'
import { accessModesCell, createdAt, type Printer } from './print.ts'

function formatNodeStatus(node: KubeObject): string {
  const ready = findCondition(node, 'Ready')
  const status = ready === undefined ? 'Unknown' : at(ready, 'status') === 'True' ? 'Ready' : 'NotReady'
  return at(node, 'spec', 'unschedulable') === true ? `${status},SchedulingDisabled` : status
}

function formatNodeRoles(node: KubeObject): string {
  const prefix = 'node-role.kubernetes.io/'
  const roles = new Set<string>()
  for (const [key, value] of Object.entries(fieldsOf(node.metadata.labels))) {
    if (key.startsWith(prefix) && key.length > prefix.length) roles.add(key.slice(prefix.length))
    else if (key === 'kubernetes.io/role' && value !== '') roles.add(toText(value))
  }
  return roles.size === 0 ? '<none>' : [...roles].sort().join(',')
}

const printNode: Printer = (node, now) => {
  const addresses = objectsAt(node, 'status', 'addresses')
  const address = (type: string): string =>
    toText(addresses.find(entry => entry.type === type)?.address, '<none>')
  const architecture = toText(at(node, 'status', 'nodeInfo', 'architecture'))
  const nodeInfo = (name: string): string => toText(at(node, 'status', 'nodeInfo', name), '<unknown>')
  return [
    formatNodeStatus(node),
    formatNodeRoles(node),
    objectAge(node, now),
    toText(at(node, 'status', 'nodeInfo', 'kubeletVersion')),
    address('InternalIP'),
    address('ExternalIP'),
    nodeInfo('osImage'),
    architecture === '' ? nodeInfo('kernelVersion') : `${nodeInfo('kernelVersion')} (${architecture})`,
    nodeInfo('containerRuntimeVersion'),
  ]
}

const phaseOf = (object: KubeObject): string =>
  object.metadata.deletionTimestamp === undefined ? toText(at(object, 'status', 'phase')) : 'Terminating'

const printPersistentVolume: Printer = (object, now) => {
  const claim = at(object, 'spec', 'claimRef')
  return [
    toText(at(object, 'spec', 'capacity', 'storage'), '0'),
    accessModesCell(at(object, 'spec', 'accessModes')),
    toText(at(object, 'spec', 'persistentVolumeReclaimPolicy')),
    phaseOf(object),
    claim === undefined ? '' : `${toText(at(claim, 'namespace'))}/${toText(at(claim, 'name'))}`,
    toText(at(object, 'spec', 'storageClassName')),
    toText(at(object, 'spec', 'volumeAttributesClassName'), '<unset>'),
    toText(at(object, 'status', 'reason')),
    objectAge(object, now),
    toText(at(object, 'spec', 'volumeMode'), '<unset>'),
  ]
}

const printPvc: Printer = (object, now) => {
  const isBound = toText(at(object, 'spec', 'volumeName')) !== ''
  return [
    phaseOf(object),
    toText(at(object, 'spec', 'volumeName')),
    isBound ? toText(at(object, 'status', 'capacity', 'storage'), '0') : '',
    isBound ? accessModesCell(at(object, 'status', 'accessModes')) : '',
    toText(at(object, 'spec', 'storageClassName')),
    toText(at(object, 'spec', 'volumeAttributesClassName'), '<unset>'),
    objectAge(object, now),
    toText(at(object, 'spec', 'volumeMode'), '<unset>'),
  ]
}

const printStorageClass: Printer = (object, now) => [
  toText(at(object, 'provisioner')),
  toText(at(object, 'reclaimPolicy'), 'Delete'),
  toText(at(object, 'volumeBindingMode'), 'Immediate'),
  at(object, 'allowVolumeExpansion') === true,
  objectAge(object, now),
]

function formatQuotaCells(quota: KubeObject): readonly [string, string] {
  const used = fieldsOf(at(quota, 'status', 'used'))
  const hard = fieldsOf(at(quota, 'status', 'hard'))
  const cell = (isLimit: boolean): string =>
    Object.keys(hard)
      .sort()
      .filter(name => name.startsWith('limits') === isLimit)
      .map(name => `${name}: ${toText(used[name])}/${toText(hard[name])}`)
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
  const component = toText(at(event, 'source', 'component'), toText(at(event, 'reportingComponent')))
  const host = toText(at(event, 'source', 'host'), toText(at(event, 'reportingInstance')))
  const kind = toText(at(event, 'involvedObject', 'kind')).toLowerCase()
  const name = toText(at(event, 'involvedObject', 'name'))
  return [
    series === undefined ? lastAge : ageCell(at(series, 'lastObservedTime'), now),
    toText(at(event, 'type')),
    toText(at(event, 'reason')),
    name === '' ? kind : `${kind}/${name}`,
    toText(at(event, 'involvedObject', 'fieldPath')),
    host === '' ? component : `${component}, ${host}`,
    toText(at(event, 'message')).trim(),
    firstAge,
    toInteger(at(series, 'count'), toInteger(at(event, 'count')) || 1),
    event.metadata.name ?? '',
  ]
}

const printSigningRequest: Printer = (object, now) => {
  const types = listAt(object, 'status', 'conditions').map(condition => at(condition, 'type'))
  const seconds = toInteger(at(object, 'spec', 'expirationSeconds'))
  const states = [
    ['Denied', 'Approved'].find(type => types.includes(type)) ?? 'Pending',
    ...(types.includes('Failed') ? ['Failed'] : []),
    ...(toText(at(object, 'status', 'certificate')) === '' ? [] : ['Issued']),
  ]
  return [
    objectAge(object, now),
    toText(at(object, 'spec', 'signerName'), '<none>'),
    toText(at(object, 'spec', 'username')),
    seconds === 0 ? '<none>' : formatAge(seconds * 1000),
    states.join(','),
  ]
}

const printFlowSchema: Printer = (object, now) => {
  const dangling = findCondition(object, 'Dangling')
  return [
    toText(at(object, 'spec', 'priorityLevelConfiguration', 'name')),
    toInteger(at(object, 'spec', 'matchingPrecedence')),
    toText(at(object, 'spec', 'distinguisherMethod', 'type'), '<none>'),
    objectAge(object, now),
    toText(at(dangling, 'status'), '?'),
  ]
}

const printPriorityLevel: Printer = (object, now) => {
  const limited = at(object, 'spec', 'limited')
  const { queues, handSize, queueLengthLimit } = fieldsOf(at(limited, 'limitResponse', 'queuing'))
  return [
    toText(at(object, 'spec', 'type')),
    ...[at(limited, 'nominalConcurrencyShares'), queues, handSize, queueLengthLimit].map(value =>
      typeof value === 'number' ? value : '<none>',
    ),
    objectAge(object, now),
  ]
}

export const clusterPrinters: Readonly<Record<string, Printer>> = {
  'flowcontrol.apiserver.k8s.io/flowschemas': printFlowSchema,
  'flowcontrol.apiserver.k8s.io/prioritylevelconfigurations': printPriorityLevel,
  'certificates.k8s.io/certificatesigningrequests': printSigningRequest,
  '/configmaps': (object, now) => [
    countKeys(at(object, 'data')) + countKeys(at(object, 'binaryData')),
    objectAge(object, now),
  ],
  '/secrets': (object, now) => [
    toText(at(object, 'type')),
    countKeys(at(object, 'data')),
    objectAge(object, now),
  ],
  '/serviceaccounts': (object, now) => [objectAge(object, now)],
  '/namespaces': (object, now) => [toText(at(object, 'status', 'phase')), objectAge(object, now)],
  '/nodes': printNode,
  '/persistentvolumes': printPersistentVolume,
  '/persistentvolumeclaims': printPvc,
  '/resourcequotas': (object, now) => [...formatQuotaCells(object), objectAge(object, now)],
  '/limitranges': object => [createdAt(object)],
  'storage.k8s.io/storageclasses': printStorageClass,
  'storage.k8s.io/volumeattributesclasses': (object, now) => [
    toText(at(object, 'driverName')),
    objectAge(object, now),
  ],
  'coordination.k8s.io/leases': (object, now) => [
    toText(at(object, 'spec', 'holderIdentity')),
    objectAge(object, now),
  ],
}
