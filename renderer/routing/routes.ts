import { type Resource, refKey, resourceKey } from '../../shared/kube/index.ts'
import { auditText, parseAudit, parseScratch, scratchText } from './admissionPlaces.ts'
import { compareText, parseCompare } from './comparePlace.ts'
import { explorerText, parseExplorer } from './explorerPlace.ts'
import { parseQuery, queryText } from './listQuery.ts'
import { logTargetKey, logText, parseLogPlace } from './logPlace.ts'
import { type AdmissionQuestion, parseQuestion, questionText } from './question.ts'
import { contextRoute, encode, type Route } from './route.ts'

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
  format: ({ section }) => (section === undefined ? '#/settings' : `#/settings/${encode(section)}`),
  identity: () => 'settings',
}

const diagnostics: Route<{ readonly view: 'diagnostics'; readonly tab: string }> = {
  view: 'diagnostics',
  path: 'diagnostics',
  parse: ([prefix, tab, ...rest]) =>
    prefix === 'diagnostics' && rest.length === 0
      ? { view: prefix, tab: tab || defaultDiagnosticsTab }
      : null,
  format: ({ tab }) => `#/diagnostics/${encode(tab)}`,
  identity: () => 'diagnostics',
}

const questionParams = {
  parse: (query: URLSearchParams) => ({ question: parseQuestion(query) }),
  format: ({ question }: { readonly question: AdmissionQuestion }) => questionText(question),
}

/**
 * The routes that other folders link to through `addressOf`. Any other view declares its route in
 * the view registry (`renderer/shell/views.tsx`).
 */
export const routes = {
  contexts,
  settings,
  diagnostics,
  /** Redirects to the context's active tab. */
  start: contextRoute('start', { path: '', maxSegments: 1 }),
  overview: contextRoute('overview'),
  events: contextRoute('events'),
  usage: contextRoute('usage'),
  policies: contextRoute('policies'),
  webhooks: contextRoute('webhooks'),
  fleet: contextRoute('fleet'),
  drafts: contextRoute('drafts'),
  journal: contextRoute('journal'),
  pipeline: contextRoute('pipeline', questionParams),
  whatif: contextRoute('whatif', questionParams),
  findings: contextRoute('findings', {
    parse: query => ({ finding: query.get('finding') ?? '' }),
    format: ({ finding }) => (finding === '' ? '' : `?${new URLSearchParams({ finding })}`),
  }),
  audit: contextRoute('audit', {
    parse: query => ({ audit: parseAudit(query) }),
    format: ({ audit }) => auditText(audit),
  }),
  scratchpad: contextRoute('scratchpad', {
    parse: parseScratch,
    format: ({ scratch, question }) => scratchText(scratch, question),
  }),
  explorer: contextRoute('explorer', {
    path: 'api',
    parse: query => ({ place: parseExplorer(query) }),
    format: ({ place }) => explorerText(place),
  }),
  compare: contextRoute('compare', {
    parse: query => ({ compare: parseCompare(query) }),
    format: ({ compare }) => compareText(compare),
  }),
  edit: contextRoute('edit', {
    parse: query => ({ draft: query.get('draft') ?? '' }),
    format: ({ draft }) => `?${new URLSearchParams({ draft })}`,
    key: ({ draft }) => draft,
  }),
  logs: contextRoute('logs', {
    parse: query => {
      const place = parseLogPlace(query)
      return place && { place }
    },
    format: ({ place }) => logText(place),
    key: ({ place }) => logTargetKey(place.target),
  }),
  list: contextRoute('list', {
    path: 'l',
    maxSegments: 3,
    parse: (query, segments) => {
      const resource = parseResource(segments)
      return resource && { resource, query: parseQuery(query) }
    },
    format: ({ resource, query }) => resourcePath(resource) + queryText(query),
    key: ({ resource }) => resourceKey(resource),
  }),
  object: contextRoute('object', {
    path: 'o',
    maxSegments: 6,
    parse: (_, segments) => {
      const resource = parseResource(segments)
      const [namespace, name, tab = defaultObjectTab] = segments.slice(3)
      if (resource === null || !namespace || !name) return null
      return { ref: { resource, namespace: namespace === '_' ? '' : namespace, name }, tab }
    },
    format: ({ ref, tab }) =>
      `${resourcePath(ref.resource)}/${[ref.namespace || '_', ref.name, tab].map(encode).join('/')}`,
    key: ({ ref }) => refKey(ref),
  }),
}

function parseResource([group, version, resource]: readonly string[]): Resource | null {
  return group && version && resource ? { group: group === 'core' ? '' : group, version, resource } : null
}

function resourcePath({ group, version, resource }: Resource): string {
  return `/${[group || 'core', version, resource].map(encode).join('/')}`
}
