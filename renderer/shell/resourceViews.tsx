import { ResourceListView } from '#renderer/features/resources/index.ts'
import { useDiscovery, useReadyContexts } from '#renderer/platform/live/index.ts'
import type { Address } from '#renderer/routing/index.ts'
import type { ContextId, ObjectRef, Resource, ResourceInfo } from '#shared/kube/index.ts'
import { lazyView } from './lazyView.tsx'

const LogsPanel = lazyView(async () => (await import('#renderer/features/logs/index.ts')).LogsPanel)
const ObjectView = lazyView(
  async () => (await import('#renderer/features/resources/object/index.ts')).ObjectView,
)

export function ObjectPage({ context, ref, tab, violation }: Extract<Address, { readonly view: 'object' }>) {
  return <ObjectView context={context} objectRef={ref} tab={tab} violation={violation} />
}

function LogsTab({ context, objectRef }: { readonly context: ContextId; readonly objectRef: ObjectRef }) {
  return <LogsPanel context={context} target={{ type: 'object', ref: objectRef }} />
}

export function ListPage({ context, resource, query }: Extract<Address, { readonly view: 'list' }>) {
  const info = useResourceInfo([context, ...query.merged], resource)
  return <ResourceListView context={context} resource={resource} kind={info ?? null} query={query} />
}

/** Looks up the resource in the first connected context, since the primary one may be disconnected. */
function useResourceInfo(contexts: readonly ContextId[], resource: Resource): ResourceInfo | null {
  const readyContexts = useReadyContexts()
  const readyContext = contexts.find(context => readyContexts.includes(context))
  const discovery = useDiscovery(readyContext ?? contexts[0] ?? null)
  const versions = discovery?.resources.filter(
    info => info.group === resource.group && info.resource === resource.resource,
  )
  return (
    versions?.find(info => info.version === resource.version) ??
    (contexts.length > 1 ? versions?.[0] : null) ??
    null
  )
}

export const featureSlots = {
  Logs: LogsTab,
  Admission: lazyView(
    async () => (await import('#renderer/features/admission/trace/AdmissionTab.tsx')).AdmissionTab,
  ),
  PodAdmission: lazyView(
    async () => (await import('#renderer/features/admission/trace/PodAdmission.tsx')).PodAdmission,
  ),
  Coverage: lazyView(
    async () =>
      (await import('#renderer/features/admission/coverage/NamespaceCoverage.tsx')).NamespaceCoverage,
  ),
}
