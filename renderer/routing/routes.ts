import { type Resource, refKey, resourceKey } from '#shared/kube/index.ts'
import {
  formatAuditParams,
  formatPlaygroundParams,
  parseAuditParams,
  parsePlaygroundParams,
} from './admissionParams.ts'
import { type AdmissionQuery, formatAdmissionQuery, parseAdmissionQuery } from './admissionQuery.ts'
import { formatCompareParams, parseCompareParams } from './compareParams.ts'
import { drift } from './driftRoute.ts'
import { formatExplorerParams, parseExplorerParams } from './explorerParams.ts'
import { formatListQuery, parseListQuery } from './listQuery.ts'
import { formatLogParams, logTargetKey, parseLogParams } from './logParams.ts'
import { readStringParams, toQueryString } from './queryString.ts'
import { contextRoute, encodeSegment, type Route } from './route.ts'
import { formatViolation, parseViolation, policyParams, webhookParams } from './selections.ts'

export const defaultObjectTab = 'summary'
export const defaultDiagnosticsTab = 'log'

const contexts: Route<{ readonly view: 'contexts' }> = {
  view: 'contexts',
  path: '',
  parse: ([prefix = '']) => (prefix === '' ? { view: 'contexts' } : null),
  format: () => '#/',
  identity: () => 'contexts',
}

const settings: Route<{ readonly view: 'settings'; readonly section?: string | undefined }> = {
  view: 'settings',
  path: 'settings',
  parse: ([prefix, section, ...rest]) =>
    prefix === 'settings' && rest.length === 0 ? { view: prefix, ...(section ? { section } : {}) } : null,
  format: ({ section }) => (section === undefined ? '#/settings' : `#/settings/${encodeSegment(section)}`),
  identity: () => 'settings',
}

const diagnostics: Route<{ readonly view: 'diagnostics'; readonly tab: string }> = {
  view: 'diagnostics',
  path: 'diagnostics',
  parse: ([prefix, tab, ...rest]) =>
    prefix === 'diagnostics' && rest.length === 0
      ? { view: prefix, tab: tab || defaultDiagnosticsTab }
      : null,
  format: ({ tab }) => `#/diagnostics/${encodeSegment(tab)}`,
  identity: () => 'diagnostics',
}

/** `question` is the released field name for an admission query. */
const admissionParams = {
  parse: (query: URLSearchParams) => ({ question: parseAdmissionQuery(query) }),
  format: ({ question }: { readonly question: AdmissionQuery }) => formatAdmissionQuery(question),
}

/** A legacy route to the Trace view, kept for existing links. It shares the Trace (`whatif`) tab. */
const pipeline: Route<{
  readonly view: 'pipeline'
  readonly context: string
  readonly question: AdmissionQuery
}> = {
  ...contextRoute('pipeline', admissionParams),
  identity: ({ context }) => `${context} whatif`,
}

/** Parses and formats string parameters. Missing parameters are empty. */
function stringParams<Field extends string>(...fields: readonly Field[]) {
  return {
    parse: (query: URLSearchParams) => readStringParams(query, ...fields),
    format: (params: Record<Field, string>) =>
      toQueryString(Object.fromEntries(fields.map(field => [field, params[field]]))),
  }
}

/** String parameters in the address's `place` field. */
function nestedParams<Field extends string>(fields: readonly Field[]) {
  const { parse, format } = stringParams(...fields)
  return {
    parse: (query: URLSearchParams) => ({ place: parse(query) }),
    format: ({ place }: { readonly place: Record<Field, string> }) => format(place),
  }
}

export const accessFields = [
  'tab',
  'verb',
  'resource',
  'name',
  'namespace',
  'subject',
  'other',
  'cluster',
  'schema',
] as const
export type AccessParams = Readonly<Record<(typeof accessFields)[number], string>>

const networkFields = ['from', 'to', 'port', 'tab', 'cell', 'focus'] as const
export type NetworkParams = Readonly<Record<(typeof networkFields)[number], string>>

/**
 * The route of every view. IDs and field names are part of the released format (see test/compat): `place`
 * holds a view's parameters, `question` an admission query and `scratch` the Playground's parameters.
 */
