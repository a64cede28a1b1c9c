/** An in-process engine connected to a real control plane, for operation tests. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { createEngine, type Engine } from '#main/engine/engine.ts'
import type { Impact, Operation, Plan, Run } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { type Cluster, type ClusterOptions, startCluster } from '../cluster/harness/index.ts'

export interface EngineUnderTest {
  readonly cluster: Cluster
  readonly engine: Engine
  readonly context: string
  /** Builds a reference from `resource` or `resource.group`, using the preferred version. */
  ref(resource: string, name: string, namespace?: string): ObjectRef
  get(ref: ObjectRef): Promise<KubeObject>
  /** Resolves to null if the object does not exist. */
  find(ref: ObjectRef): Promise<KubeObject | null>
  plan(operation: Operation, ...targets: readonly ObjectRef[]): Promise<Plan>
  forecast(plan: Plan): Promise<Impact>
  /** Sends a plan and resolves as soon as the run starts. */
  send(plan: Plan): Promise<RunUnderTest>
  /** Plans and sends an operation, and waits for it to finish. */
  execute(operation: Operation, ...targets: readonly ObjectRef[]): Promise<Run>
  stop(): Promise<void>
}

export interface RunUnderTest {
  readonly id: string
  readonly run: Run
  until(predicate: (run: Run) => boolean, timeoutMs?: number): Promise<Run>
  finished(): Promise<Run>
  /** Retries the remaining steps and waits for them to finish. */
  retry(): Promise<Run>
  cancel(): Promise<void>
}

const signal = new AbortController().signal

/** Starts a new control plane and an engine connected to it. */
export async function startEngine(options: ClusterOptions = {}): Promise<EngineUnderTest> {
  const cluster = await startCluster(options)
  const harness = await connectEngine(cluster, cluster.kubeconfig)
  return {
    ...harness,
    stop: async () => {
      await harness.stop()
      await cluster.stop()
    },
  }
}

/** Starts an engine connected to an existing control plane. */
export async function connectEngine(cluster: Cluster, kubeconfig: string): Promise<EngineUnderTest> {
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-operations-'))
  const env = { PATH: process.env.PATH, HOME: home, XDG_CONFIG_HOME: join(home, 'config') }
  const engine = await createEngine({
    host: 'serve',
    version: 'test',
    kubeconfig,
    env,
  })
  const entry = engine.kubeconfig.list.get().contexts.find(({ origin }) => origin === 'kubeconfig')
  if (entry === undefined) throw new Error('the kubeconfig of the test cluster has no context')
  const context = entry.id
  const api = await engine.contexts.open(context)
  await eventually('discovery completes', () => api.discovery.get().readAt > 0)
  const { handlers } = engine
  const find = (ref: ObjectRef): Promise<KubeObject | null> => api.get(ref).catch(() => null)
  const plan = (operation: Operation, ...targets: readonly ObjectRef[]): Promise<Plan> =>
    handlers['operations.plan']({ context, targets: [...targets], operation }, signal)
  const send = async ({ id, confirmation }: Plan): Promise<RunUnderTest> => {
    const { run } = await handlers['writes.send']({ plan: id, typed: confirmation?.text ?? '' }, signal)
    return watchRun(engine, run)
  }
  return {
    cluster,
    engine,
    context,
    find,
    plan,
    send,
    forecast: ({ id, steps }) =>
      waitForSettled(
        notify => handlers['impact.ofPlan']({ plan: id, steps: [...steps.keys()] }, notify),
        ({ state }) => state === 'done' || state === 'none',
        signal,
      ),
    ref: (resource, name, namespace = '') => {
      const match = api.discovery
        .get()
        .resources.find(
          info => info.preferred && [info.resource, `${info.resource}.${info.group}`].includes(resource),
        )
      if (match === undefined) throw new Error(`the server has no ${resource}`)
      const { group, version } = match
      return { resource: { group, version, resource: match.resource }, namespace, name }
    },
    get: ref => api.get(ref),
    execute: async (operation, ...targets) => (await send(await plan(operation, ...targets))).finished(),
    stop: async () => {
      await engine.close()
      await rm(home, { recursive: true, force: true })
    },
  }
}

function watchRun(engine: Engine, id: string): RunUnderTest {
  let latest: Run | undefined
  const state = engine.handlers['writes.run']({ id }, () => {
    latest = state.nextValue() ?? latest
  })
  latest = state.nextValue() ?? latest
  const run = (): Run => {
    if (latest === undefined) throw new Error('the run has no state yet')
    return latest
  }
  const until = async (predicate: (run: Run) => boolean, timeoutMs = 60_000): Promise<Run> => {
    await eventually(
      'the run reaches the expected state',
      () => latest !== undefined && predicate(latest),
      timeoutMs,
    ).catch((error: unknown) => {
      throw new Error(`${String(error)}: ${JSON.stringify(latest)}`)
    })
    return run()
  }
  return {
    id,
    until,
    get run() {
      return run()
    },
    finished: () => until(({ phase }) => phase !== 'running'),
    retry: async () => {
      const plan = await engine.handlers['writes.planRetry']({ run: id }, signal)
      const sent = await engine.handlers['writes.send'](
        { plan: plan.id, typed: plan.confirmation?.text ?? '' },
        signal,
      )
      return watchRun(engine, sent.run).finished()
    },
    cancel: async () => void (await engine.handlers['writes.cancelRun']({ id }, signal)),
  }
}

/** Polls until `predicate` is true. Throws on timeout. */
export async function eventually(
  description: string,
  predicate: () => boolean | Promise<boolean>,
  timeoutMs = 60_000,
): Promise<void> {
  const deadline = Date.now() + timeoutMs
  while (!(await predicate())) {
    if (Date.now() > deadline) throw new Error(`Timed out after ${timeoutMs} ms waiting until ${description}`)
    await new Promise(resolve => setTimeout(resolve, 50))
  }
}
