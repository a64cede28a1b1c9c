/** IPC handlers for access queries, computed live from RBAC objects and confirmed with access reviews. */

import { ReviewCache } from '#main/cluster/api/index.ts'
import { LiveView, type Sources } from '#main/cluster/live/index.ts'
import type { AccessQuery, AccessState, HandlersOf, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, isLoading, itemsOf } from '#shared/kube/index.ts'
import { evaluateFlowControl, flowControlGroup } from './flow.ts'
import { type AccessDependencies, RbacReader } from './inputs.ts'
import { type AccessQueryInput, buildRequests, getCurrentUser, maxVerbs } from './queryInput.ts'
import { RiskReader } from './risks.ts'
import { checkAccess, listPermissions } from './subject.ts'
import { whoCan } from './whoCan.ts'

export { createAccessImpact } from './impact.ts'

export function createAccessHandlers(
  deps: AccessDependencies,
  namespaceOf: (context: ContextId) => string,
): HandlersOf<'access'> {
  const { contexts, watches, clock } = deps
  return {
    'access.view': ({ context, query }, notify) =>
      openAccessView(deps, context, namespaceOf(context) || 'default', query, notify),
    'access.flowSchemaName': ({ context, uid }, notify) =>
      new LiveView({ api: contexts.get(context), watches, clock, notify }).start(sources => {
        const schemas = itemsOf(sources.readKind(flowControlGroup, 'FlowSchema', { format: 'metadata' }))
        return schemas.find(({ metadata }) => metadata.uid === uid)?.metadata.name ?? ''
      }),
  }
}

function openAccessView(
  { contexts, watches, clock, sourcesFor, isSnapshot }: AccessDependencies,
  context: ContextId,
  defaultNamespace: string,
  initialQuery: AccessQuery,
  notify: () => void,
): StreamSource<AccessQuery, AccessState> {
  const api = contexts.get(context)
  const view = new LiveView({ api, watches, clock, notify, debounceMs: 100 })
  const { onChange } = view
  const reviews = view.register(
    new ReviewCache(api.session, { isEnabled: !isSnapshot(context), clock, onChange }),
  )
  const reader = new RbacReader()
  let riskReader: RiskReader | undefined
  let query = initialQuery
  const evaluateQuery = (
    sources: Sources,
    input: AccessQueryInput,
  ): Pick<AccessState, 'sources' | 'result'> => {
    const { loadStates } = input.rbac
    if (query.type === 'risks') {
      riskReader ??= new RiskReader(view, isSnapshot(context))
      const evaluation = riskReader.read(sources, input.rbac)
      return { sources: [...loadStates, ...evaluation.loadStates], result: evaluation.result }
    }
    riskReader?.close()
    riskReader = undefined
    if (query.type === 'flow') {
      const evaluation = evaluateFlowControl(sources, input)
      return { sources: evaluation.loadStates, result: evaluation.result }
    }
    if (isLoading(loadStates)) return { sources: loadStates, result: null }
    if (query.type === 'permissions')
      return { sources: loadStates, result: listPermissions(input, defaultNamespace) }
    if (input.request.verb === '' || query.resource === '')
      return { sources: loadStates, result: 'Choose a verb and a resource.' }
    if (input.requests.length > maxVerbs)
      return { sources: loadStates, result: `Choose at most ${maxVerbs} verbs.` }
    return { sources: loadStates, result: query.type === 'check' ? checkAccess(input) : whoCan(input) }
  }
  view.register({ close: () => riskReader?.close() })
  const compute = (liveSources: Sources): AccessState => {
    const sources = sourcesFor(context, liveSources)
    const resolved = buildRequests(query, sources.servedApis.resources)
    const namespace = resolved.requests.map(({ request }) => request.namespace).find(Boolean) ?? '*'
    const namespaceByQueryType = {
      risks: '',
      flow: '*',
      permissions: query.namespace,
      check: namespace,
      whoCan: resolved.requests.some(({ inAnyNamespace }) => inAnyNamespace) ? '' : namespace,
    }
    const rbac = reader.read(sources, namespaceByQueryType[query.type])
    const self = getCurrentUser(reviews)
    const evaluation =
      self === undefined
        ? { sources: [], result: null }
        : evaluateQuery(sources, { query, ...resolved, rbac, reviews, self })
    reviews.flush()
    return { ...evaluation, query, malformed: rbac.gaps, subjects: rbac.model.subjects() }
  }
  return view.start(compute, next => {
    query = next
  })
}
