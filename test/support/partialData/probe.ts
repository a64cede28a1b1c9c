import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Engine } from '#main/engine/engine.ts'
import { errorBody, isAppError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, StreamSource, ValueOf } from '#shared/ipc/index.ts'
import { at } from '#shared/kube/index.ts'
import type { ProbeResult } from './probeResult.ts'

const { signal } = new AbortController()

export interface Target {
  readonly engine: Engine
  readonly context: string
  /** The context without a fault. */
  readonly reference: string
  readonly manifest: string
  readonly eventSubject: { readonly namespace: string; readonly uid: string }
}

export interface Probe {
  readonly name: keyof Contract
  run(target: Target): Promise<ProbeResult>
}

/** Only a stream's sources count. Its readers do not look for a loading state inside each item. */
function hasLoadingSource(value: unknown): boolean {
  const sources = ['sources', 'source', 'podSource', 'metrics'].flatMap(field => at(value, field))
  return sources.some(source => at(source, 'state') === 'loading')
}

/** @param read returns false while the value is loading. An expected error counts as a gap. */
export function probe<Name extends keyof Contract & keyof Engine['handlers']>(
  name: Name,
  params: (target: Target) => ParamsOf<Contract[Name]> | Promise<ParamsOf<Contract[Name]>>,
  read: (value: ValueOf<Contract[Name]>) => ProbeResult | false,
): Probe {
  const run = async (target: Target): Promise<ProbeResult> => {
    const open = target.engine.handlers[name] as (
      params: unknown,
      notify: () => void,
    ) => StreamSource<never, ValueOf<Contract[Name]>>
    const resolvedParams = await params(target)
    const earlyResults: ProbeResult[] = []
    const isSettled = (value: ValueOf<Contract[Name]>): boolean => {
      const result = read(value)
      if (result === false) return false
      if (!hasLoadingSource(value)) return true
      earlyResults.push(result)
      return false
    }
    const value = await waitForSettled(notify => open(resolvedParams, notify), isSettled, signal)
    if (!isSettled(value)) throw new Error(`${name} did not finish loading`)
    return { ...(read(value) as ProbeResult), earlyResults }
  }
  return {
    name,
    run: target =>
      run(target).catch((error: unknown) =>
        isAppError(error) ? { claims: {}, gaps: [errorBody(error).message] } : Promise.reject(error),
      ),
  }
}
