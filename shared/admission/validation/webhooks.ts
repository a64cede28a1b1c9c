import { sameJson } from '#shared/apiserver/go/index.ts'
import { duplicate, type FieldProblem, invalid, required } from '#shared/apiserver/schema/problem.ts'
import { validateLabelSelector } from '#shared/apiserver/validation/selectors.ts'
import { dnsSubdomainErrors, type Fields, fieldsOf, listOf, stringOf, stringsOf } from '#shared/kube/index.ts'
import { validateMatchConditions } from './expressions.ts'
import { validateDns1035Label } from './identifiers.ts'
import { validateEnum, validateRule } from './rules.ts'

/** Updates skip the checks that the stored object already violates. */
interface ValidationOptions {
  readonly minor: number
  readonly checkConditions: boolean
  readonly stored: ReadonlySet<string>
  readonly requireNoSideEffects: boolean
  readonly requireKnownReviewVersion: boolean
  readonly requireUniqueNames: boolean
}

const noSideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun']
const sideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun', 'Some', 'Unknown']
const knownReviewVersions: readonly string[] = ['v1', 'v1beta1']

export function validateWebhookConfiguration(
  object: Fields,
  old: Fields | null,
  minor: number,
): readonly FieldProblem[] {
  const hooks = listOf(object.webhooks).map(fieldsOf)
  const options = getValidationOptions(hooks, old === null ? null : listOf(old.webhooks).map(fieldsOf), minor)
  const names = new Set<string>()
  return hooks.flatMap((hook, index) => {
    const field = `webhooks[${index}]`
    const name = stringOf(hook.name)
    const isDuplicate = options.requireUniqueNames && name !== '' && names.has(name)
    names.add(name)
    return [
      ...validateWebhook(hook, field, options),
      ...validateReviewVersions(
        stringsOf(hook.admissionReviewVersions),
        `${field}.admissionReviewVersions`,
        options,
      ),
      ...(isDuplicate ? [duplicate(`${field}.name`, name)] : []),
    ]
  })
}

function getValidationOptions(
  hooks: readonly Fields[],
  old: readonly Fields[] | null,
  minor: number,
): ValidationOptions {
  if (old === null)
    return {
      ...{ minor, checkConditions: true, stored: new Set(), requireNoSideEffects: true },
      ...{ requireKnownReviewVersion: true, requireUniqueNames: true },
    }
  const names = old.map(({ name }) => stringOf(name))
  const conditions = (webhooks: readonly Fields[]) =>
    webhooks.map(({ matchConditions }) => listOf(matchConditions))
  return {
    minor,
    checkConditions: !sameJson(conditions(hooks), conditions(old)),
    stored: new Set(
      conditions(old).flatMap(list => list.map(condition => stringOf(fieldsOf(condition).expression))),
    ),
    requireNoSideEffects: old.every(({ sideEffects }) => noSideEffectClasses.includes(stringOf(sideEffects))),
    requireKnownReviewVersion: old.every(({ admissionReviewVersions }) => {
      const versions = stringsOf(admissionReviewVersions)
      return versions.length === 0 || versions.some(version => knownReviewVersions.includes(version))
    }),
    requireUniqueNames: new Set(names).size === names.length,
  }
}

function validateWebhook(hook: Fields, field: string, options: ValidationOptions): readonly FieldProblem[] {
  const allowedEffects = options.requireNoSideEffects ? noSideEffectClasses : sideEffectClasses
  const { timeoutSeconds: timeout, sideEffects } = hook
  const isTimeoutInvalid = typeof timeout === 'number' && (timeout > 30 || timeout < 1)
  const context = { minor: options.minor, hasParams: false, stored: options.stored }
  return [
    ...validateName(stringOf(hook.name), `${field}.name`),
    ...listOf(hook.rules).flatMap((rule, index) => validateRule(fieldsOf(rule), `${field}.rules[${index}]`)),
    ...validateEnum(hook.failurePolicy, ['Fail', 'Ignore'], `${field}.failurePolicy`),
    ...validateEnum(hook.matchPolicy, ['Equivalent', 'Exact'], `${field}.matchPolicy`),
    ...(sideEffects === undefined || sideEffects === null
      ? [required(`${field}.sideEffects`, `must specify one of ${allowedEffects.join(', ')}`)]
      : validateEnum(sideEffects, allowedEffects, `${field}.sideEffects`)),
    ...(isTimeoutInvalid
      ? [invalid(`${field}.timeoutSeconds`, timeout, 'the timeout value must be between 1 and 30 seconds')]
      : []),
    ...validateLabelSelector(hook.namespaceSelector, `${field}.namespaceSelector`),
    ...validateLabelSelector(hook.objectSelector, `${field}.objectSelector`),
    ...validateEnum(hook.reinvocationPolicy, ['IfNeeded', 'Never'], `${field}.reinvocationPolicy`),
    ...validateClientConfig(fieldsOf(hook.clientConfig), `${field}.clientConfig`),
    ...(options.checkConditions
      ? validateMatchConditions(hook.matchConditions, context, `${field}.matchConditions`)
      : []),
  ]
}

