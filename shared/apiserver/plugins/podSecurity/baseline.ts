import { isSet, type JsonObject, objectOf, objectsAt, ownValue, textAt } from '#shared/kube/index.ts'
import { integerAt } from '../json.ts'
import {
  type Check,
  type CheckedPod,
  findForbidden,
  formatContainers,
  formatViolators,
  getSecurityContext,
  getSecurityField,
  joinQuoted,
  namesOf,
  plural,
  toSortedList,
} from './pod.ts'

/** Baseline checks, with upstream's messages. Source: k8s.io/pod-security-admission, policy. */

export const privileged: Check = pod => {
  const violators = namesOf(
    pod.containers.filter(container => ownValue(getSecurityContext(container), 'privileged') === true),
  )
  if (violators.length === 0) return null
  return {
    reason: 'privileged',
    detail: `${formatContainers(violators)} must not set securityContext.privileged=true`,
  }
}

export const hostNamespaces: Check = pod => {
  const enabled = ['hostNetwork', 'hostPID', 'hostIPC'].filter(name => ownValue(pod.spec, name) === true)
  return enabled.length === 0
    ? null
    : { reason: 'host namespaces', detail: enabled.map(name => `${name}=true`).join(', ') }
}

export const hostPathVolumes: Check = pod => {
  const violators = namesOf(objectsAt(pod.spec, 'volumes').filter(volume => isSet(volume, 'hostPath')))
  if (violators.length === 0) return null
  return {
    reason: 'hostPath volumes',
    detail: `${plural('volume', 'volumes', violators.length)} ${joinQuoted(violators)}`,
  }
}

const formatContainersUsing = (names: readonly string[], noun: string, count: number): string =>
  `${formatContainers(names)} ${plural('uses', 'use', names.length)} ${plural(noun, `${noun}s`, count)}`

export const hostPorts: Check = pod => {
  const { names, values } = findForbidden(pod, container =>
    objectsAt(container, 'ports')
      .flatMap(port => integerAt(port, 'hostPort') || [])
      .map(String),
  )
  if (names.length === 0) return null
  return {
    reason: 'hostPort',
    detail: `${formatContainersUsing(names, 'hostPort', values.length)} ${values.join(', ')}`,
  }
}

const getProbesAndHooks = (container: JsonObject): readonly JsonObject[] => {
  const lifecycle = objectOf(ownValue(container, 'lifecycle'))
  return [
    ...['livenessProbe', 'readinessProbe', 'startupProbe'].map(name => objectOf(ownValue(container, name))),
    ...['postStart', 'preStop'].map(name => objectOf(ownValue(lifecycle, name))),
  ]
}

export const hostProbes: Check = pod => {
  const { names, values } = findForbidden(pod, container =>
    getProbesAndHooks(container)
      .flatMap(({ httpGet, tcpSocket }) => [textAt(httpGet, 'host'), textAt(tcpSocket, 'host')])
      .filter(host => host !== ''),
  )
  if (names.length === 0) return null
  const reason = 'probe or lifecycle host'
  return {
    reason,
    detail: `${formatContainersUsing(toSortedList(new Set(names)), reason, values.length)} ${joinQuoted(values)}`,
  }
}

