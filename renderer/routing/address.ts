import type { CauseTarget, LogTarget, PolicySelection, WebhookSelection } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef, Resource } from '#shared/kube/index.ts'
import { decodeUrlPart } from '#shared/text/index.ts'
import {
  type AuditParams,
  defaultAuditParams,
  defaultPlaygroundParams,
  type PlaygroundParams,
} from './admissionParams.ts'
import { type AdmissionQuery, defaultAdmissionQuery } from './admissionQuery.ts'
import { type CompareParams, defaultCompareParams } from './compareParams.ts'
import { type DriftParams, parseDriftParams } from './driftRoute.ts'
import { defaultExplorerParams, type ExplorerParams } from './explorerParams.ts'
import { defaultListQuery, type ListQuery } from './listQuery.ts'
import { defaultLogDisplay, defaultLogFilter, defaultLogOptions, type LogParams } from './logParams.ts'
import { contextPath, type Route } from './route.ts'
import { type AccessParams, accessFields, defaultDiagnosticsTab, defaultObjectTab, routes } from './routes.ts'

/** A parsed URL fragment. */
export type Address = NonNullable<ReturnType<(typeof routes)[keyof typeof routes]['parse']>>

const routesByView = new Map<string, Route<{ readonly view: string }>>(Object.entries(routes))

function createUrlBuilder(view: Address['view']): (context: ContextId) => string {
  return context => contextPath(context, routes[view].path)
}

/**
 * Builds the URL of each view. Each segment is encoded once, so any Kubernetes name is safe.
 * Legacy keys: `place` and `scratch` (view parameters), `question` (admission query), `looks` (log display).
 * Legacy view IDs: `journal` (History), `fleet` (Drift), `scratchpad` (Playground), `whatif` (Trace).
 */
export const urlFor = {
  /** A view of a context with its default parameters. */
  view: (context: ContextId, view: Address['view']): string => contextPath(context, routes[view].path),
  contexts: (): string => formatAddress({ view: 'contexts' }),
  settings: (section?: string): string => formatAddress({ view: 'settings', section }),
  diagnostics: (tab = defaultDiagnosticsTab): string => formatAddress({ view: 'diagnostics', tab }),
  /** The context's active tab, or Overview if it has none. */
  context: createUrlBuilder('start'),
  overview: createUrlBuilder('overview'),
  map: (context: ContextId, namespace: string | null = null, group = ''): string =>
    formatAddress({ view: 'map', context, namespace, group }),
  helm: (context: ContextId, namespace = '', name = '', tab = ''): string =>
    formatAddress({ view: 'helm', context, namespace, name, tab }),
  policies: (context: ContextId, selection?: PolicySelection): string =>
    formatAddress({ view: 'policies', context, selection }),
  webhooks: (context: ContextId, selection?: WebhookSelection): string =>
    formatAddress({ view: 'webhooks', context, selection }),
  events: createUrlBuilder('events'),
  usage: createUrlBuilder('usage'),
  drafts: createUrlBuilder('drafts'),
  history: createUrlBuilder('journal'),
  drift: (params: Partial<DriftParams> = {}): string =>
    formatAddress({ view: 'drift', params: { ...parseDriftParams(new URLSearchParams()), ...params } }),
  explorer: (context: ContextId, params: Partial<ExplorerParams> = {}): string =>
    formatAddress({ view: 'explorer', context, place: { ...defaultExplorerParams, ...params } }),
  edit: (context: ContextId, draft: string): string => formatAddress({ view: 'edit', context, draft }),
  compare: (context: ContextId, compare: Partial<CompareParams> = {}): string =>
    formatAddress({ view: 'compare', context, compare: { ...defaultCompareParams, ...compare } }),
  logs: (context: ContextId, target: LogTarget, params: Partial<Omit<LogParams, 'target'>> = {}): string =>
    formatAddress({
      view: 'logs',
      context,
      place: {
        options: defaultLogOptions,
        filter: defaultLogFilter,
        looks: defaultLogDisplay,
        ...params,
        target,
      },
    }),
  findings: (context: ContextId, finding = ''): string =>
    formatAddress({ view: 'findings', context, finding }),
  audit: (context: ContextId, audit: Partial<AuditParams> = {}): string =>
    formatAddress({ view: 'audit', context, audit: { ...defaultAuditParams, ...audit } }),
  playground: (
    context: ContextId,
    playground: Partial<PlaygroundParams> = {},
    query: Partial<AdmissionQuery> = {},
  ): string =>
    formatAddress({
      view: 'scratchpad',
      context,
      scratch: { ...defaultPlaygroundParams, ...playground },
      question: { ...defaultAdmissionQuery, ...query },
    }),
  trace: (context: ContextId, query: Partial<AdmissionQuery> = {}): string =>
    formatAddress({ view: 'whatif', context, question: { ...defaultAdmissionQuery, ...query } }),
  list: (context: ContextId, resource: Resource, query: Partial<ListQuery> = {}): string =>
    formatAddress({ view: 'list', context, resource, query: { ...defaultListQuery, ...query } }),
  object: (context: ContextId, ref: ObjectRef, tab = defaultObjectTab): string =>
    formatAddress({ view: 'object', context, ref, tab }),
  cause: getCauseUrl,
  access: getAccessUrl,
  /** Shows who can read an object. `list` and `watch` also return its contents. */
  whoCan: (context: ContextId, ref: ObjectRef): string => getAccessUrl(context, toAccessParams(ref)),
  /** Shows why the current user cannot make a request. */
  forbidden: (context: ContextId, verb: string, ref: ObjectRef): string =>
    getAccessUrl(context, { ...toAccessParams(ref), verb, tab: 'check' }),
}