function validateName(name: string, field: string): readonly FieldProblem[] {
  if (name === '') return [required(field)]
  const errors = dnsSubdomainErrors(name)
  if (errors.length > 0) return [invalid(field, name, errors.join(','))]
  return name.split('.').length < 3
    ? [invalid(field, name, 'should be a domain with at least three segments separated by dots')]
    : []
}

function validateReviewVersions(
  versions: readonly string[],
  field: string,
  { requireKnownReviewVersion }: ValidationOptions,
): readonly FieldProblem[] {
  if (versions.length === 0) return [required(field, `must specify one of ${knownReviewVersions.join(', ')}`)]
  const errors = versions.flatMap((version, index) =>
    versions.indexOf(version) < index
      ? [invalid(`${field}[${index}]`, version, 'duplicate version')]
      : validateDns1035Label(version).map(message => invalid(`${field}[${index}]`, version, message)),
  )
  const isKnown = versions.some(version => knownReviewVersions.includes(version))
  return requireKnownReviewVersion && !isKnown
    ? [...errors, invalid(field, versions, `must include at least one of ${knownReviewVersions.join(', ')}`)]
    : errors
}

function validateClientConfig({ url, service }: Fields, field: string): readonly FieldProblem[] {
  const hasUrl = url !== undefined && url !== null
  const hasService = service !== undefined && service !== null
  if (hasUrl === hasService) return [required(field, 'exactly one of url or service is required')]
  return hasUrl
    ? validateUrl(stringOf(url), `${field}.url`)
    : validateService(fieldsOf(service), `${field}.service`)
}

const formatHint = '; desired format: https://host[/path]'

/** Captures scheme, userinfo, host, query and fragment. Based on RFC 3986, appendix B. */
const urlPattern =
  /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/s

function validateUrl(url: string, field: string): readonly FieldProblem[] {
  const [, scheme = '', user, host = '', query = '', fragment = ''] = urlPattern.exec(url) ?? []
  return [
    ...(scheme.toLowerCase() === 'https'
      ? []
      : [invalid(field, scheme, `'https' is the only allowed URL scheme${formatHint}`)]),
    ...(host === '' ? [invalid(field, host, `host must be specified${formatHint}`)] : []),
    ...(user === undefined ? [] : [invalid(field, user, 'user information is not permitted in the URL')]),
    ...(fragment === '' ? [] : [invalid(field, fragment, 'fragments are not permitted in the URL')]),
    ...(query === '' ? [] : [invalid(field, query, 'query parameters are not permitted in the URL')]),
  ]
}

function validateService({ name, namespace, path, port }: Fields, field: string): readonly FieldProblem[] {
  const isPortInvalid = typeof port === 'number' && (port < 1 || port > 65_535)
  // The API server swaps `name` and `namespace` in these errors.
  return [
    ...(stringOf(namespace) === '' ? [required(`${field}.name`)] : []),
    ...(stringOf(name) === '' ? [required(`${field}.namespace`)] : []),
    ...(isPortInvalid
      ? [invalid(`${field}.port`, port, 'port is not valid: must be between 1 and 65535, inclusive')]
      : []),
    ...validatePath(stringOf(path), `${field}.path`),
  ]
}

function validatePath(path: string, field: string): readonly FieldProblem[] {
  if (path === '' || path === '/') return []
  if (path === '//') return [invalid(field, path, 'segment[0] may not be empty')]
  const errors = path.startsWith('/') ? [] : [invalid(field, path, "must start with a '/'")]
  const segments = path.slice(1).replace(/\/$/, '').split('/')
  return [
    ...errors,
    ...segments.flatMap((segment, index) =>
      segment === ''
        ? [invalid(field, path, `segment[${index}] may not be empty`)]
        : dnsSubdomainErrors(segment).map(message => invalid(field, path, `segment[${index}]: ${message}`)),
    ),
  ]
}
