import { randomUUID } from 'node:crypto'
import type {
  LogFilter,
  LogOptions,
  LogTarget,
  LogViewParams,
  PodLogFrame,
  PodLogLine,
} from '#shared/ipc/index.ts'
import type { Client, OpenStream } from '../client/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'

export const emptyFilter: LogFilter = {
  text: '',
  isPattern: false,
  isCaseSensitive: false,
  isInverted: false,
  levels: [],
  fields: [],
  hidden: [],
  around: 0,
}

export const tailView = (count = 500, filter: Partial<LogFilter> = {}): LogViewParams => ({
  window: { start: 'end', count },
  filter: { ...emptyFilter, ...filter },
  search: null,
  isPaused: false,
})

export const defaultLogOptions: LogOptions = {
  containers: null,
  isAll: false,
  follow: true,
  tail: null,
  sinceSeconds: null,
  previous: false,
}

export interface LogSubscription {
  readonly session: string
  readonly stream: OpenStream<'logs.follow'>
}

export function openLog(
  client: Client,
  context: string,
  target: LogTarget,
  options: Partial<LogOptions> = {},
  view: LogViewParams = tailView(),
): LogSubscription {
  const session = randomUUID()
  return {
    session,
    stream: client.open('logs.follow', {
      context,
      session,
      target,
      options: { ...defaultLogOptions, ...options },
      view,
    }),
  }
}

const resources = {
  pods: { group: '', version: 'v1', resource: 'pods' },
  deployments: { group: 'apps', version: 'v1', resource: 'deployments' },
} as const

export const objectTarget = (kind: keyof typeof resources, name: string): LogTarget => ({
  type: 'object',
  ref: { resource: resources[kind], namespace: 'default', name },
})

export const linesOf = (frame: PodLogFrame): readonly PodLogLine[] =>
  frame.entries.filter(entry => entry.type === 'line')
export const textsOf = (frame: PodLogFrame): readonly string[] => linesOf(frame).map(({ text }) => text)
/** Returns the notices that appear between log lines, such as container restarts. */
export const noticesOf = (frame: PodLogFrame): readonly string[] =>
  frame.entries.flatMap(entry => (entry.type === 'notice' ? [entry.text] : []))

/** Returns a session's whole buffer, using `logs.save`. */
export async function readSavedLog(client: Client, session: string, path: string): Promise<string> {
  const { readFile, rm } = await import('node:fs/promises')
  const saved = await client.call('logs.save', {
    session,
    isFiltered: false,
    hasTimes: false,
    hasSources: false,
    path,
  })
  const text = await readFile(saved.path, 'utf8')
  await rm(saved.path)
  return text
}

export interface PodOptions {
  readonly labels?: Readonly<Record<string, string>>
  readonly restartPolicy?: 'Always' | 'Never' | 'OnFailure'
  readonly containers: readonly {
    readonly name: string
    readonly command?: readonly string[]
    readonly image?: string
  }[]
  readonly initContainers?: PodOptions['containers']
}

/** Creates a Pod whose commands run on the local machine. */
export async function createPod(cluster: Cluster, name: string, options: PodOptions): Promise<void> {
  const { labels = {}, restartPolicy = 'Always' } = options
  const withImage = (containers: PodOptions['containers'] = []) =>
    containers.map(container => ({ image: 'none', ...container }))
  await cluster.apply(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default', labels },
      spec: {
        restartPolicy,
        terminationGracePeriodSeconds: 1,
        containers: withImage(options.containers),
        ...(options.initContainers === undefined
          ? {}
          : { initContainers: withImage(options.initContainers) }),
      },
    }),
  )
}

export const shell = (script: string): readonly string[] => ['/bin/sh', '-c', script]

/** Returns a command that prints numbered lines at a steady rate and then idles. */
export function counterCommand(count: number, perSecond: number, width = 0): readonly string[] {
  const script = `
    const [count, rate, width] = [${count}, ${perSecond}, ${width}]
    const pad = 'x'.repeat(width)
    let next = 1
    const startedAt = performance.now()
    const tick = () => {
      const due = Math.min(count, Math.floor((performance.now() - startedAt) / 1000 * rate))
      let text = ''
      for (; next <= due; next++) text += 'n ' + next + ' ' + pad + '\\n'
      if (text !== '') require('node:fs').writeSync(1, text)
      if (next <= count) setTimeout(tick, 10)
      else setInterval(() => undefined, 1 << 30)
    }
    tick()`
  return [process.execPath, '-e', script]
}
