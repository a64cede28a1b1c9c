/** Registers all views in sidebar order. IDs such as `fleet` are kept for URL compatibility (see routes.ts). */

import {
  Blocks,
  Braces,
  FileClock,
  Gauge,
  GitCompare,
  KeyRound,
  Network,
  Package,
  Route,
  ScrollText,
  TriangleAlert,
  Waypoints,
  Webhook,
} from 'lucide-react'
import type { ReactNode } from 'react'
import { policyKindNames, webhookKindNames } from '#renderer/components/problems/forbiddenKinds.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ClustersPage, openContexts, showAddDialog } from '#renderer/features/contexts/index.ts'
import type { AdmissionQuery, DriftParams } from '#renderer/routing/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { lazyView } from './lazyView.tsx'
import { DraftsBadge, FindingsBadge, ProblemsBadge } from './NavItem.tsx'
import { ListPage, ObjectPage } from './resourceViews.tsx'
import { closeTabAndReturn } from './tabStore.ts'
import {
  findKind,
  getCompareDetail,
  getExplorerDetail,
  getFallbackTitle,
  getGroupIfAmbiguous,
  getListDetail,
  getLogTitle,
  getTraceDetail,
  joinParts,
} from './tabTitles.ts'
import { type NavEntry, registerView } from './viewRegistry.ts'

// The routes of these views have legacy field names, which their registrations map to props.
const PlaygroundView = lazyView(
  async () => (await import('#renderer/features/admission/playground/PlaygroundView.tsx')).PlaygroundView,
)
const TraceView = lazyView(
  async () => (await import('#renderer/features/admission/trace/TraceView.tsx')).TraceView,
)
const AccessView = lazyView(async () => (await import('#renderer/features/access/AccessView.tsx')).AccessView)
const NetworkView = lazyView(
  async () => (await import('#renderer/features/network/NetworkView.tsx')).NetworkView,
)
const ExplorerView = lazyView(
  async () => (await import('#renderer/features/explorer/ExplorerView.tsx')).ExplorerView,
)
const LogsView = lazyView(async () => (await import('#renderer/features/logs/index.ts')).LogsView)

const overviewNav: NavEntry = { group: 'top', title: 'Overview', icon: Gauge, badge: ProblemsBadge }
registerView('overview', {
  title: 'Overview',
  nav: overviewNav,
  keywords: ['dashboard', 'health', 'summary', 'problems'],
  component: lazyView(
    async () => (await import('#renderer/features/overview/OverviewView.tsx')).OverviewView,
  ),
})
registerView('events', {
  title: 'Events',
  nav: overviewNav,
  keywords: ['warnings', 'ev'],
  component: lazyView(async () => (await import('#renderer/features/events/EventsView.tsx')).EventsView),
})
registerView('timeline', {
  title: 'Timeline',
  nav: overviewNav,
  keywords: ['what changed', 'changes', 'history', 'field manager'],
  component: lazyView(
    async () => (await import('#renderer/features/timeline/TimelineView.tsx')).TimelineView,
  ),
})
registerView('usage', {
  title: 'Usage',
  nav: overviewNav,
  keywords: ['top', 'metrics', 'cpu', 'memory', 'requests'],
  component: lazyView(async () => (await import('#renderer/features/usage/UsageView.tsx')).UsageView),
})
// `usePersistTabs` redirects this route to the Drift tab of the Clusters page.
registerView('fleet', {
  title: 'Drift',
  nav: overviewNav,
  keywords: ['fleet', 'compare clusters', 'compare policies', 'differences', 'application versions'],
  component: () => null,
})

registerView('map', {
  title: 'Map',
  nav: { group: 'top', title: 'Map', icon: Network },
  keywords: ['graph', 'topology', 'applications', 'tree'],
  tabTitle: ({ namespace }) => ({ detail: namespace ?? '' }),
  component: lazyView(async () => (await import('#renderer/features/resources/map/index.ts')).MapView),
})
registerView('helm', {
  title: 'Helm releases',
  nav: { group: 'Resources', title: 'Helm releases', icon: Package },
  keywords: ['chart', 'upgrade'],
  tabTitle: ({ name }) => (name === '' ? {} : { title: name, detail: 'Helm release' }),
  component: lazyView(async () => (await import('#renderer/features/helm/HelmView.tsx')).HelmView),
})

