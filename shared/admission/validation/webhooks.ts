import { type Field, isEmpty } from '#shared/apiserver/validation/field.ts'
import { labelSelector, stringFormat } from '#shared/apiserver/validation/formats.ts'
import {
  between,
  type Check,
  each,
  eachDistinct,
  evenIfAbsent,
  oneOf,
  optional,
  type Result,
  type Rule,
  reportDuplicate,
  required,
  sameRuleFor,
  validate,
} from '#shared/apiserver/validation/rules.ts'
import {
  dns1035LabelErrors,
  dnsSubdomainErrors,
  isEqual,
  listAt,
  listOf,
  objectsAt,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { matchConditionsRule } from './expressions.ts'
import { resourceRule } from './rules.ts'

const noSideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun']
const sideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun', 'Some', 'Unknown']
const knownReviewVersions: readonly string[] = ['v1', 'v1beta1']

const formatHint = '; desired format: https://host[/path]'

/** Captures scheme, userinfo, host, query and fragment. Based on RFC 3986, appendix B. */
const urlPattern =
  /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/s

function validateUrl(field: Field): Result {
  const [, scheme = '', user, host = '', query = '', fragment = ''] = urlPattern.exec(field.text) ?? []
  return [
    scheme.toLowerCase() !== 'https' &&
      field.invalid(`'https' is the only allowed URL scheme${formatHint}`, scheme),
    host === '' && field.invalid(`host must be specified${formatHint}`, host),
    user !== undefined && field.invalid('user information is not permitted in the URL', user),
    fragment !== '' && field.invalid('fragments are not permitted in the URL', fragment),
    query !== '' && field.invalid('query parameters are not permitted in the URL', query),
  ]
}

const servicePath = stringFormat(path => {
  if (path === '' || path === '/') return []
  const segments = path.slice(1).replace(/\/$/, '').split('/')
  return [
    !path.startsWith('/') && "must start with a '/'",
    ...segments.flatMap((segment, index) =>
      segment === ''
        ? `segment[${index}] may not be empty`
        : dnsSubdomainErrors(segment).map(message => `segment[${index}]: ${message}`),
    ),
  ]
})

const service: Rule = [
  // The API server swaps `name` and `namespace` in these errors.
  field => field.get('namespace').isEmpty && field.get('name').required(),
  field => field.get('name').isEmpty && field.get('namespace').required(),
  {
    port: between(1, 65_535, 'port is not valid: must be between 1 and 65535, inclusive'),
    path: servicePath,
  },
]

const clientConfig = evenIfAbsent(field =>
  field.has('url') === field.has('service')
    ? field.required('exactly one of url or service is required')
    : validate({ url: validateUrl, service }, field),
)

const webhookName = stringFormat(name => [
  dnsSubdomainErrors(name).join(',') ||
    (name.split('.').length < 3 && 'should be a domain with at least three segments separated by dots'),
])

const sideEffects = (allowed: readonly string[]): Check =>
  evenIfAbsent(field =>
    field.isSet ? oneOf(...allowed)(field) : field.required(`must specify one of ${allowed.join(', ')}`),
  )

const hasOnlyUnknownVersions = (versions: unknown): boolean =>
  !isEmpty(versions) && !knownReviewVersions.some(version => listOf(versions).includes(version))

const reviewVersions =
  (allowUnknown: boolean): Check =>
  list => [
    list.items.map((item, index) =>
      listOf(list.value).indexOf(item.value) < index
        ? item.invalid('duplicate version')
        : stringFormat(dns1035LabelErrors)(item),
    ),
    !allowUnknown &&
      hasOnlyUnknownVersions(list.value) &&
      list.invalid(`must include at least one of ${knownReviewVersions.join(', ')}`),
  ]

const conditionsOf = (configuration: unknown) =>
  listAt(configuration, 'webhooks').map(hook => listAt(hook, 'matchConditions'))

/** Updates skip the checks that the stored object already violates. */
export function webhookConfiguration({ value, old }: Field): Rule {
  const oldHooks = objectsAt(old, 'webhooks')
  const hadSideEffects = oldHooks.some(hook => !noSideEffectClasses.includes(stringOf(hook.sideEffects)))
  const hadUnknownVersions = oldHooks.some(hook => hasOnlyUnknownVersions(hook.admissionReviewVersions))
  const hadDuplicates = new Set(oldHooks.map(hook => stringOf(hook.name))).size < oldHooks.length
  const oldConditions = conditionsOf(old)
  const storedExpressions = new Set(oldConditions.flat().map(condition => textAt(condition, 'expression')))
  const webhook: Rule = {
    name: required(webhookName),
    rules: each(resourceRule),
    failurePolicy: oneOf('Fail', 'Ignore'),
    matchPolicy: oneOf('Equivalent', 'Exact'),
    sideEffects: sideEffects(hadSideEffects ? sideEffectClasses : noSideEffectClasses),
    timeoutSeconds: between(1, 30, 'the timeout value must be between 1 and 30 seconds'),
    ...sameRuleFor('namespaceSelector objectSelector', labelSelector),
    reinvocationPolicy: oneOf('IfNeeded', 'Never'),
    clientConfig,
    matchConditions: isEqual(conditionsOf(value), oldConditions)
      ? []
      : matchConditionsRule({ hasParams: false, hasVariables: true, variables: [], storedExpressions }),
    admissionReviewVersions: required(
      reviewVersions(hadUnknownVersions),
      `must specify one of ${knownReviewVersions.join(', ')}`,
    ),
  }
  return { webhooks: eachDistinct(webhook, hadDuplicates ? [] : { name: optional(reportDuplicate) }, 'name') }
}
