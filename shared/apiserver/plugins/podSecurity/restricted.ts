/** Checks of the restricted level. Source: k8s.io/pod-security-admission, policy. */

import { isSet, objectsAt, ownValue } from '#shared/kube/index.ts'
import { booleanAt, integerAt } from '../json.ts'
import {
  describeAddedCapabilities,
  getCapabilities,
  isAllowedSeccompType,
  seccompProfile,
  seccompTypeOf,
} from './baseline.ts'
import {
  type Check,
  formatContainers,
  formatViolators,
  getSecurityContext,
  joinQuoted,
  namesOf,
  plural,
  toSortedList,
} from './pod.ts'

export const allowPrivilegeEscalation: Check = pod => {
  const violators = namesOf(
    pod.containers.filter(
      container => ownValue(getSecurityContext(container), 'allowPrivilegeEscalation') !== false,
    ),
  )
  if (violators.length === 0) return null
  return {
    reason: 'allowPrivilegeEscalation != false',
    detail: `${formatContainers(violators)} must set securityContext.allowPrivilegeEscalation=false`,
  }
}

export const capabilitiesRestricted: Check = pod => {
  const names = namesOf(pod.containers.filter(item => !getCapabilities(item, 'drop').includes('ALL')))
  const details = [
    names.length > 0 && `${formatContainers(names)} must set securityContext.capabilities.drop=["ALL"]`,
    describeAddedCapabilities(pod, new Set(['NET_BIND_SERVICE'])),
  ].filter(Boolean)
  return details.length === 0 ? null : { reason: 'unrestricted capabilities', detail: details.join('; ') }
}

const allowedVolumeTypes = [
  ...['configMap', 'csi', 'downwardAPI', 'emptyDir', 'ephemeral', 'image', 'persistentVolumeClaim'],
  ...['projected', 'secret'],
]
/** Order matters: the API server reports the first type that is set. */
const restrictedVolumeTypes = [
  ...['hostPath', 'gcePersistentDisk', 'awsElasticBlockStore', 'gitRepo', 'nfs', 'iscsi', 'glusterfs', 'rbd'],
  ...[
    'flexVolume',
    'cinder',
    'cephfs',
    'flocker',
    'fc',
    'azureFile',
    'vsphereVolume',
    'quobyte',
    'azureDisk',
  ],
  ...['photonPersistentDisk', 'portworxVolume', 'scaleIO', 'storageos'],
]

export const getRestrictedVolumeType = (volume: unknown): string =>
  restrictedVolumeTypes.find(type => isSet(volume, type)) ?? 'unknown'

export const restrictedVolumes: Check = pod => {
  const violators = objectsAt(pod.spec, 'volumes').filter(
    volume => !allowedVolumeTypes.some(type => isSet(volume, type)),
  )
  if (violators.length === 0) return null
  const types = new Set(violators.map(getRestrictedVolumeType))
  const subject = `${plural('volume', 'volumes', violators.length)} ${joinQuoted(namesOf(violators))}`
  const verb = plural('uses', 'use', violators.length)
  const noun = plural('restricted volume type', 'restricted volume types', types.size)
  return {
    reason: 'restricted volume types',
    detail: `${subject} ${verb} ${noun} ${joinQuoted(toSortedList(types))}`,
  }
}

export const runAsNonRoot: Check = pod => {
  const podValue = booleanAt(getSecurityContext(pod.spec), 'runAsNonRoot')
  const settings = pod.containers.map(
    container => [container, booleanAt(getSecurityContext(container), 'runAsNonRoot')] as const,
  )
  const rootContainers = settings.filter(([, value]) => value === false).map(([container]) => container)
  const unsetContainers = settings.filter(([, value]) => value === undefined).map(([container]) => container)
  const reason = 'runAsNonRoot != true'
  const violators = formatViolators(podValue === false, namesOf(rootContainers))
  if (violators !== '')
    return { reason, detail: `${violators} must not set securityContext.runAsNonRoot=false` }
  if (podValue === true || unsetContainers.length === 0) return null
  const subject = `pod or ${formatContainers(namesOf(unsetContainers))}`
  return { reason, detail: `${subject} must set securityContext.runAsNonRoot=true` }
}

export const runAsUser: Check = pod => {
  const isRoot = (specOrContainer: Parameters<typeof getSecurityContext>[0]): boolean =>
    integerAt(getSecurityContext(specOrContainer), 'runAsUser') === 0
  const violators = formatViolators(isRoot(pod.spec), namesOf(pod.containers.filter(isRoot)))
  return violators === '' ? null : { reason: 'runAsUser=0', detail: `${violators} must not set runAsUser=0` }
}

export const seccompRestricted: Check = pod => {
  const baselineViolation = seccompProfile(pod)
  if (baselineViolation !== null || isAllowedSeccompType(seccompTypeOf(pod.spec))) return baselineViolation
  const unsetContainers = pod.containers.filter(container => seccompTypeOf(container) === null)
  if (unsetContainers.length === 0) return null
  const subject = `pod or ${formatContainers(namesOf(unsetContainers))}`
  return {
    reason: 'seccompProfile',
    detail: `${subject} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  }
}
