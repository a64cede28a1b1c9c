/** IPC handlers for access queries, computed live from RBAC objects and confirmed with access reviews. */

import { Reviews } from '#main/cluster/api/index.ts'
import { liveView, type Sources } from '#main/cluster/live/index.ts'
import type { AccessQuery, AccessState, HandlersOf, OpenState } from '#shared/ipc/index.ts'
import { type ContextId, itemsOf } from '#shared/kube/index.ts'
import { flowControl, flowGroup } from './flow.ts'
import { type AccessSetup, isLoading, RbacReader } from './inputs.ts'
import { currentUser, maxVerbs, type Question, requestsOf } from './question.ts'
import { RiskReader } from './risks.ts'
import { check, permissions } from './subject.ts'
import { whoCan } from './whoCan.ts'

export { accessImpact } from './impact.ts'

export function createAccess(
  setup: AccessSetup,
  namespaceOf: (context: ContextId) => string,
): HandlersOf<'access'> {
  const { contexts, watches, clock } = setup
  return {
    'access.view': ({ context, query }, notify) =>
      openAccess(setup, context, namespaceOf(context) || 'default', query, notify),
    'access.flowSchemaName': ({ context, uid }, notify) =>
      liveView({
        ...{ api: contexts.get(context), watches, clock, notify },
        compute: sources =>
          itemsOf(sources.readKind(flowGroup, 'FlowSchema', { form: 'metadata' })).find(
            ({ metadata }) => metadata.uid === uid,
          )?.metadata.name ?? '',
      }),
  }
}

function openAccess(
  { contexts, watches, clock, sourcesFor, isDump }: AccessSetup,
  context: ContextId,
  defaultNamespace: string,
  first: AccessQuery,
  notify: () => void,
): OpenState<AccessQuery, AccessState> {
  const api = contexts.get(context)
  let changed: () => void = () => undefined
  const reviews = new Reviews(api.session, { mayAsk: !isDump(context), clock, onChange: () => changed() })
  const reader = new RbacReader()
  let risks: RiskReader | undefined
  let query = first
  const answerOf = (sources: Sources, question: Question): Pick<AccessState, 'sources' | 'answer'> => {
    const { notes } = question.rbac
    if (query.type === 'risks') {
      risks ??= new RiskReader({ api, watches, changed: () => changed() }, isDump(context))
      const read = risks.read(sources, question.rbac)
      return { sources: [...notes, ...read.notes], answer: read.answer }
    }
    risks?.close()
    risks = undefined
    if (query.type === 'flow') {
      const read = flowControl(sources, question)
      return { sources: read.notes, answer: read.answer }
    }
    if (isLoading(notes)) return { sources: notes, answer: null }
    if (query.type === 'permissions')
      return { sources: notes, answer: permissions(question, defaultNamespace) }
    if (question.request.verb === '' || query.resource === '')
      return { sources: notes, answer: 'Choose a verb and a resource.' }
    if (question.requests.length > maxVerbs)
      return { sources: notes, answer: `Choose at most ${maxVerbs} verbs.` }
    return { sources: notes, answer: query.type === 'check' ? check(question) : whoCan(question) }
  }
  const view = liveView<AccessState>({
    ...{ api, watches, clock, notify, gather: 100 },
    attach: listener => {
      changed = listener
      return () => {
        reviews.close()
        risks?.close()
      }
    },
    compute: live => {
      const sources = sourcesFor(context, live)
      const asked = requestsOf(query, sources.served.resources)
      const namespace = asked.requests.map(({ request }) => request.namespace).find(Boolean) ?? '*'
      const scope = {
        risks: '',
        flow: '*',
        permissions: query.namespace,
        check: namespace,
        whoCan: asked.requests.some(({ inAnyNamespace }) => inAnyNamespace) ? '' : namespace,
      }
      const rbac = reader.read(sources, scope[query.type])
      const self = currentUser(reviews)
      const found =
        self === undefined
          ? { sources: [], answer: null }
          : answerOf(sources, { query, ...asked, rbac, reviews, self })
      reviews.settle()
      return { ...found, query, malformed: rbac.gaps, subjects: rbac.model.subjects() }
    },
  })
  return {
    ...view,
    update(next) {
      query = next
      changed()
    },
  }
}
