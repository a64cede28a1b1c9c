import { dns1035LabelErrors, dnsSubdomainErrors, listOf } from '#shared/kube/index.ts'
import { type Field, isEmpty } from './field.ts'
import { stringFormat } from './formats.ts'
import { between, type Check, evenIfAbsent, type Result, type Rule, validate } from './rules.ts'

/** Rules that admission webhooks and conversion webhooks share. */

export const knownReviewVersions: readonly string[] = ['v1', 'v1beta1']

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

export const clientConfig: Check = evenIfAbsent(field =>
  field.has('url') === field.has('service')
    ? field.required('exactly one of url or service is required')
    : validate({ url: validateUrl, service }, field),
)

export const hasOnlyUnknownVersions = (versions: unknown): boolean =>
  !isEmpty(versions) && !knownReviewVersions.some(version => listOf(versions).includes(version))

export const reviewVersions =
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
