import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { startService } from '../cluster/harness/command.ts'
import { type App, type AppOptions, startApp } from '../e2e/app.ts'
import type { LoopStats, MemoryStats } from './probe.ts'

/** The built app with the benchmark probe loaded into its engine. */
export interface MeasuredApp extends App {
  /** Returns memory usage after garbage collection. */
  memory(): Promise<MemoryStats>
  /** Starts monitoring the event loop. */
  monitorEventLoop(): Promise<void>
  /** Returns event loop statistics since `monitorEventLoop`. */
  loopStats(): Promise<LoopStats>
}

const probePath = join(import.meta.dirname, 'probe.ts')

export async function startMeasuredApp(options: AppOptions): Promise<MeasuredApp> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-bench-'))
  const socketPath = join(folder, 'probe')
  const app = await startApp({
    ...options,
    env: {
      ...options.env,
      NODE_OPTIONS: `--disable-warning=ExperimentalWarning --import=${pathToFileURL(probePath)} ${options.env?.NODE_OPTIONS ?? ''} ${process.env.GATEHOUSE_BENCH_NODE_OPTIONS ?? ''}`,
      GATEHOUSE_BENCH_PROBE: socketPath,
    },
  })
  return {
    ...app,
    memory: async () => (await queryProbe(socketPath, 'memory')) as MemoryStats,
    monitorEventLoop: async () => void (await queryProbe(socketPath, 'watch')),
    loopStats: async () => (await queryProbe(socketPath, 'loop')) as LoopStats,
    stop: async () => {
      await app.stop()
      await rm(folder, { recursive: true, force: true })
    },
  }
}

function queryProbe(socketPath: string, command: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const socket = connect(socketPath, () => socket.write(command))
    socket.once('error', reject)
    createInterface({ input: socket }).once('line', line => {
      socket.destroy()
      resolve(JSON.parse(line))
    })
  })
}

export interface FakeCluster {
  /** The server URL for kubeconfigs. */
  readonly server: string
  /** Sets the phase of `ownedPodRef`. */
  setPodPhase(phase: string): void
  stop(): Promise<void>
}

export interface FakeClusterOptions {
  /** The number of additional objects owned by one Deployment. */
  readonly owned?: number
  /** The number of application objects to create in one namespace. */
  readonly applications?: number
  /** 1 adds 200 webhooks and 300 policies. */
  readonly admission?: 0 | 1
  /** The number of webhook configurations that call a missing Service. Default: 2. */
  readonly missingBackends?: number
  /** The number of nodes for the Pods of the applications. */
  readonly nodes?: number
  /** 1 serves pod metrics. */
  readonly metrics?: 0 | 1
  /** The number of extra kinds in discovery. */
  readonly kinds?: number
  /** The number of CRDs to add, of about 50 KB each. */
  readonly crds?: number
  /** The path of a CRD manifest to serve. */
  readonly definition?: string
}

/** Starts an in-memory API server with `pods` pods and `churn` changes per second. */
export async function startFakeCluster(
  pods: number,
  churn = 0,
  options: FakeClusterOptions = {},
): Promise<FakeCluster> {
  const service = await startService(process.execPath, [
    '--disable-warning=ExperimentalWarning',
    join(import.meta.dirname, 'fakeClusterServer.ts'),
    `--pods=${pods}`,
    `--churn=${churn}`,
    ...Object.entries(options).map(([name, value]) => `--${name}=${value}`),
  ])
  return {
    server: (service.ready as { server: string }).server,
    setPodPhase: phase => service.send(phase),
    stop: () => service.stop(),
  }
}

export interface ContextSpec {
  readonly name: string
  readonly server: string
  /** The exec plugin command. Omit for no credentials. */
  readonly plugin?: string
}

export interface Folder {
  readonly path: string
  /** Writes a kubeconfig and returns its path. */
  kubeconfig(name: string, contexts: readonly ContextSpec[]): Promise<string>
}

/** Runs `run` with a temporary folder, then deletes the folder. */
export async function withFolder(run: (folder: Folder) => Promise<void>): Promise<void> {
  const path = await mkdtemp(join(tmpdir(), 'gatehouse-bench-'))
  const kubeconfig = async (name: string, contexts: readonly ContextSpec[]): Promise<string> => {
    const file = join(path, name)
    await writeFile(file, kubeconfigText(contexts))
    return file
  }
  try {
    await run({ path, kubeconfig })
  } finally {
    await rm(path, { recursive: true, force: true })
  }
}

/** Uses block style, like kubectl and the cloud provider CLIs. */
function kubeconfigText(contexts: readonly ContextSpec[]): string {
  const lines = ['apiVersion: v1', 'kind: Config', `current-context: ${contexts[0]?.name ?? ''}`, 'clusters:']
  for (const { name, server } of contexts)
    lines.push('- cluster:', `    server: ${server}`, `  name: ${name}`)
  lines.push('contexts:')
  for (const { name } of contexts)
    lines.push('- context:', `    cluster: ${name}`, `    user: ${name}`, `  name: ${name}`)
  lines.push('users:')
  for (const { name, plugin } of contexts) {
    lines.push(`- name: ${name}`)
    if (plugin === undefined) continue
    lines.push(
      '  user:',
      '    exec:',
      '      apiVersion: client.authentication.k8s.io/v1',
      '      args:',
      '      - get-token',
      `      command: ${plugin}`,
      '      interactiveMode: Never',
    )
  }
  return `${lines.join('\n')}\n`
}
