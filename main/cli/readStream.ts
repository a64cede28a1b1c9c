import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Contract, ParamsOf, StreamHandler, StreamName, ValueOf } from '#shared/ipc/index.ts'
import { areFindingsSettled } from '#shared/policy/findings/view.ts'
import type { OpenedSource } from './session.ts'

/** Whether a stream's value is its final result. */
const settledTests = {
  'access.view': ({ result }) =>
    result !== null && (typeof result === 'string' || result.type !== 'whoCan' || !result.isReviewing),
  'admission.findings': areFindingsSettled,
  'admission.webhooks': ({ sources }) => sources.every(({ state }) => state !== 'loading'),
  'apis.scan': ({ pendingCount }) => pendingCount === 0,
  'forecast.risks': ({ complete }) => complete,
  'graph.map': ({ complete }) => complete,
  'graph.problems': ({ complete }) => complete,
  'network.view': ({ result }) => result !== null,
} satisfies { readonly [Name in StreamName]?: (value: ValueOf<Contract[Name]>) => boolean }

/** Opens a stream for the command's context. Returns its result, or its latest value after the timeout. */
export function readStream<Name extends keyof typeof settledTests>(
  { engine, entry, signal }: OpenedSource,
  name: Name,
  params: Omit<ParamsOf<Contract[Name]>, 'context'>,
): Promise<ValueOf<Contract[Name]>> {
  const open = engine.handlers[name] as (
    params: object,
    notify: () => void,
  ) => ReturnType<StreamHandler<Name>>
  const isSettled = settledTests[name] as (value: unknown) => boolean
  return waitForSettled(notify => open({ context: entry.id, ...params }, notify), isSettled, signal)
}
