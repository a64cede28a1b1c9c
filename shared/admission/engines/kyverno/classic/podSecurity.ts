/**
 * `validate.podSecurity`. Kyverno's messages and exclusions refer to single fields, so each field is checked
 * on its own with the API server's checks. Source: kyverno, pkg/pss, and kyverno/pod-security-admission.
 */
import { formatGoValue } from '#shared/apiserver/go/index.ts'
import * as baseline from '#shared/apiserver/plugins/podSecurity/baseline.ts'
import { type Check, toCheckedPod } from '#shared/apiserver/plugins/podSecurity/pod.ts'
import * as restricted from '#shared/apiserver/plugins/podSecurity/restricted.ts'
import type { ObjectPath } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { at, type Fields, fieldsOf, listAt, listOf, objectAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { type Budget, Undetermined } from './budget.ts'
import { containerLists, getTemplatePath } from './images.ts'
import type { Validation } from './validate.ts'

interface Control {
  /** The `controlName` of an exclusion. */
  readonly name: string
  readonly check: Check
  /** Paths in the Pod's spec and in each container. `*` stands for each index. */
  readonly pod?: readonly string[]
  readonly container?: readonly string[]
}

interface FieldError {
  readonly path: ObjectPath
  /** Undefined if the field is required. Empty if Kyverno does not report the value. */
  readonly value: unknown
  readonly containerName?: string
}

interface Violation {
  readonly control: Control
  readonly reason: string
  readonly errors: FieldError[]
}

const inContainers = (...paths: string[]): Pick<Control, 'container'> => ({
  container: paths.map(path => `securityContext.${path}`),
})
const inBoth = (...paths: string[]): Pick<Control, 'pod' | 'container'> => ({
  pod: paths.map(path => `securityContext.${path}`),
  ...inContainers(...paths),
})

/** Exclusions find their check by identity. */
const sysctlChecks = new Map<number, Check>()
const getSysctlCheck = (minor: number): Check =>
  getOrCreate(sysctlChecks, minor, () => baseline.sysctls(minor))

/** Unlike the API server, Kyverno also runs checks that are newer than the version or replaced at the level. */
function selectControls(level: string, minor: number, pod: Fields): readonly Control[] {
  const isRestricted = level !== 'baseline'
  const isLinux = isRestricted && (minor < 25 || textAt(pod, 'spec', 'os', 'name') !== 'windows')
  const seLinux = minor >= 31 ? baseline.seLinuxOptionsSince131 : baseline.seLinuxOptions
  return [
    isLinux && {
      name: 'Privilege Escalation',
      check: restricted.allowPrivilegeEscalation,
      ...inContainers('allowPrivilegeEscalation'),
    },
    { name: 'AppArmor', check: baseline.appArmorProfile, ...inBoth('appArmorProfile.type') },
    { name: 'Capabilities', check: baseline.capabilitiesBaseline, ...inContainers('capabilities.add') },
    isLinux && {
      name: 'Capabilities',
      check: restricted.capabilitiesRestricted,
      ...inContainers('capabilities.drop', 'capabilities.add'),
    },
    { name: 'Host Namespaces', check: baseline.hostNamespaces, pod: ['hostNetwork', 'hostPID', 'hostIPC'] },
    { name: 'HostPath Volumes', check: baseline.hostPathVolumes, pod: ['volumes.*.hostPath'] },
    { name: 'Host Ports', check: baseline.hostPorts, container: ['ports.*.hostPort'] },
    { name: '', check: baseline.hostProbes },
    { name: 'Privileged Containers', check: baseline.privileged, ...inContainers('privileged') },
    { name: '/proc Mount Type', check: baseline.procMount, ...inContainers('procMount') },
    isRestricted && { name: 'Volume Types', check: restricted.restrictedVolumes, pod: ['volumes.*'] },
    isRestricted && {
      name: 'Running as Non-root',
      check: restricted.runAsNonRoot,
      ...inBoth('runAsNonRoot'),
    },
    isRestricted && { name: 'Running as Non-root user', check: restricted.runAsUser, ...inBoth('runAsUser') },
    {
      name: 'SELinux',
      check: seLinux,
      ...inBoth('seLinuxOptions.type', 'seLinuxOptions.user', 'seLinuxOptions.role'),
    },
    { name: 'Seccomp', check: baseline.seccompProfile, ...inBoth('seccompProfile.type') },
    isLinux && { name: 'Seccomp', check: restricted.seccompRestricted, ...inBoth('seccompProfile.type') },
    { name: 'Sysctls', check: getSysctlCheck(minor), pod: ['securityContext.sysctls.*.name'] },
    { name: 'HostProcess', check: baseline.windowsHostProcess, ...inBoth('windowsOptions.hostProcess') },
  ].filter(control => control !== false)
}

const runCheck = (check: Check, pod: unknown): ReturnType<Check> =>
  check(toCheckedPod(objectAt(pod, 'metadata'), objectAt(pod, 'spec')))

/** Lists the values at a path with `*`. Unset fields have the value undefined. */
function findFields(value: unknown, [key, ...rest]: readonly string[], path: ObjectPath): FieldError[] {
  if (key === undefined) return [{ path, value: value ?? undefined }]
  if (key !== '*') return findFields(at(value, key), rest, [...path, key])
  return listOf(value).flatMap((item, index) => findFields(item, rest, [...path, index]))
}

/** Builds a Pod that has nothing but this field. */
const isolate = ({ path, value }: FieldError): unknown =>
  path.reduceRight((inner, key) => (typeof key === 'number' ? [inner] : { [key]: inner }), value)

/** Returns the error that Kyverno reports for the field, if it violates the check. */
function checkField(check: Check, field: FieldError, pod: Fields): FieldError[] {
  const { path, value } = field
  const key = path.at(-1)
  if (key === 'add') {
    const isForbidden = (name: string): boolean =>
      runCheck(check, isolate({ path: path.slice(0, -1), value: { drop: ['ALL'], add: [name] } })) !== null
    const names = [...new Set(stringsOf(value))].filter(isForbidden).sort()
    return names.length === 0 ? [] : [{ ...field, value: names }]
  }
  if (value === undefined) {
    if (field.containerName === undefined) return []
    // The container inherits the Pod's setting.
    const securityContext = at(pod, 'spec', 'securityContext')
    const isRequired = [{}, securityContext].every(item =>
      runCheck(check, { spec: { securityContext: item, containers: [{}] } }),
    )
    const hasContext = at(listAt(pod, 'spec', String(path[1]))[Number(path[2])], 'securityContext')
    return isRequired
      ? [{ ...field, ...(key === 'allowPrivilegeEscalation' && hasContext ? { value: 'nil' } : {}) }]
      : []
  }
  if (runCheck(check, isolate(field)) === null) return []
  if (key === 'drop')
    return [
      { ...field, value: listOf(value).length === 0 ? undefined : [...new Set(stringsOf(value))].sort() },
    ]
  if (key === 'hostPath') return [{ path, value: textAt(value, 'path') }]
  if (typeof key === 'string') return [field]
  return [{ path: [...path, restricted.getRestrictedVolumeType(value)], value: '' }]
}

function findErrors({ check, pod: podPaths = [], container = [] }: Control, pod: Fields): FieldError[] {
  const findAll = (value: unknown, paths: readonly string[], base: ObjectPath): FieldError[] =>
    paths.flatMap(path => findFields(value, path.split('.'), base))
  const annotations = check === baseline.appArmorProfile ? objectAt(pod, 'metadata', 'annotations') : {}
  const errors = [
    ...findAll(pod.spec, podPaths, ['spec']),
    ...containerLists.flatMap(list =>
      listAt(pod, 'spec', list).flatMap((item, index) =>
        findAll(item, container, ['spec', list, index]).map(field => ({
          ...field,
          containerName: textAt(item, 'name'),
        })),
      ),
    ),
    ...Object.entries(annotations).map(([key, value]) => ({ path: ['metadata', 'annotations', key], value })),
  ].flatMap(field => checkField(check, field, pod))
  const isSecondary = ({ path, value }: FieldError): boolean =>
    path.at(-1) === 'add' ||
    (value === undefined && path.at(-1) !== 'drop' && check !== restricted.allowPrivilegeEscalation)
  const primary = errors.filter(error => !isSecondary(error))
  if (check === restricted.seccompRestricted && primary.length > 0) return primary
  return [...primary, ...errors.filter(isSecondary)]
}

const formatField = ({ path }: FieldError): string =>
  path
    .map((key, index) =>
      typeof key === 'number' || path[index - 1] === 'annotations' ? `[${key}]` : `.${key}`,
    )
    .join('')
    .slice(1)

const toWildcardField = (error: FieldError): string => formatField(error).replace(/\d+/g, '*')

type Evaluate = (pod: Fields) => Violation[]

/** Removes the errors that remain in a Pod with only the excluded images, or else with one empty container. */
function applyExclusion(
  violations: Violation[],
  exclusion: unknown,
  pod: Fields,
  evaluate: Evaluate,
  budget: Budget,
): Violation[] {
  const [images, values] = [stringsOf(at(exclusion, 'images')), stringsOf(at(exclusion, 'values'))]
  const matchesAny = (patterns: readonly string[], text: unknown): boolean =>
    patterns.some(pattern => budget.matches(pattern, String(text)))
  const lists = containerLists.map(list => [
    list,
    listAt(pod, 'spec', list).filter(item => matchesAny(images, textAt(item, 'image'))),
  ])
  const spec = Object.fromEntries(lists)
  const excluded = evaluate(
    images.length > 0 ? { spec } : { ...pod, spec: { ...fieldsOf(pod.spec), ...spec, containers: [{}] } },
  )
  return violations.filter(({ control: { name, check }, errors }) => {
    if (name === '' || name !== textAt(exclusion, 'controlName')) return true
    for (const error of excluded.find(({ control }) => control.check === check)?.errors ?? []) {
      const field = toWildcardField(error)
      const isAllowed =
        values.length === 0 ||
        [error.value ?? []].flat().every(item => item === '' || matchesAny(values, item))
      if (!isAllowed || !['', field].includes(textAt(exclusion, 'restrictedField'))) continue
      budget.spend(errors.length)
      const index = errors.findIndex(
        item =>
          toWildcardField(item) === field &&
          (images.length === 0 || item.containerName === error.containerName),
      )
      // Kyverno fills the gap with the last error.
      const last = index < 0 ? undefined : errors.pop()
      if (last !== undefined && index < errors.length) errors[index] = last
    }
    return errors.length > 0
  })
}

function formatViolation({ reason, errors }: Violation, templatePath: readonly string[]): string {
  const details = errors.map(error => {
    const field = formatField(error)
      .replaceAll('spec', [...templatePath, 'spec'].join('.'))
      .replaceAll('metadata', 'spec.template.metadata')
    if (error.value === undefined) return `${field}: Required value`
    if (error.value === '') return `${field}: Forbidden`
    return `${field} is forbidden, forbidden values found: ${formatGoValue(error.value)}`
  })
  return `(Forbidden reason: ${reason}, field error list: [${details.join(', ')}])`
}

/** @param exemptions the `podSecurity` entries of the PolicyExceptions that match */
export function checkPodSecurity(
  rule: Fields,
  field: string,
  object: unknown,
  exemptions: readonly unknown[],
  budget: Budget,
): Validation {
  const settings = at(rule, 'validate', 'podSecurity')
  const [level, version] = [textAt(settings, 'level'), textAt(settings, 'version')]
  const minor = ['', 'latest'].includes(version)
    ? Number.POSITIVE_INFINITY
    : Number(/^v1\.(\d+)$/.exec(version)?.[1])
  const templatePath = getTemplatePath(object)
  if (!(minor >= 19)) throw new Undetermined('Gatehouse evaluates podSecurity from version v1.19.')
  if (templatePath === undefined)
    throw new Undetermined('podSecurity applies only to Pods and their controllers.')
  // For a CronJob, Kyverno reads the annotations of the Job template.
  const metadata = at(object, ...templatePath.slice(0, 2), 'metadata')
  const pod = { metadata, spec: at(object, ...templatePath, 'spec') }
  const evaluate: Evaluate = subject => {
    budget.spendValue(subject)
    return selectControls(level, minor, subject).flatMap(control => {
      const reason = runCheck(control.check, subject)?.reason
      return reason === undefined ? [] : [{ control, reason, errors: findErrors(control, subject) }]
    })
  }
  const exclude = (all: Violation[], exclusions: readonly unknown[]): Violation[] =>
    exclusions.reduce<Violation[]>((rest, item) => applyExclusion(rest, item, pod, evaluate, budget), all)
  const violations = exclude(evaluate(pod), listAt(settings, 'exclude'))
  if (violations.length === 0) return { outcome: 'pass', field, message: `The Pod meets the ${level} level.` }
  const remaining = exclude(violations, exemptions)
  if (remaining.length === 0)
    return { outcome: 'skip', field, message: 'PolicyExceptions exempt all violations.' }
  const details = remaining.map(violation => formatViolation(violation, templatePath)).join('')
  return {
    outcome: 'fail',
    field,
    message: `Validation rule '${rule.name}' failed. It violates PodSecurity "${level}:${version}": ${details}`,
    paths: remaining.flatMap(({ errors }) => errors.map(({ path }) => [...templatePath, ...path])),
  }
}
