import { stringOf } from '#shared/kube/index.ts'
import { type Fields, isObject } from '../read.ts'
import { getDefaultPullPolicy } from './image.ts'
import { defaultPodResources, defaultRequestsFromLimits } from './podResources.ts'
import {
  type DefaultingRule,
  dropAnnotations,
  ensureChild,
  getChild,
  getChildren,
  setDefault,
} from './rule.ts'

const initContainerAnnotations = [
  'pod.beta.kubernetes.io/init-containers',
  'pod.alpha.kubernetes.io/init-containers',
  'pod.beta.kubernetes.io/init-container-statuses',
  'pod.alpha.kubernetes.io/init-container-statuses',
]

const container: DefaultingRule = {
  overrides: ['imagePullPolicy'],
  apply: fields => setDefault(fields, 'imagePullPolicy', getDefaultPullPolicy(stringOf(fields.image))),
}

/** A volume without a source defaults to emptyDir. */
const volume: DefaultingRule = {
  overrides: ['emptyDir'],
  apply: fields => {
    if (!Object.keys(fields).some(name => name !== 'name')) fields.emptyDir = ensureChild(fields, 'emptyDir')
  },
}

const podSpec: DefaultingRule = {
  apply: fields => {
    const serviceAccountName = stringOf(fields.serviceAccountName) || stringOf(fields.serviceAccount)
    if (serviceAccountName === '') return
    fields.serviceAccountName = serviceAccountName
    fields.serviceAccount = serviceAccountName
  },
}

/** With hostNetwork, hostPort defaults to containerPort. */
function defaultHostNetworkPorts(spec: Fields): void {
  for (const containerSpec of [...getChildren(spec, 'containers'), ...getChildren(spec, 'initContainers')]) {
    for (const port of getChildren(containerSpec, 'ports')) {
      if (port.containerPort !== undefined) setDefault(port, 'hostPort', port.containerPort)
    }
  }
}

const pod: DefaultingRule = {
  apply: fields => {
    const spec = ensureChild(fields, 'spec')
    for (const containerSpec of [...getChildren(spec, 'containers'), ...getChildren(spec, 'initContainers')])
      defaultRequestsFromLimits(containerSpec)
    defaultPodResources(spec)
    setDefault(spec, 'enableServiceLinks', true)
    if (spec.hostNetwork === true) defaultHostNetworkPorts(spec)
    if (Number(spec.terminationGracePeriodSeconds ?? 0) < 0) spec.terminationGracePeriodSeconds = 1
    dropAnnotations(fields, initContainerAnnotations)
  },
}

const podTemplate: DefaultingRule = { apply: fields => dropAnnotations(fields, initContainerAnnotations) }

const podStatus: DefaultingRule = {
  apply: fields => {
    const podIp = stringOf(fields.podIP)
    const firstListedIp = stringOf(getChildren(fields, 'podIPs')[0]?.ip)
    const hasPodIps = Array.isArray(fields.podIPs) && fields.podIPs.length > 0
    if (podIp !== '' && firstListedIp !== podIp) fields.podIPs = [{ ip: podIp }]
    else if (hasPodIps && firstListedIp !== '') fields.podIP = firstListedIp
  },
}

const imageVolumeSource: DefaultingRule = {
  overrides: ['pullPolicy'],
  apply: fields => setDefault(fields, 'pullPolicy', getDefaultPullPolicy(stringOf(fields.reference))),
}

/** `default` falls back to `max`. `defaultRequest` falls back to `default`, then `min`. */
const limitRangeItem: DefaultingRule = {
  apply: fields => {
    if (fields.type !== 'Container') return
    const defaultLimits = ensureChild(fields, 'default')
    const defaultRequests = ensureChild(fields, 'defaultRequest')
    const fillFrom = (target: Fields, source: Fields | undefined) => {
      for (const [name, quantity] of Object.entries(source ?? {})) setDefault(target, name, quantity ?? '0')
    }
    fillFrom(defaultLimits, getChild(fields, 'max'))
    fillFrom(defaultRequests, defaultLimits)
    fillFrom(defaultRequests, getChild(fields, 'min'))
  },
}

export const podRules: readonly (readonly [string, DefaultingRule])[] = [
  ['Container', container],
  ['EphemeralContainer', container],
  ['Volume', volume],
  ['ImageVolumeSource', imageVolumeSource],
  ['PodSpec', podSpec],
  ['Pod', pod],
  ['PodTemplateSpec', podTemplate],
  ['PodStatus', podStatus],
  ['LimitRangeItem', limitRangeItem],
]

/** Returns the labels of a spec's Pod template, if any. */
export function getTemplateLabels(spec: Fields | undefined): Fields | undefined {
  const labels = getChild(getChild(getChild(spec, 'template'), 'metadata'), 'labels')
  return isObject(labels) ? labels : undefined
}
