import { Reviews } from '#main/cluster/api/index.ts'
import { liveView } from '#main/cluster/live/index.ts'
import type { Impact, OpenState } from '#shared/ipc/index.ts'
import { isEqual, type KubeObject, parseApiVersion, sourceGaps, textAt } from '#shared/kube/index.ts'
import type { PlannedChanges } from '#shared/policy/audit/types.ts'
import type { accessEffects } from './changes.ts'
import { type AccessSetup, accessWorker, isLoading, RbacReader, rbacGroup, rbacKinds } from './inputs.ts'
import { currentUser } from './question.ts'

const isRbac = (object: KubeObject | null): boolean =>
  object !== null &&
  rbacKinds.includes(object.kind) &&
  parseApiVersion(textAt(object, 'apiVersion')).group === rbacGroup

type ImpactJob = Parameters<typeof accessEffects>
const running: Impact = { state: 'running', checked: 0, total: 0, effects: [], gaps: [], assumptions: [] }

/** The permissions that a plan grants and revokes. Null if it changes no role or binding. */
export function accessImpact(
  { contexts, watches, clock, sourcesFor, isDump }: AccessSetup,
  planned: PlannedChanges,
  notify: () => void,
): OpenState<unknown, Impact> | null {
  const { context } = planned
  const changes = planned.changes.filter(({ before, after }) => isRbac(before) || isRbac(after))
  const unknown = planned.unknown
    .filter(({ kind }) => rbacKinds.includes(kind))
    .map(({ title }) => `The request “${title}” has no dry run result, so its impact is unknown.`)
  if (changes.length + unknown.length === 0) return null
  const api = contexts.get(context)
  let changed: () => void = () => undefined
  const reviews = new Reviews(api.session, { mayAsk: !isDump(context), clock, onChange: () => changed() })
  const reader = new RbacReader()
  const worker = accessWorker<ImpactJob, ReturnType<typeof accessEffects>>()
  return liveView<Impact>({
    ...{ api, watches, clock, notify, gather: 200 },
    attach: listener => {
      changed = listener
      return () => {
        reviews.close()
        worker.close()
      }
    },
    compute: sources => {
      const { notes, objects } = reader.read(sourcesFor(context, sources))
      const self = currentUser(reviews)
      reviews.settle()
      if (isLoading(notes) || self === undefined) return running
      const unreadable = notes.filter(({ state }) => state === 'unreadable')
      const forbidden = unreadable.filter(({ error }) => error?.reason === 'Forbidden')
      const job: ImpactJob = [objects, changes, self, unreadable.map(each => each.kind)]
      if (!isEqual(worker.last?.job, job)) void worker.start(job, changed)
      if (worker.last === undefined) return running
      const { effects, gaps: unchecked } = worker.last.result
      const gaps = [
        ...unknown,
        ...(forbidden.length > 0
          ? ['You cannot read all roles and bindings, so some effects may be missing.']
          : []),
        ...sourceGaps(notes.filter(note => !forbidden.includes(note))),
        ...unchecked,
        ...(self === null && !isDump(context)
          ? ['The current user is unknown, so a lockout was not checked.']
          : []),
      ]
      const assumptions = [
        'Only RBAC is evaluated. Users may keep a permission through a group or another authorizer.',
        'Escalation paths that need an existing Pod or token Secret are not checked.',
      ]
      return { state: 'done', checked: objects.length, total: objects.length, effects, gaps, assumptions }
    },
  })
}