export const routes = {
  /** The Clusters page. */
  contexts,
  drift,
  settings,
  diagnostics,
  /** Redirects to the context's active tab. */
  start: contextRoute('start', { path: '', maxSegments: 1 }),
  overview: contextRoute('overview'),
  /** `namespace` is null for the context's default, and empty for all namespaces. `group` is a map group's ID. */
  map: contextRoute('map', {
    parse: query => ({ namespace: query.get('namespace'), group: query.get('group') ?? '' }),
    format: ({ namespace, group }) => toQueryString({ namespace: namespace !== null && [namespace], group }),
  }),
  /** The list of releases if `name` is empty. */
  helm: contextRoute('helm', {
    ...stringParams('namespace', 'name', 'tab'),
    key: ({ namespace, name }) => (name === '' ? '' : `${namespace}/${name}`),
  }),
  /** `name` is the selected CRD or APIService. */
  apis: contextRoute('apis', stringParams('name')),
  /** `to` is the Kubernetes version to check. Empty for the next minor version. */
  upgrade: contextRoute('upgrade', stringParams('to')),
  events: contextRoute('events'),
  /** `since` is a duration such as `1h`. `problem` limits the list to the changes that preceded that problem. */
  timeline: contextRoute('timeline', stringParams('since', 'problem')),
  usage: contextRoute('usage'),
  policies: contextRoute('policies', policyParams),
  coverage: contextRoute('coverage', stringParams('namespace')),
  webhooks: contextRoute('webhooks', webhookParams),
  /** `other` and `cluster` are the subject and the context to compare with. `schema` is a FlowSchema's UID. */
  access: contextRoute('access', nestedParams(accessFields)),
  /** `cell` is two namespaces, as `FROM/TO`. `focus` is the workload or policy whose peers are shown. */
  network: contextRoute('network', nestedParams(networkFields)),
  /** Redirects to Drift, with the context as the reference. */
  fleet: contextRoute('fleet'),
  drafts: contextRoute('drafts'),
  /** The History view. */
  journal: contextRoute('journal'),
  /** The Trace view. */
  whatif: contextRoute('whatif', admissionParams),
  pipeline,
  findings: contextRoute('findings', stringParams('finding')),
  audit: contextRoute('audit', {
    parse: query => ({ audit: parseAuditParams(query) }),
    format: ({ audit }) => formatAuditParams(audit),
  }),
  /** The Playground view. */
  scratchpad: contextRoute('scratchpad', {
    parse: query => ({ scratch: parsePlaygroundParams(query), question: parseAdmissionQuery(query) }),
    format: ({ scratch, question }) => formatPlaygroundParams(scratch, question),
  }),
  explorer: contextRoute('explorer', {
    path: 'api',
    parse: query => ({ place: parseExplorerParams(query) }),
    format: address => formatExplorerParams(address.place),
  }),
  compare: contextRoute('compare', {
    parse: query => ({ compare: parseCompareParams(query) }),
    format: ({ compare }) => formatCompareParams(compare),
  }),
  edit: contextRoute('edit', {
    parse: query => ({ draft: query.get('draft') ?? '' }),
    format: ({ draft }) => `?${new URLSearchParams({ draft })}`,
    key: ({ draft }) => draft,
  }),
  logs: contextRoute('logs', {
    parse: query => {
      const params = parseLogParams(query)
      return params && { place: params }
    },
    format: address => formatLogParams(address.place),
    key: address => logTargetKey(address.place.target),
  }),
  list: contextRoute('list', {
    path: 'l',
    maxSegments: 3,
    parse: (query, segments) => {
      const resource = parseResource(segments)
      return resource && { resource, query: parseListQuery(query) }
    },
    format: ({ resource, query }) => resourcePath(resource) + formatListQuery(query),
    key: ({ resource }) => resourceKey(resource),
  }),
  object: contextRoute('object', {
    path: 'o',
    maxSegments: 6,
    parse: (query, segments) => {
      const resource = parseResource(segments)
      const [namespace, name, tab = defaultObjectTab] = segments.slice(3)
      if (resource === null || !namespace || !name) return null
      return {
        ref: { resource, namespace: namespace === '_' ? '' : namespace, name },
        tab,
        ...parseViolation(query),
      }
    },
    format: ({ ref, tab, violation }) =>
      `${resourcePath(ref.resource)}/${[ref.namespace || '_', ref.name, tab].map(encodeSegment).join('/')}${formatViolation(violation)}`,
    key: ({ ref }) => refKey(ref),
  }),
}

function parseResource([group, version, resource]: readonly string[]): Resource | null {
  return group && version && resource ? { group: group === 'core' ? '' : group, version, resource } : null
}

function resourcePath({ group, version, resource }: Resource): string {
  return `/${[group || 'core', version, resource].map(encodeSegment).join('/')}`
}
