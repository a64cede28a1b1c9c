import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { once } from '#shared/async/index.ts'
import { answering } from './answers.ts'
import { networkChanges } from './changes.ts'
import type { NetworkInputs } from './inputs.ts'
import type { NetworkJob } from './session.ts'

let current:
  | { readonly inputs: NetworkInputs; readonly answerer: () => ReturnType<typeof answering> }
  | undefined

serveJobs<NetworkJob>(({ inputs, query }) => {
  if (inputs !== null) current = { inputs, answerer: once(() => answering(inputs)) }
  if (current === undefined) throw new Error('The first job has no inputs.')
  return 'changes' in query ? networkChanges(current.inputs, query.changes) : current.answerer()(query)
})
