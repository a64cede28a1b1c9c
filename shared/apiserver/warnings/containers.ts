import type { Field } from '#shared/apiserver/validation/field.ts'
import { findDuplicates } from '#shared/apiserver/validation/rules.ts'
import { type Fields, isEqual, stringOf } from '#shared/kube/index.ts'
import { portWarnings } from './ports.ts'
import { fractionalByteWarnings } from './quantities.ts'

/** Returns warnings in API server order. Source: kubernetes, pkg/api/pod/warnings.go. */
export function* containerWarnings(spec: Field, annotations: Field): Generator<string> {
  const containerFields = ['initContainers', 'containers', 'ephemeralContainers']
  const containers = containerFields.flatMap(name => spec.get(name).items)
  for (const container of containers) {
    yield* profileWarnings(container, spec, annotations)
    for (const resource of ['memory', 'ephemeral-storage']) {
      yield* fractionalByteWarnings(container.get('resources.limits').entry(resource))
      yield* fractionalByteWarnings(container.get('resources.requests').entry(resource))
    }
    yield* shadowedEnvWarnings(container)
  }
  yield* portWarnings(containers)
}

export function* seccompWarnings(podOrContainer: Field, annotation: Field): Generator<string> {
  if (annotation.isSet && !podOrContainer.get('securityContext').has('seccompProfile'))
    yield `${annotation.path}: non-functional in v1.27+; use the "seccompProfile" field instead`
}

/** Warns about legacy seccomp and AppArmor annotations. */
function* profileWarnings(container: Field, spec: Field, annotations: Field): Generator<string> {
  const name = container.get('name').text
  yield* seccompWarnings(
    container,
    annotations.entry(`container.seccomp.security.alpha.kubernetes.io/${name}`),
  )
  const { isSet, path, text } = annotations.entry(`container.apparmor.security.beta.kubernetes.io/${name}`)
  if (!isSet || container.get('securityContext').has('appArmorProfile') || spec.get('os.name').is('windows'))
    return
  if (!isEqual(spec.get('securityContext.appArmorProfile').value ?? null, parseAppArmorAnnotation(text)))
    yield `${path}: deprecated since v1.30; use the "appArmorProfile" field instead`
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
function* shadowedEnvWarnings(container: Field): Generator<string> {
  for (const variable of findDuplicates(container.get('env').items, item => item.get('name').text)) {
    const [name, value] = [variable.get('name').text, variable.get('value').text]
    if (variable.has('valueFrom') || value === `$(${name})` || !value.includes(`$(${name})`))
      yield `${variable.path}: hides previous definition of ${JSON.stringify(name)}, which may be dropped when using apply`
  }
}
