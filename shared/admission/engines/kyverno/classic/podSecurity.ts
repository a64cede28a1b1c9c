/**
 * `validate.podSecurity`. Kyverno's messages and exclusions refer to single fields, so each field is checked
 * on its own with the API server's checks. Source: kyverno, pkg/pss, and kyverno/pod-security-admission.
 */
import { formatGoValue } from '#shared/apiserver/go/index.ts'
import * as baseline from '#shared/apiserver/plugins/podSecurity/baseline.ts'
import { type Check, toCheckedPod } from '#shared/apiserver/plugins/podSecurity/pod.ts'
import * as restricted from '#shared/apiserver/plugins/podSecurity/restricted.ts'
import type { ObjectPath } from '#shared/apiserver/request/types.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isSet,
  listAt,
  listOf,
  newestMinor,
  objectAt,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { Budget, Undetermined } from './budget.ts'
import { containerLists, getTemplatePath } from './images.ts'
import type { Validation } from './validate.ts'

/**
 * The `controlName` of an exclusion, the check, and the paths that it reads, in the Pod's spec and in each
 * container. `*` stands for each index, and `~` for `securityContext.`.
 */
type Control = readonly [name: string, check: Check, ...paths: string[]]

interface FieldError {
  readonly path: ObjectPath
  /** Undefined if the field is required. Empty if Kyverno does not report the value. */
  readonly value: unknown
  readonly container?: unknown
}

interface Violation {
  readonly control: Control
  readonly reason: string
  readonly errors: FieldError[]
}

/** Unlike the API server, Kyverno also runs checks that are newer than the version or replaced at the level. */
function selectControls(level: string, minor: number, osName: string): readonly Control[] {
  const isRestricted = level !== 'baseline'
  const isLinux = isRestricted && (minor < 25 || osName !== 'windows')
  const seLinux = minor >= 31 ? baseline.seLinuxOptionsSince131 : baseline.seLinuxOptions
  const controls: readonly (Control | false)[] = [
    isLinux && ['Privilege Escalation', restricted.allowPrivilegeEscalation, '~allowPrivilegeEscalation'],
    ['AppArmor', baseline.appArmorProfile, '~appArmorProfile.type'],
    ['Capabilities', baseline.capabilitiesBaseline, '~capabilities.add'],
    isLinux && ['Capabilities', restricted.capabilitiesRestricted, '~capabilities.drop', '~capabilities.add'],
    ['Host Namespaces', baseline.hostNamespaces, 'hostNetwork', 'hostPID', 'hostIPC'],
    ['HostPath Volumes', baseline.hostPathVolumes, 'volumes.*.hostPath'],
    ['Host Ports', baseline.hostPorts, 'ports.*.hostPort'],
    ['', baseline.hostProbes],
    ['Privileged Containers', baseline.privileged, '~privileged'],
    ['/proc Mount Type', baseline.procMount, '~procMount'],
    isRestricted && ['Volume Types', restricted.restrictedVolumes, 'volumes.*'],
    isRestricted && ['Running as Non-root', restricted.runAsNonRoot, '~runAsNonRoot'],
    isRestricted && ['Running as Non-root user', restricted.runAsUser, '~runAsUser'],
    ['SELinux', seLinux, '~seLinuxOptions.type', '~seLinuxOptions.user', '~seLinuxOptions.role'],
    ['Seccomp', baseline.seccompProfile, '~seccompProfile.type'],
    isLinux && ['Seccomp', restricted.seccompRestricted, '~seccompProfile.type'],
    ['Sysctls', baseline.sysctls(minor), '~sysctls.*.name'],
    ['HostProcess', baseline.windowsHostProcess, '~windowsOptions.hostProcess'],
  ]
  return controls.filter(control => control !== false)
}

const runCheck = (check: Check, pod: unknown): ReturnType<Check> =>
  check(toCheckedPod(objectAt(pod, 'metadata'), objectAt(pod, 'spec')))

