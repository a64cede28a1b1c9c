import { stringOf } from '#shared/kube/index.ts'
import { type Fields, isZero } from '../read.ts'
import {
  copyMap,
  type DefaultingRule,
  defaultedByParent,
  ensureChild,
  getChild,
  getChildren,
  setDefault,
} from './rule.ts'

const defaultAffinitySeconds = 10_800

function defaultSessionAffinity(spec: Fields): void {
  setDefault(spec, 'sessionAffinity', 'None')
  if (spec.sessionAffinity === 'None') delete spec.sessionAffinityConfig
  if (spec.sessionAffinity !== 'ClientIP') return
  const seconds = getChild(getChild(spec, 'sessionAffinityConfig'), 'clientIP')?.timeoutSeconds
  if (seconds !== undefined) return
  spec.sessionAffinityConfig = { clientIP: { timeoutSeconds: defaultAffinitySeconds } }
}

function defaultTrafficPolicies(spec: Fields): void {
  const type = stringOf(spec.type)
  const externalAddresses = spec.externalIPs
  const isExternal =
    type === 'LoadBalancer' ||
    type === 'NodePort' ||
    (type === 'ClusterIP' && Array.isArray(externalAddresses) && externalAddresses.length > 0)
  if (isExternal) setDefault(spec, 'externalTrafficPolicy', 'Cluster')
  if (['NodePort', 'LoadBalancer', 'ClusterIP'].includes(type))
    setDefault(spec, 'internalTrafficPolicy', 'Cluster')
}

const serviceRule: DefaultingRule = {
  apply: fields => {
    const spec = ensureChild(fields, 'spec')
    defaultSessionAffinity(spec)
    setDefault(spec, 'type', 'ClusterIP')
    for (const port of getChildren(spec, 'ports')) {
      if (port.targetPort === undefined || isZero(port.targetPort)) port.targetPort = port.port ?? 0
    }
    defaultTrafficPolicies(spec)
    if (spec.type !== 'LoadBalancer') return
    setDefault(spec, 'allocateLoadBalancerNodePorts', true)
    for (const ingress of getChildren(getChild(getChild(fields, 'status'), 'loadBalancer'), 'ingress')) {
      if (stringOf(ingress.ip) !== '') setDefault(ingress, 'ipMode', 'VIP')
    }
  },
}

const nodeStatusRule: DefaultingRule = {
  apply: fields => {
    const capacity = getChild(fields, 'capacity')
    if (capacity !== undefined) setDefault(fields, 'allocatable', copyMap(capacity))
  },
}

const nodeSpecRule: DefaultingRule = {
  apply: fields => {
    const cidr = stringOf(fields.podCIDR)
    const cidrs = Array.isArray(fields.podCIDRs) ? fields.podCIDRs : []
    if (cidr !== '' && cidrs[0] !== cidr) fields.podCIDRs = [cidr]
    else if (typeof cidrs[0] === 'string' && cidrs[0] !== '') fields.podCIDR = cidrs[0]
  },
}

const nameLabel = 'kubernetes.io/metadata.name'
const namespaceRule: DefaultingRule = {
  apply: fields => {
    const name = stringOf(getChild(fields, 'metadata')?.name)
    if (name !== '') ensureChild(ensureChild(fields, 'metadata'), 'labels')[nameLabel] = name
  },
}

function encodeBase64(content: string): string {
  let bytes = ''
  for (const byte of new TextEncoder().encode(content)) bytes += String.fromCharCode(byte)
  return btoa(bytes)
}

const secretRule: DefaultingRule = {
  apply: fields => {
    const stringData = getChild(fields, 'stringData')
    delete fields.stringData
    if (stringData === undefined || Object.keys(stringData).length === 0) return
    const data = ensureChild(fields, 'data')
    for (const [name, content] of Object.entries(stringData)) data[name] = encodeBase64(stringOf(content))
  },
}

const persistentVolumeRule: DefaultingRule = {
  apply: fields => {
    const spec = ensureChild(fields, 'spec')
    setDefault(spec, 'persistentVolumeReclaimPolicy', 'Retain')
    setDefault(spec, 'volumeMode', 'Filesystem')
  },
}