const apisNav: NavEntry = {
  group: 'Resources',
  title: 'APIs',
  icon: Blocks,
  kinds: ['CustomResourceDefinition', 'APIService'],
}
registerView('apis', {
  title: 'APIs',
  nav: apisNav,
  keywords: ['CRDs', 'APIServices', 'versions', 'storedVersions', 'retire'],
  component: lazyView(async () => (await import('#renderer/features/apis/ApisView.tsx')).ApisView),
})
registerView('upgrade', {
  title: 'Upgrade',
  nav: apisNav,
  keywords: ['Kubernetes', 'CRD', 'deprecated', 'removed APIs', 'check-upgrade'],
  component: lazyView(async () => (await import('#renderer/features/upgrade/UpgradeView.tsx')).UpgradeView),
})

const policiesNav: NavEntry = { group: 'Policy', title: 'Policies', icon: ScrollText, kinds: policyKindNames }
registerView('policies', {
  title: 'Policies',
  nav: policiesNav,
  keywords: ['policy', 'bindings'],
  component: lazyView(
    async () => (await import('#renderer/features/admission/policies/PoliciesView.tsx')).PoliciesView,
  ),
})
registerView('coverage', {
  title: 'Coverage',
  nav: policiesNav,
  keywords: ['namespaces', 'exempt', 'enforced', 'matrix'],
  component: lazyView(
    async () => (await import('#renderer/features/admission/coverage/CoverageView.tsx')).CoverageView,
  ),
})
const AuditView = lazyView(
  async () => (await import('#renderer/features/admission/audit/AuditView.tsx')).AuditView,
)
registerView('audit', {
  title: 'Violations',
  nav: policiesNav,
  keywords: ['audit', 'audit policies'],
  tabTitle: ({ audit }) => ({ detail: audit.draft === null ? '' : 'draft' }),
  component: ({ context, audit }) => <AuditView context={context} params={audit} />,
})
registerView('scratchpad', {
  title: 'Playground',
  nav: policiesNav,
  keywords: ['cel', 'expression', 'evaluate', 'scratchpad'],
  tabTitle: ({ scratch: params }) => ({ detail: params.from.replace(/^\w+\//, '') }),
  component: ({ context, scratch, question }) => (
    <PlaygroundView context={context} input={scratch} query={question} />
  ),
})

registerView('webhooks', {
  title: 'Webhooks',
  nav: { group: 'Policy', title: 'Webhooks', icon: Webhook, kinds: webhookKindNames },
  keywords: ['webhook'],
  component: lazyView(
    async () => (await import('#renderer/features/admission/webhooks/WebhooksView.tsx')).WebhooksView,
  ),
})

const traceView = {
  title: 'Trace',
  nav: { group: 'Policy', title: 'Trace', icon: Route } satisfies NavEntry,
  keywords: ['admission', 'dry run', 'pipeline', 'whatif', 'what happens if'],
  tabTitle: ({ question }: { readonly question: AdmissionQuery }) => ({ detail: getTraceDetail(question) }),
  component: ({ context, question }: ContextProps & { readonly question: AdmissionQuery }) => (
    <TraceView context={context} query={question} />
  ),
}
registerView('whatif', traceView)
registerView('pipeline', { ...traceView, isAlias: true })

registerView('findings', {
  title: 'Findings',
  nav: {
    group: 'Policy',
    title: 'Findings',
    icon: TriangleAlert,
    badge: FindingsBadge,
    kinds: [...policyKindNames, ...webhookKindNames],
  },
  keywords: ['problems', 'risks', 'lint'],
  component: lazyView(
    async () => (await import('#renderer/features/admission/findings/FindingsView.tsx')).FindingsView,
  ),
})

registerView('access', {
  title: 'Access',
  nav: { group: 'Policy', title: 'Access', icon: KeyRound },
  keywords: ['rbac', 'who can', 'can-i', 'permissions', 'escalation', 'flow control'],
  component: ({ context, place }) => <AccessView context={context} params={place} />,
})
registerView('network', {
  title: 'Network',
  nav: { group: 'Policy', title: 'Network', icon: Waypoints },
  keywords: ['reachability', 'connections', 'can reach', 'firewall'],
  component: ({ context, place }) => <NetworkView context={context} params={place} />,
})

registerView('explorer', {
  title: 'API explorer',
  nav: { group: 'Tools', title: 'API explorer', icon: Braces },
  keywords: ['operations', 'openapi', 'curl', 'request'],
  tabTitle: ({ place: params }) => ({ detail: getExplorerDetail(params) }),
  component: ({ context, place }) => <ExplorerView context={context} params={place} />,
})

const CompareView = lazyView(
  async () => (await import('#renderer/features/compare/CompareView.tsx')).CompareView,
)
registerView('compare', {
  title: 'Compare',
  nav: { group: 'Tools', title: 'Compare', icon: GitCompare },
  keywords: ['diff'],
  tabTitle: ({ compare }) => ({ detail: getCompareDetail(compare) }),
  component: ({ context, compare }) => <CompareView context={context} params={compare} />,
})

const changesNav: NavEntry = { group: 'Tools', title: 'Changes', icon: FileClock, badge: DraftsBadge }
registerView('drafts', {
  title: 'Drafts',
  nav: changesNav,
  keywords: ['changes', 'edit', 'unsaved'],
  component: lazyView(async () => (await import('#renderer/features/writes/index.ts')).DraftsView),
})
registerView('journal', {
  title: 'History',
  nav: changesNav,
  keywords: ['changes', 'change history', 'undo', 'journal'],
  component: lazyView(async () => (await import('#renderer/features/writes/index.ts')).HistoryView),
})

registerView('list', {
  title: 'List',
  tabTitle: ({ resource, query }, { kinds }) => {
    const kind = findKind(kinds, resource)
    return {
      title: kind === undefined ? getFallbackTitle(resource.resource) : pluralOf(kind),
      detail: joinParts(getGroupIfAmbiguous(kinds, kind), getListDetail(query)),
    }
  },
  component: ListPage,
})
registerView('object', {
  title: 'Object',
  tabTitle: ({ ref }, { kinds }) => {
    const kind = findKind(kinds, ref.resource)
    return {
      title: ref.name,
      detail: joinParts(kind?.kind ?? ref.resource.resource, getGroupIfAmbiguous(kinds, kind)),
    }
  },
  component: ObjectPage,
})
registerView('logs', {
  title: 'Logs',
  tabTitle: ({ place: params }) => ({ title: getLogTitle(params.target), detail: 'logs' }),
  component: ({ context, place }) => <LogsView context={context} params={place} />,
})
const EditView = lazyView(async () => (await import('#renderer/features/writes/index.ts')).EditView)
registerView('edit', {
  title: 'Draft',
  skipsPreviewTab: true,
  tabTitle: ({ draft }, { drafts }) => ({
    title: drafts.find(({ id }) => id === draft)?.title ?? 'Draft',
    detail: 'edit',
  }),
  component: address => <EditView {...address} onDone={() => closeTabAndReturn(address.context, address)} />,
})

const DriftView = lazyView(async () => (await import('#renderer/features/drift/DriftView.tsx')).DriftView)
function HomePage({ params }: { readonly view: string; readonly params?: DriftParams }): ReactNode {
  return <ClustersPage drift={params ? <DriftView params={params} onOpen={openContexts} /> : null} />
}
registerView('contexts', { title: 'Clusters', component: HomePage })
registerView('drift', { title: 'Drift', component: HomePage })
const SettingsView = lazyView(
  async () => (await import('#renderer/features/settings/SettingsView.tsx')).SettingsView,
)
registerView('settings', {
  title: 'Settings',
  component: ({ section }) => <SettingsView section={section} onOpenDialog={showAddDialog} />,
})
registerView('diagnostics', {
  title: 'Diagnostics',
  component: lazyView(
    async () => (await import('#renderer/features/diagnostics/DiagnosticsView.tsx')).DiagnosticsView,
  ),
})