/** Lists the values at a path with `*`. Unset fields have the value undefined. */
function findFields(value: unknown, [key, ...rest]: readonly string[], path: ObjectPath): FieldError[] {
  if (key === undefined) return [{ path, value: value ?? undefined }]
  if (key !== '*') return findFields(at(value, key), rest, [...path, key])
  return listOf(value).flatMap((item, index) => findFields(item, rest, [...path, index]))
}

/** Whether a Pod that has nothing but this field violates the check. */
const violates = (check: Check, path: ObjectPath, value: unknown): boolean =>
  runCheck(
    check,
    path.reduceRight((inner, key) => (typeof key === 'number' ? [inner] : { [key]: inner }), value),
  ) !== null

/** Returns the value that Kyverno reports for the field, or null if the field passes the check. */
function getBadValue(check: Check, { path, value, container }: FieldError, pod: Fields): unknown {
  const key = path.at(-1)
  const names = [...new Set(stringsOf(value))].sort()
  if (key === 'add') {
    const added = names.filter(name => violates(check, path.slice(0, -1), { drop: ['ALL'], add: [name] }))
    return added.length === 0 ? null : added
  }
  if (value === undefined) {
    // A container inherits the Pod's setting.
    const isRequired = [{}, at(pod, 'spec', 'securityContext')].every(securityContext =>
      violates(check, ['spec'], { securityContext, containers: [{}] }),
    )
    if (container === undefined || !isRequired) return null
    return key === 'allowPrivilegeEscalation' && isSet(container, 'securityContext') ? 'nil' : undefined
  }
  if (!violates(check, path, value)) return null
  if (key === 'drop') return names.length === 0 ? undefined : names
  return key === 'hostPath' ? textAt(value, 'path') : value
}

