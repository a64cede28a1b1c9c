import { type Fields, fieldsOf, isEqual, listOf, ownValue, stringOf } from '#shared/kube/index.ts'
import { type ContainerWithPath, portWarnings } from './ports.ts'
import { fractionWarnings } from './quantities.ts'

export interface PodContext {
  readonly spec: Fields
  readonly annotations: Fields
  /** Returns the full path of a Pod spec field. */
  readonly specPath: (field: string) => string
  readonly annotationPath: (key: string) => string
}

/** Returns warnings in API server order. Source: kubernetes, pkg/api/pod/warnings.go. */
export function containerWarnings(pod: PodContext): readonly string[] {
  const { spec, specPath } = pod
  const containers = ['initContainers', 'containers', 'ephemeralContainers'].flatMap(field =>
    listOf(spec[field]).map((item, index) => ({
      container: fieldsOf(item),
      path: specPath(`${field}[${index}]`),
    })),
  )
  return [...containers.flatMap(item => singleContainerWarnings(item, pod)), ...portWarnings(containers)]
}

function singleContainerWarnings({ container, path }: ContainerWithPath, pod: PodContext): readonly string[] {
  const { limits, requests } = fieldsOf(container.resources)
  return [
    ...profileWarnings(container, pod),
    ...['memory', 'ephemeral-storage'].flatMap(resource => [
      ...fractionWarnings(limits, resource, `${path}.resources.limits`),
      ...fractionWarnings(requests, resource, `${path}.resources.requests`),
    ]),
    ...shadowedEnvWarnings(container, path),
  ]
}

/** Warns about legacy seccomp and AppArmor annotations. */
function profileWarnings(
  container: Fields,
  { spec, annotations, annotationPath }: PodContext,
): readonly string[] {
  const name = stringOf(container.name)
  const context = fieldsOf(container.securityContext)
  const seccomp = `container.seccomp.security.alpha.kubernetes.io/${name}`
  const appArmor = `container.apparmor.security.beta.kubernetes.io/${name}`
  const hasLegacySeccomp = (context.seccompProfile ?? null) === null && Object.hasOwn(annotations, seccomp)
  const hasLegacyAppArmor =
    (context.appArmorProfile ?? null) === null &&
    stringOf(fieldsOf(spec.os).name) !== 'windows' &&
    Object.hasOwn(annotations, appArmor) &&
    !isEqual(
      fieldsOf(spec.securityContext).appArmorProfile ?? null,
      parseAppArmorAnnotation(ownValue(annotations, appArmor)),
    )
  return [
    ...(hasLegacySeccomp
      ? [`${annotationPath(seccomp)}: non-functional in v1.27+; use the "seccompProfile" field instead`]
      : []),
    ...(hasLegacyAppArmor
      ? [`${annotationPath(appArmor)}: deprecated since v1.30; use the "appArmorProfile" field instead`]
      : []),
  ]
}

const localhostPrefix = 'localhost/'

/** Returns undefined for an unrecognized annotation, so that it never equals the field. */
function parseAppArmorAnnotation(annotation: unknown): Fields | undefined {
  const text = stringOf(annotation)
  if (text === 'unconfined') return { type: 'Unconfined' }
  if (text === 'runtime/default') return { type: 'RuntimeDefault' }
  return text.startsWith(localhostPrefix)
    ? { type: 'Localhost', localhostProfile: text.slice(localhostPrefix.length) }
    : undefined
}

/** Warns about redefined env vars that do not build on their previous value. */
function shadowedEnvWarnings({ env }: Fields, path: string): readonly string[] {
  const seen = new Set<string>()
  return listOf(env).flatMap((item, index) => {
    const { name, value, valueFrom } = fieldsOf(item)
    const variable = stringOf(name)
    if (!seen.has(variable)) {
      seen.add(variable)
      return []
    }
    const reference = `$(${variable})`
    const text = stringOf(value)
    const isHidden = (valueFrom ?? null) !== null || text === reference || !text.includes(reference)
    return isHidden
      ? [
          `${path}.env[${index}]: hides previous definition of ${JSON.stringify(variable)}, which may be dropped when using apply`,
        ]
      : []
  })
}