function getAccessUrl(context: ContextId, params: Partial<AccessParams>): string {
  const defaults = Object.fromEntries(accessFields.map(field => [field, ''])) as AccessParams
  return formatAddress({ view: 'access', context, place: { ...defaults, ...params } })
}

function toAccessParams({ resource, namespace, name }: ObjectRef): Partial<AccessParams> {
  return {
    resource: [resource.resource, resource.group].filter(Boolean).join('.'),
    namespace: namespace || '*',
    name,
  }
}

/** The URL that shows the cause of a denial. */
function getCauseUrl(context: ContextId, target: CauseTarget): string {
  switch (target.type) {
    case 'release':
      return urlFor.helm(context, target.object.namespace, target.object.name)
    case 'policy':
      return urlFor.policies(context, target.selection)
    case 'webhook':
      return urlFor.webhooks(context, target.selection)
    case 'object': {
      const { ref, violation } = target
      return formatAddress({ view: 'object', context, ref, tab: defaultObjectTab, violation })
    }
    case 'access':
      return getAccessUrl(context, { ...target.request, tab: 'check' })
  }
}

export function formatAddress(address: Address): string {
  return routesByView.get(address.view)?.format(address) ?? '#/'
}

/** Addresses with the same identity share a tab: a list keeps its tab when its filter changes. */
export function getTabIdentity(address: Address): string {
  return routesByView.get(address.view)?.identity(address) ?? address.view
}

/** Parses a fragment such as `#/c/prod/l/apps/v1/deployments?ns=shop`. Null if no route matches. */
export function parseAddress(text: string): Address | null {
  const queryStart = text.indexOf('?')
  const path = (queryStart < 0 ? text : text.slice(0, queryStart)).replace(/^#?\/?/, '')
  const segments = path.split('/').map(decodeUrlPart)
  if (!segments.every(segment => segment !== null)) return null
  const query = new URLSearchParams(queryStart < 0 ? '' : text.slice(queryStart + 1))
  for (const route of routesByView.values()) {
    const address = route.parse(segments, query)
    if (address !== null) return address as Address
  }
  return null
}

/** Removes the manifest text that earlier versions stored in URLs, because it can contain Secrets. */
export function withoutSecrets(text: string): string {
  if (!/[?&](?:yaml|text|draft)=/.test(text)) return text
  const address = parseAddress(text)
  return address === null ? text.slice(0, text.indexOf('?')) : formatAddress(address)
}