function findErrors([, check, ...paths]: Control, pod: Fields): FieldError[] {
  const findAll = (value: unknown, base: ObjectPath): FieldError[] =>
    paths.flatMap(path => findFields(value, path.replace('~', 'securityContext.').split('.'), base))
  const annotations = check === baseline.appArmorProfile ? objectAt(pod, 'metadata', 'annotations') : {}
  const errors = [
    ...findAll(pod.spec, ['spec']),
    ...containerLists.flatMap(list =>
      listAt(pod, 'spec', list).flatMap((container, index) =>
        findAll(container, ['spec', list, index]).map(field => ({ ...field, container })),
      ),
    ),
    ...Object.entries(annotations).map(([key, value]) => ({ path: ['metadata', 'annotations', key], value })),
  ]
    .map(field => ({ ...field, value: getBadValue(check, field, pod) }))
    .filter(({ value }) => value !== null)
  if (check === restricted.restrictedVolumes)
    return errors.map(({ path, value }) => ({
      path: [...path, restricted.getRestrictedVolumeType(value)],
      value: '',
    }))
  const isSecondary = ({ path, value }: FieldError): boolean =>
    path.at(-1) === 'add' || (value === undefined && ['runAsNonRoot', 'type'].includes(String(path.at(-1))))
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

/** Removes the errors that remain in a Pod with only the excluded images, or else with one empty container. */
function applyExclusion(
  { control, errors }: Violation,
  exclusion: unknown,
  pod: Fields,
  budget: Budget,
): void {
  if (control[0] !== textAt(exclusion, 'controlName')) return
  budget.spendValue(pod)
  const [images, values] = [stringsOf(at(exclusion, 'images')), stringsOf(at(exclusion, 'values'))]
  const matchesAny = (patterns: readonly string[], text: unknown): boolean =>
    patterns.some(pattern => budget.matches(pattern, String(text)))
  const select = (list: string): unknown =>
    listAt(pod, 'spec', list).filter(item => matchesAny(images, textAt(item, 'image')))
  const spec = Object.fromEntries(containerLists.map(list => [list, select(list)]))
  const subject =
    images.length > 0 ? { spec } : { ...pod, spec: { ...fieldsOf(pod.spec), ...spec, containers: [{}] } }
  for (const error of findErrors(control, subject)) {
    const field = toWildcardField(error)
    const isListed = [error.value ?? []].flat().every(item => item === '' || matchesAny(values, item))
    if ((values.length > 0 && !isListed) || !['', field].includes(textAt(exclusion, 'restrictedField')))
      continue
    budget.spend(errors.length)
    const index = errors.findIndex(
      item => toWildcardField(item) === field && (images.length === 0 || item.container === error.container),
    )
    // Kyverno fills the gap with the last error.
    const last = index < 0 ? undefined : errors.pop()
    if (last !== undefined && index < errors.length) errors[index] = last
  }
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

interface CheckedTemplate {
  readonly pod: Fields
  readonly templatePath: readonly string[]
  /** Without those that the rule itself excludes. */
  readonly violations: readonly Violation[]
}

function checkTemplate(settings: unknown, object: unknown, budget: Budget): CheckedTemplate {
  const level = textAt(settings, 'level')
  const version = textAt(settings, 'version')
  const minor = ['', 'latest'].includes(version) ? newestMinor : Number(/^v1\.(\d+)$/.exec(version)?.[1])
  const templatePath = getTemplatePath(object)
  if (!(minor >= 19)) throw new Undetermined('Gatehouse evaluates podSecurity from version v1.19.')
  if (templatePath === undefined)
    throw new Undetermined('podSecurity applies only to Pods and their controllers.')
  // For a CronJob, Kyverno reads the annotations of the Job template.
  const metadata = at(object, ...templatePath.slice(0, 2), 'metadata')
  const pod = { metadata, spec: at(object, ...templatePath, 'spec') }
  const controls = selectControls(level, minor, textAt(pod, 'spec', 'os', 'name'))
  const found = controls.flatMap(control => {
    const reason = runCheck(control[1], pod)?.reason
    return reason === undefined ? [] : [{ control, reason, errors: findErrors(control, pod) }]
  })
  return { pod, templatePath, violations: exclude(found, listAt(settings, 'exclude'), pod, budget) }
}

function exclude(
  all: readonly Violation[],
  exclusions: readonly unknown[],
  pod: Fields,
  budget: Budget,
): readonly Violation[] {
  return all.filter(violation => {
    // A control without field errors cannot be excluded.
    if (violation.errors.length === 0) return true
    for (const exclusion of exclusions) applyExclusion(violation, exclusion, pod, budget)
    return violation.errors.length > 0
  })
}

/** An entry of a PolicyException's `podSecurity`. */
export interface PodSecurityExclusion {
  readonly controlName: string
  readonly images?: readonly string[]
  readonly restrictedField: string
  readonly values: readonly string[]
}

/** Returns one exclusion for each failed field and its value, or null if exclusions cannot make the object pass. */
export function findExclusions(settings: unknown, object: unknown): readonly PodSecurityExclusion[] | null {
  try {
    const budget = new Budget()
    const { pod, violations } = checkTemplate(settings, object, budget)
    const exclusions = violations.flatMap(({ control: [controlName], errors }) =>
      errors.map(error => ({
        controlName,
        ...(error.container !== undefined && { images: ['*'] }),
        restrictedField: toWildcardField(error),
        // Kyverno requires a value even for a field that is not set.
        values: [error.value ?? ''].flat().map(value => String(value) || 'nil'),
      })),
    )
    return exclude(violations, exclusions, pod, budget).length === 0 ? exclusions : null
  } catch (error) {
    if (error instanceof Undetermined) return null
    throw error
  }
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
  const level = textAt(settings, 'level')
  const version = textAt(settings, 'version')
  const { pod, templatePath, violations } = checkTemplate(settings, object, budget)
  if (violations.length === 0) return { outcome: 'pass', field, message: `The Pod meets the ${level} level.` }
  const remaining = exclude(violations, exemptions, pod, budget)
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
