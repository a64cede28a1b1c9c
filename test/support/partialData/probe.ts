import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Engine } from '#main/engine/engine.ts'
import { errorBody, isAppError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, StreamSource, ValueOf } from '#shared/ipc/index.ts'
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
    const isSettled = (value: ValueOf<Contract[Name]>): boolean =>
      !/[sS]tate":"loading"|"label":"[^"]*…"/.test(JSON.stringify(value)) && read(value) !== false
    const value = await waitForSettled(notify => open(resolvedParams, notify), isSettled, signal)
    if (!isSettled(value)) throw new Error(`${name} did not finish loading`)
    return read(value) as ProbeResult
  }
  return {
    name,
    run: target =>
      run(target).catch((error: unknown) =>
        isAppError(error) ? { claims: {}, gaps: [errorBody(error).message] } : Promise.reject(error),
      ),
  }
}
