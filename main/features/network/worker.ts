import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { once } from '#shared/async/index.ts'
import { computeNetworkChanges } from './changes.ts'
import type { NetworkSnapshot } from './inputs.ts'
import { createQueryHandler } from './queries.ts'
import type { NetworkJob } from './session.ts'

let current:
  | { readonly inputs: NetworkSnapshot; readonly getHandler: () => ReturnType<typeof createQueryHandler> }
  | undefined

serveJobs<NetworkJob>(({ inputs, query }) => {
  if (inputs !== null) current = { inputs, getHandler: once(() => createQueryHandler(inputs)) }
  if (current === undefined) throw new Error('The first job has no inputs.')
  if ('changes' in query) return computeNetworkChanges(current.inputs, query.changes, query.backendChanges)
  return current.getHandler()(query)
})