const rbacGroup = 'rbac.authorization.k8s.io'
const subjectRule: DefaultingRule = {
  apply: fields => {
    if (fields.kind === 'User' || fields.kind === 'Group') setDefault(fields, 'apiGroup', rbacGroup)
  },
}

const rbacV1alpha1 = 'rbac.authorization.k8s.io/v1alpha1'
/** In v1alpha1, apiVersion implies the API group, and the user `*` means all authenticated users. */
const alphaSubjectRule: DefaultingRule = {
  apply: fields => {
    if (fields.kind === 'User' && fields.name === '*') {
      fields.kind = 'Group'
      fields.name = 'system:authenticated'
    }
    if (fields.kind === 'ServiceAccount') fields.apiVersion = 'v1'
    else if (fields.kind === 'User' || fields.kind === 'Group') fields.apiVersion = rbacV1alpha1
    else {
      const [group = '', ...rest] = stringOf(fields.apiVersion).split('/')
      delete fields.apiVersion
      if (rest.length === 1 && group !== '') fields.apiVersion = `${group}/`
    }
  },
}

const networkPolicySpecRule: DefaultingRule = {
  overrides: ['policyTypes'],
  apply: fields => {
    if (Array.isArray(fields.policyTypes) && fields.policyTypes.length > 0) return
    const hasEgress = Array.isArray(fields.egress) && fields.egress.length > 0
    fields.policyTypes = hasEgress ? ['Ingress', 'Egress'] : ['Ingress']
  },
}

const crdRule: DefaultingRule = {
  apply: fields => {
    const spec = ensureChild(fields, 'spec')
    const names = ensureChild(spec, 'names')
    const kind = stringOf(names.kind)
    if (kind !== '') {
      setDefault(names, 'singular', kind.toLowerCase())
      setDefault(names, 'listKind', `${kind}List`)
    }
    const status = ensureChild(fields, 'status')
    if (Array.isArray(status.storedVersions) && status.storedVersions.length > 0) return
    const storageVersion = getChildren(spec, 'versions').find(({ storage }) => storage === true)
    if (storageVersion !== undefined) status.storedVersions = [stringOf(storageVersion.name)]
  },
}

/** The internal type inlines the webhook's fields, so an empty `webhook` is dropped. */
const crdConversionRule: DefaultingRule = {
  apply: fields => {
    const webhook = getChild(fields, 'webhook')
    if (webhook?.clientConfig === undefined && webhook?.conversionReviewVersions === undefined)
      delete fields.webhook
  },
}

const exactCountRule: DefaultingRule = {
  overrides: ['count'],
  apply: fields => {
    if (fields.allocationMode === 'ExactCount') setDefault(fields, 'count', 1)
  },
}

/** In v1beta1, a request without a device class lists alternatives and has no count. */
const betaDeviceRequestRule: DefaultingRule = {
  apply: fields => {
    if (stringOf(fields.deviceClassName) === '') return
    setDefault(fields, 'allocationMode', 'ExactCount')
    if (fields.allocationMode === 'ExactCount') setDefault(fields, 'count', 1)
  },
}

export const otherRules: readonly (readonly [string, DefaultingRule])[] = [
  ['Service', serviceRule],
  ['ServiceSpec', defaultedByParent('internalTrafficPolicy', 'sessionAffinity', 'type')],
  ['NodeStatus', nodeStatusRule],
  ['NodeSpec', nodeSpecRule],
  ['Namespace', namespaceRule],
  ['Secret', secretRule],
  ['PersistentVolume', persistentVolumeRule],
  ['Subject@rbac/v1', subjectRule],
  ['Subject@rbac/v1alpha1', alphaSubjectRule],
  ['NetworkPolicySpec', networkPolicySpecRule],
  ['CustomResourceDefinition', crdRule],
  ['CustomResourceConversion', crdConversionRule],
  ['DeviceRequest@resource/v1beta1', betaDeviceRequestRule],
  ['Device@resource/v1beta1', { apply: fields => void ensureChild(fields, 'basic') }],
  ['ExactDeviceRequest', exactCountRule],
  ['DeviceSubRequest', exactCountRule],
]
