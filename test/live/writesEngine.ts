/** An in-process engine connected to a real control plane, for write tests. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createEngine, type Engine } from '#main/engine/engine.ts'
import type { Contract, Draft, ParamsOf, Plan, Run } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { eventually } from './operationsEngine.ts'

type PlanParams = ParamsOf<Contract['writes.plan']>

export interface WriteHarness {
  readonly engine: Engine
  readonly context: string
  readonly home: string
  plan(text: string, overrides?: Partial<PlanParams>): Promise<Plan>
  send(
    plan: Plan,
    overrides?: { readonly confirmationText?: string; readonly steps?: number[] },
  ): Promise<string>
  getRun(id: string): Run
  waitForRun(id: string): Promise<Run>
  /** Plans and sends a write, and waits for it to finish. */
  write(text: string, overrides?: Partial<PlanParams>): Promise<Run>
  getDraft(id: string): Draft
  get(ref: ObjectRef): Promise<KubeObject>
  stop(): Promise<void>
}

export const serverSideApply = (force = false) => ({ type: 'apply', manager: 'gatehouse', force }) as const
const signal = new AbortController().signal

export async function startWriteHarness(kubeconfig: string, existingHome?: string): Promise<WriteHarness> {
  const home = existingHome ?? (await mkdtemp(join(tmpdir(), 'gatehouse-writes-')))
  const env = { PATH: process.env.PATH, HOME: home, XDG_CONFIG_HOME: join(home, 'config') }
  const engine = await createEngine({ host: 'serve', version: 'test', kubeconfig, env })
  const entry = engine.kubeconfig.list.get().contexts.find(({ origin }) => origin === 'kubeconfig')
  if (entry === undefined) throw new Error('the kubeconfig of the test cluster has no context')
  const context = entry.id
  const api = await engine.contexts.open(context)
  await eventually('discovery completes', () => api.discovery.get().readAt > 0)
  const { handlers } = engine
  const plan: WriteHarness['plan'] = (text, overrides = {}) =>
    handlers['writes.plan'](
      {
        context,
        text,
        draft: null,
        method: serverSideApply(),
        namespace: 'default',
        fieldValidation: 'Strict',
        leave: [],
        ...overrides,
      },
      signal,
    )
  const send: WriteHarness['send'] = async ({ id, confirmation }, overrides = {}) => {
    const params = {
      plan: id,
      typed: overrides.confirmationText ?? confirmation?.text ?? '',
      steps: overrides.steps,
    }
    return (await handlers['writes.send'](params, signal)).run
  }
  const getRun = (id: string): Run => {
    const stream = handlers['writes.run']({ id }, () => undefined)
    const run = stream.nextValue()
    stream.close()
    if (run === undefined) throw new Error('the run has no state')
    return run
  }
  const waitForRun = async (id: string): Promise<Run> => {
    await eventually('the run ends', () => getRun(id).phase !== 'running')
    return getRun(id)
  }
  return {
    engine,
    context,
    home,
    plan,
    send,
    getRun,
    waitForRun,
    write: async (text, overrides) => waitForRun(await send(await plan(text, overrides))),
    getDraft: id => {
      const stream = handlers['writes.draft']({ id }, () => undefined)
      const draft = stream.nextValue()
      stream.close()
      if (draft === undefined) throw new Error('the draft has no state')
      return draft
    },
    get: ref => api.get(ref),
    stop: async () => {
      await engine.close()
      if (existingHome === undefined) await rm(home, { recursive: true, force: true })
    },
  }
}
