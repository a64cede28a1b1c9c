/** Every view. To add one, add a `registerView` call here; the order is the sidebar's. */
import { Braces, FileClock, Gauge, GitCompare, Route, ScrollText, TriangleAlert, Webhook } from 'lucide-react'
import { ContextsView, showDoor } from '../contexts/index.ts'
import { pluralTitle } from '../resources/index.ts'
import { routes } from '../routing/index.ts'
import { DraftsBadge, FindingsBadge } from './NavItem.tsx'
import { ListOfKind, ObjectPage } from './resourceViews.tsx'
import { leaveTab } from './tabStore.ts'
import {
  ambiguousGroup,
  askedOf,
  comparedName,
  explorerDetail,
  findKind,
  joinParts,
  knownTitle,
  listDetail,
  logTitle,
} from './tabTitles.ts'
import { lazyView, type NavEntry, registerView } from './viewRegistry.ts'

const overview: NavEntry = { group: 'top', title: 'Overview', icon: Gauge }
registerView(routes.overview, {
  title: 'Overview',
  nav: overview,
  keywords: ['dashboard', 'health', 'summary'],
  component: lazyView(async () => (await import('../overview/index.ts')).OverviewView),
})
registerView(routes.events, {
  title: 'Events',
  nav: overview,
  keywords: ['warnings', 'ev'],
  component: lazyView(async () => (await import('../usage/index.ts')).EventsView),
})
registerView(routes.usage, {
  title: 'Usage',
  nav: overview,
  keywords: ['top', 'metrics', 'cpu', 'memory', 'requests'],
  component: lazyView(async () => (await import('../usage/index.ts')).UsageView),
})

const policies: NavEntry = { group: 'Policy', title: 'Policies', icon: ScrollText }
registerView(routes.policies, {
  title: 'Policies',
  nav: policies,
  keywords: ['policy', 'bindings'],
  component: lazyView(async () => (await import('../admission/index.ts')).PoliciesView),
})
const AuditView = lazyView(async () => (await import('../admission/index.ts')).AuditView)
registerView(routes.audit, {
  title: 'Violations',
  nav: policies,
  keywords: ['audit', 'audit policies'],
  tabTitle: ({ audit }) => ({ detail: audit.draft === null ? '' : 'draft' }),
  component: ({ context, audit }) => <AuditView context={context} place={audit} />,
})
registerView(routes.scratchpad, {
  title: 'Playground',
  nav: policies,
  keywords: ['cel', 'expression', 'evaluate', 'scratchpad'],
  tabTitle: ({ scratch }) => ({ detail: scratch.from.replace(/^\w+\//, '') }),
  component: lazyView(async () => (await import('../admission/index.ts')).ScratchpadView),
})
registerView(routes.fleet, {
  title: 'Clusters',
  nav: policies,
  keywords: ['fleet', 'compare policies', 'drift'],
  component: lazyView(async () => (await import('../admission/index.ts')).FleetView),
})

registerView(routes.webhooks, {
  title: 'Webhooks',
  nav: { group: 'Policy', title: 'Webhooks', icon: Webhook },
  keywords: ['webhook'],
  component: lazyView(async () => (await import('../admission/index.ts')).WebhooksView),
})

const trace: NavEntry = { group: 'Policy', title: 'Trace', icon: Route }
registerView(routes.whatif, {
  title: 'Trace',
  nav: trace,
  keywords: ['admission', 'dry run', 'whatif', 'what happens if'],
  tabTitle: ({ question }) => ({ detail: askedOf(question) }),
  component: lazyView(async () => (await import('../admission/index.ts')).WhatIfView),
})
registerView(routes.pipeline, {
  title: 'Pipeline',
  nav: trace,
  keywords: ['admission'],
  tabTitle: ({ question }) => ({ detail: askedOf(question) }),
  component: lazyView(async () => (await import('../admission/index.ts')).PipelineView),
})

registerView(routes.findings, {
  title: 'Findings',
  nav: { group: 'Policy', title: 'Findings', icon: TriangleAlert, badge: FindingsBadge },
  keywords: ['problems', 'risks', 'lint'],
  component: lazyView(async () => (await import('../admission/index.ts')).FindingsView),
})

registerView(routes.explorer, {
  title: 'API explorer',
  nav: { group: 'Tools', title: 'API explorer', icon: Braces },
  keywords: ['operations', 'openapi', 'curl', 'request'],
  tabTitle: ({ place }) => ({ detail: explorerDetail(place) }),
  component: lazyView(async () => (await import('../explorer/index.ts')).ExplorerView),
})

const CompareView = lazyView(async () => (await import('../compare/index.ts')).CompareView)
registerView(routes.compare, {
  title: 'Compare',
  nav: { group: 'Tools', title: 'Compare', icon: GitCompare },
  keywords: ['diff', 'drift'],
  tabTitle: ({ compare }) => ({ detail: comparedName(compare) }),
  component: ({ context, compare }) => <CompareView context={context} place={compare} />,
})

const changes: NavEntry = { group: 'Tools', title: 'Changes', icon: FileClock, badge: DraftsBadge }
registerView(routes.drafts, {
  title: 'Drafts',
  nav: changes,
  keywords: ['changes', 'edit', 'unsaved'],
  component: lazyView(async () => (await import('../writes/index.ts')).DraftsView),
})
registerView(routes.journal, {
  title: 'History',
  nav: changes,
  keywords: ['changes', 'change history', 'undo', 'journal'],
  component: lazyView(async () => (await import('../writes/index.ts')).JournalView),
})

registerView(routes.list, {
  title: 'List',
  tabTitle: ({ resource, query }, { kinds }) => {
    const kind = findKind(kinds, resource)
    return {
      title: kind === undefined ? knownTitle(resource.resource) : pluralTitle(kind),
      detail: joinParts(ambiguousGroup(kinds, kind), listDetail(query)),
    }
  },
  component: ListOfKind,
})
registerView(routes.object, {
  title: 'Object',
  tabTitle: ({ ref }, { kinds }) => {
    const kind = findKind(kinds, ref.resource)
    return {
      title: ref.name,
      detail: joinParts(kind?.kind ?? ref.resource.resource, ambiguousGroup(kinds, kind)),
    }
  },
  component: ObjectPage,
})
registerView(routes.logs, {
  title: 'Logs',
  tabTitle: ({ place }) => ({ title: logTitle(place.target), detail: 'logs' }),
  component: lazyView(async () => (await import('../logs/index.ts')).LogsView),
})
const EditView = lazyView(async () => (await import('../writes/index.ts')).EditView)
registerView(routes.edit, {
  title: 'Draft',
  keepsTab: true,
  tabTitle: ({ draft }, { drafts }) => ({
    title: drafts.find(({ id }) => id === draft)?.title ?? 'Draft',
    detail: 'edit',
  }),
  component: address => <EditView {...address} onOver={() => leaveTab(address.context, address)} />,
})

registerView(routes.contexts, { title: 'Contexts', component: ContextsView })
const SettingsView = lazyView(async () => (await import('../settings/index.ts')).SettingsView)
registerView(routes.settings, {
  title: 'Settings',
  component: ({ section }) => <SettingsView section={section} onDoor={showDoor} />,
})
registerView(routes.diagnostics, {
  title: 'Diagnostics',
  component: lazyView(async () => (await import('../diagnostics/index.ts')).DiagnosticsView),
})