const allowedCapabilities: ReadonlySet<string> = new Set([
  ...['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'KILL', 'MKNOD', 'NET_BIND_SERVICE'],
  ...['SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT'],
])

export function getCapabilities(container: JsonObject, list: 'add' | 'drop'): readonly string[] {
  const capabilities = ownValue(getSecurityField(container, 'capabilities') ?? {}, list)
  return Array.isArray(capabilities) ? capabilities.map(String) : []
}

/** Empty if the containers add only allowed capabilities. */
export function describeAddedCapabilities(pod: CheckedPod, allowed: ReadonlySet<string>): string {
  const { names, values } = findForbidden(pod, container =>
    getCapabilities(container, 'add').filter(capability => !allowed.has(capability)),
  )
  if (names.length === 0) return ''
  return `${formatContainers(names)} must not include ${joinQuoted(values)} in securityContext.capabilities.add`
}

export const capabilitiesBaseline: Check = pod => {
  const detail = describeAddedCapabilities(pod, allowedCapabilities)
  return detail === '' ? null : { reason: 'non-default capabilities', detail }
}

export const procMount: Check = pod => {
  const types = new Set<string>()
  const violators = pod.containers.filter(container => {
    const securityContext = getSecurityContext(container)
    if (!isSet(securityContext, 'procMount')) return false
    const type = textAt(securityContext, 'procMount')
    if (type !== 'Default') types.add(type)
    return type !== 'Default'
  })
  if (violators.length === 0) return null
  const detail = `${formatContainers(namesOf(violators))} must not set securityContext.procMount to ${joinQuoted(toSortedList(types))}`
  return { reason: 'procMount', detail }
}

const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/'
const isAllowedAppArmorValue = (value: string): boolean =>
  value === '' || value === 'runtime/default' || value.startsWith('localhost/')

export const appArmorProfile: Check = pod => {
  const values = new Set<string>()
  const isForbidden = (podOrContainer: JsonObject): boolean => {
    const profile = getSecurityField(podOrContainer, 'appArmorProfile')
    if (profile === null) return false
    const type = textAt(profile, 'type')
    if (type === 'RuntimeDefault' || type === 'Localhost') return false
    values.add(type)
    return true
  }
  const violators = formatViolators(isForbidden(pod.spec), namesOf(pod.containers.filter(isForbidden)))
  const annotations = Object.entries(pod.annotations)
    .filter(([key, value]) => key.startsWith(appArmorPrefix) && !isAllowedAppArmorValue(String(value)))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  if (violators === '' && annotations.length === 0) return null
  const forbiddenValues = [...toSortedList(values), ...toSortedList(new Set(annotations))]
  const annotationLabel =
    annotations.length === 0 ? '' : plural('annotation', 'annotations', annotations.length)
  const allViolators = [violators, annotationLabel].filter(text => text !== '').join(' and ')
  return {
    reason: plural('forbidden AppArmor profile', 'forbidden AppArmor profiles', forbiddenValues.length),
    detail: `${allViolators} must not set AppArmor profile type to ${joinQuoted(forbiddenValues)}`,
  }
}

const baseSeLinuxTypes: readonly string[] = ['', 'container_t', 'container_init_t', 'container_kvm_t']
export const seLinuxOptions = createSeLinuxCheck(baseSeLinuxTypes)
/** Kubernetes 1.31 and later also allow `container_engine_t`. */
export const seLinuxOptionsSince131 = createSeLinuxCheck([...baseSeLinuxTypes, 'container_engine_t'])

function createSeLinuxCheck(allowed: readonly string[]): Check {
  return pod => {
    const types = new Set<string>()
    const forbiddenFields = new Set<string>()
    const isForbidden = (podOrContainer: JsonObject): boolean => {
      const options = getSecurityField(podOrContainer, 'seLinuxOptions')
      if (options === null) return false
      const isAllowedType = allowed.includes(textAt(options, 'type'))
      if (!isAllowedType) types.add(textAt(options, 'type'))
      const setFields = ['user', 'role'].filter(name => textAt(options, name) !== '')
      for (const name of setFields) forbiddenFields.add(name)
      return !isAllowedType || setFields.length > 0
    }
    const violators = formatViolators(isForbidden(pod.spec), namesOf(pod.containers.filter(isForbidden)))
    if (violators === '') return null
    const problems = [
      ...(types.size > 0
        ? [`${plural('type', 'types', types.size)} ${joinQuoted(toSortedList(types))}`]
        : []),
      ...['user', 'role'].filter(name => forbiddenFields.has(name)).map(name => `${name} may not be set`),
    ]
    return {
      reason: 'seLinuxOptions',
      detail: `${violators} set forbidden securityContext.seLinuxOptions: ${problems.join('; ')}`,
    }
  }
}

const podSeccompKey = 'seccomp.security.alpha.kubernetes.io/pod'
const seccompKeyPrefix = 'container.seccomp.security.alpha.kubernetes.io/'

/** Through 1.18, seccomp profiles were set with annotations. */
export const seccompAnnotations: Check = pod => {
  const keys = [podSeccompKey, ...namesOf(pod.containers).map(name => `${seccompKeyPrefix}${name}`)]
  const violators = new Set<string>()
  for (const key of keys) {
    const value = ownValue(pod.annotations, key)
    if (typeof value !== 'string') continue
    const isAllowed =
      value === 'runtime/default' || value === 'docker/default' || value.startsWith('localhost/')
    if (!isAllowed) violators.add(`${key}=${JSON.stringify(value)}`)
  }
  if (violators.size === 0) return null
  const noun = plural('annotation', 'annotations', violators.size)
  return { reason: 'seccompProfile', detail: `forbidden ${noun} ${toSortedList(violators).join(', ')}` }
}

/** Returns null if no seccomp profile is set. */
export function seccompTypeOf(podOrContainer: JsonObject): string | null {
  const profile = getSecurityField(podOrContainer, 'seccompProfile')
  return profile === null ? null : textAt(profile, 'type')
}

export const isAllowedSeccompType = (type: string | null): boolean =>
  type === 'RuntimeDefault' || type === 'Localhost'

export const seccompProfile: Check = pod => {
  const values = new Set<string>()
  const isForbidden = (podOrContainer: JsonObject): boolean => {
    const type = seccompTypeOf(podOrContainer)
    if (type === null || isAllowedSeccompType(type)) return false
    values.add(type)
    return true
  }
  const violators = formatViolators(isForbidden(pod.spec), namesOf(pod.containers.filter(isForbidden)))
  if (violators === '') return null
  const detail = `${violators} must not set securityContext.seccompProfile.type to ${joinQuoted(toSortedList(values))}`
  return { reason: 'seccompProfile', detail }
}

export const windowsHostProcess: Check = pod => {
  const isForbidden = (podOrContainer: JsonObject): boolean =>
    ownValue(getSecurityField(podOrContainer, 'windowsOptions') ?? {}, 'hostProcess') === true
  const violators = formatViolators(isForbidden(pod.spec), namesOf(pod.containers.filter(isForbidden)))
  if (violators === '') return null
  return {
    reason: 'hostProcess',
    detail: `${violators} must not set securityContext.windowsOptions.hostProcess=true`,
  }
}

/** The minor version from which each sysctl is allowed. */
export const safeSysctls: Readonly<Record<string, number>> = {
  'kernel.shm_rmid_forced': 0,
  'net.ipv4.ip_local_port_range': 0,
  'net.ipv4.tcp_syncookies': 0,
  'net.ipv4.ping_group_range': 0,
  'net.ipv4.ip_unprivileged_port_start': 0,
  'net.ipv4.ip_local_reserved_ports': 27,
  'net.ipv4.tcp_keepalive_time': 29,
  'net.ipv4.tcp_keepalive_intvl': 29,
  'net.ipv4.tcp_keepalive_probes': 29,
  'net.ipv4.tcp_fin_timeout': 29,
  'net.ipv4.tcp_rmem': 32,
  'net.ipv4.tcp_wmem': 32,
}

export const sysctls = (minor: number) => (pod: CheckedPod) => {
  const names = namesOf(objectsAt(pod.spec.securityContext, 'sysctls'))
  const violators = names.filter(name => minor < (ownValue(safeSysctls, name) ?? Number.POSITIVE_INFINITY))
  return violators.length === 0 ? null : { reason: 'forbidden sysctls', detail: violators.join(', ') }
}
