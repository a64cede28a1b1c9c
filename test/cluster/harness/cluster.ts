import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ensureBinary } from './binary.ts'
import type { CommandResult, Service } from './command.ts'
import { runCommand, startService } from './command.ts'
import { KubectlPool } from './kubectl.ts'
import type { Webhook } from './webhook.ts'
import { connectWebhook } from './webhook.ts'

export interface ClusterOptions {
  /** `default` serves the stock APIs; `all` also enables every alpha and beta API. */
  readonly profile?: 'default' | 'all'
  /** The number of fake nodes. Defaults to 2. */
  readonly nodes?: number
  /** The state folder. Defaults to a temporary one. */
  readonly dir?: string
  readonly port?: number
  /** Preserves the state folder on stop, and reuses existing state on start. */
  readonly keep?: boolean
  /** Write an audit log; see `Cluster.auditLog`. */
  readonly audit?: boolean
  readonly apiServerFlags?: readonly string[]
}

/**
 * `admin` uses a client certificate and `token` a bearer token. `viewer` and `team` have no permissions until
 * a test binds a role.
 */
export type ClusterUser = 'admin' | 'token' | 'viewer' | 'team'

export interface KubectlOptions {
  readonly input?: string
  /** Impersonates this user (--as). */
  readonly as?: string
  /** The user whose kubeconfig to use. Defaults to `admin`. */
  readonly user?: ClusterUser
  readonly signal?: AbortSignal
}

export type LoadKind =
  | 'pods'
  | 'configmaps'
  | 'secrets'
  | 'services'
  | 'serviceaccounts'
  | 'deployments'
  | 'events'
  | 'namespaces'

export interface LoadOptions {
  readonly kind: LoadKind
  readonly count: number
  readonly namespace?: string
}

export interface SeedOptions {
  readonly count: number
  /** Namespaces to spread the pods over, created if needed. Defaults to `seed`. */
  readonly namespaces?: readonly string[]
  /** A prefix for pod names. */
  readonly prefix?: string
  /** The index of the first pod, so that a second call can add more. */
  readonly start?: number
}

export interface ChurnOptions {
  readonly kind: 'pods' | 'configmaps'
  /** Operations per second. */
  readonly rate: number
  readonly seconds: number
  /** The random seed. */
  readonly seed?: number
  readonly namespace?: string
  readonly signal?: AbortSignal
}

export interface ChurnCounts {
  readonly created: number
  readonly updated: number
  readonly deleted: number
  readonly failed: number
  readonly seconds: number
}

/** A running control plane. */
export interface Cluster {
  readonly dir: string
  readonly kubeconfig: string
  readonly tokenKubeconfig: string
  readonly server: string
  readonly caFile: string
  readonly caPem: string
  readonly version: string
  /** The path of the control plane's log. */
  readonly log: string
  /** The path of the JSON Lines audit log, if `audit` is enabled. */
  readonly auditLog: string | undefined
  readonly readyMs: number
  readonly webhook: Webhook
  userKubeconfig(user: ClusterUser): string
  /** Runs the real kubectl. Does not throw on a nonzero exit code. */
  kubectl(args: readonly string[], options?: KubectlOptions): Promise<CommandResult>
  /** Applies objects with kubectl (server-side); throws with its message if it fails. */
  apply(yamlText: string): Promise<void>
  load(options: LoadOptions): Promise<void>
  /** Writes fake running pods directly to etcd, at thousands per second. */
  seed(options: SeedOptions): Promise<void>
  churn(options: ChurnOptions): Promise<ChurnCounts>
  /** Direct etcd access, for objects that the API server would reject. */
  readonly etcd: {
    put(key: string, value: string): Promise<void>
    get(key: string): Promise<string>
    delete(key: string): Promise<void>
  }
  /** Stops the server but preserves its state. `bringUp` restarts it at the same address. */
  takeDown(): Promise<void>
  bringUp(): Promise<void>
  /** `takeDown` followed by `bringUp`, which takes a few seconds. */
  restart(): Promise<void>
  /** Kills the server. `bringUp` restarts it. */
  crash(): Promise<void>
  stop(): Promise<void>
  [Symbol.asyncDispose](): Promise<void>
}

interface ReadyLine {
  readonly kubeconfig: string
  readonly tokenKubeconfig: string
  readonly server: string
  readonly caFile: string
  readonly webhookURL: string
  readonly webhookServiceIP: string
  readonly webhookServicePort: number
  readonly auditLog?: string
  readonly log: string
  readonly version: string
  readonly readyMs: number
}

/**
 * Starts a control plane and waits until it can run pods (about 3 s on two idle cores, once built). It runs
 * until `stop` is called or this process exits.
 * @throws ClusterUnavailableError if this machine cannot run it
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const binary = await ensureBinary()
  const dir = options.dir ?? join(tmpdir(), `gatehouse-cluster-${randomUUID()}`)
  const flags = buildUpArgs(dir, options)
  const service = new RestartableService(binary, dir, flags, options.keep ?? false)
  const ready = (await service.start().catch((error: unknown) => {
    throw withLogTail(error, dir)
  })) as ReadyLine
  const caPem = readFileSync(ready.caFile, 'utf8')
  const userKubeconfig = (user: ClusterUser): string => join(dir, `${user}.kubeconfig`)
  const runSubcommand = async (...args: readonly string[]): Promise<string> => await runTool(binary, args)
  const pool = new KubectlPool(binary, join(dir, 'kubectl-cache'))
  const stop = (): Promise<void> => {
    pool.close()
    return service.stop()
  }
  return {
    dir,
    kubeconfig: ready.kubeconfig,
    tokenKubeconfig: ready.tokenKubeconfig,
    server: ready.server,
    caFile: ready.caFile,
    caPem,
    version: ready.version,
    log: ready.log,
    auditLog: ready.auditLog,
    readyMs: ready.readyMs,
    webhook: connectWebhook({
      url: ready.webhookURL,
      caPem,
      serviceAddress: ready.webhookServiceIP,
      servicePort: ready.webhookServicePort,
      makeService: async (namespace, name) => {
        await runSubcommand(
          'webhook-service',
          '-kubeconfig',
          ready.kubeconfig,
          '-namespace',
          namespace,
          '-name',
          name,
          '-address',
          ready.webhookServiceIP,
          '-port',
          String(ready.webhookServicePort),
        )
      },
    }),
    userKubeconfig,
    ...createKubectl(pool, userKubeconfig),
    ...createWriters(runSubcommand, dir, ready.kubeconfig, binary),
    takeDown: () => service.takeDown(),
    bringUp: async () => void (await service.start()),
    restart: async () => {
      await service.takeDown()
      await service.start()
    },
    crash: () => service.crash(),
    stop,
    [Symbol.asyncDispose]: stop,
  }
}

/** Some components exit without writing to stderr, so include the end of their log. */
function withLogTail(error: unknown, dir: string): Error {
  const log = join(dir, 'cluster.log')
  const tail = existsSync(log)
    ? readFileSync(log, 'utf8').trimEnd().split('\n').slice(-8).join('\n')
    : '(no log)'
  return new Error(
    `The test cluster did not start: ${error instanceof Error ? error.message : String(error)}\nend of the log:\n${tail}`,
    {
      cause: error,
    },
  )
}

function buildUpArgs(dir: string, options: ClusterOptions): readonly string[] {
  return [
    'up',
    '-dir',
    dir,
    '-until-stdin-closes',
    '-profile',
    options.profile ?? 'default',
    '-nodes',
    String(options.nodes ?? 2),
    ...(options.port === undefined ? [] : ['-port', String(options.port)]),
    ...(options.audit === true ? ['-audit'] : []),
    ...(options.apiServerFlags ?? []).flatMap(flag => ['-apiserver-flags', flag]),
  ]
}

/** Marks a folder as containing cluster state. */
const stateFile = 'cluster.json'

/** A cluster process that can be restarted with its state intact. */
class RestartableService {
  #service: Service | undefined
  #reusesState: boolean
  readonly #binary: string
  readonly #flags: readonly string[]
  readonly #dir: string
  readonly #keep: boolean

  constructor(binary: string, dir: string, flags: readonly string[], keep: boolean) {
    this.#binary = binary
    this.#dir = dir
    this.#flags = flags
    this.#keep = keep
    this.#reusesState = keep
  }

  async start(): Promise<unknown> {
    if (this.#service !== undefined) throw new Error('the cluster is already running')
    this.#service = await startService(this.#binary, [
      ...this.#flags,
      ...(this.#reusesState ? ['-keep'] : []),
    ])
    // Unless `keep` is set, the cluster deletes its state even if this process crashes.
    this.#service.send(this.#keep ? 'keep' : 'discard')
    this.#reusesState = true
    return this.#service.ready
  }

  async takeDown(): Promise<void> {
    this.#service?.send('keep')
    await this.#service?.stop()
    this.#service = undefined
  }

  async crash(): Promise<void> {
    await this.#service?.kill()
    this.#service = undefined
  }

  async stop(): Promise<void> {
    await this.#service?.stop()
    this.#service = undefined
    // A running cluster deletes its own state on stop, but a stopped or crashed one cannot.
    if (!this.#keep && existsSync(join(this.#dir, stateFile)))
      rmSync(this.#dir, { recursive: true, force: true })
    this.#reusesState = this.#keep
  }
}

async function runTool(binary: string, args: readonly string[], signal?: AbortSignal): Promise<string> {
  const { stdout, stderr, code } = await runCommand(binary, args, signal === undefined ? {} : { signal })
  if (code !== 0) throw new Error(`cluster ${args[0]} failed with code ${code}: ${stderr.trim()}`)
  return stdout
}

function createKubectl(
  pool: KubectlPool,
  kubeconfig: (user: ClusterUser) => string,
): Pick<Cluster, 'kubectl' | 'apply'> {
  const kubectl: Cluster['kubectl'] = (args, { as, user = 'admin', ...options } = {}) =>
    pool.run(
      ['--kubeconfig', kubeconfig(user), ...(as === undefined ? [] : [`--as=${as}`]), ...args],
      options,
    )
  return {
    kubectl,
    apply: async yamlText => {
      // Server-side apply rejects unknown fields by itself. Validation would only add a download of the schemas.
      const result = await kubectl(
        ['apply', '--server-side', '--validate=false', '--field-manager=test', '-f', '-'],
        {
          input: yamlText,
        },
      )
      if (result.code !== 0) throw new Error(`kubectl apply failed: ${result.stderr.trim()}`)
    },
  }
}

type RunSubcommand = (...args: readonly string[]) => Promise<string>

function createWriters(
  runSubcommand: RunSubcommand,
  dir: string,
  kubeconfig: string,
  binary: string,
): Pick<Cluster, 'load' | 'seed' | 'churn' | 'etcd'> {
  const namespaceFlags = (namespace?: string): readonly string[] =>
    namespace === undefined ? [] : ['-namespace', namespace]
  return {
    load: async ({ kind, count, namespace }) => {
      await runSubcommand(
        'load',
        '-kubeconfig',
        kubeconfig,
        '-kind',
        kind,
        '-count',
        String(count),
        ...namespaceFlags(namespace),
      )
    },
    seed: async ({ count, namespaces = ['seed'], prefix = '', start = 0 }) => {
      await runSubcommand(
        'seed',
        '-dir',
        dir,
        '-count',
        String(count),
        '-namespaces',
        namespaces.join(','),
        '-prefix',
        prefix,
        '-start',
        String(start),
      )
    },
    churn: async ({ kind, rate, seconds, seed = 1, namespace, signal }) => {
      const args = [
        'churn',
        '-kubeconfig',
        kubeconfig,
        '-kind',
        kind,
        '-rate',
        String(rate),
        '-duration',
        `${seconds}s`,
        '-seed',
        String(seed),
        ...namespaceFlags(namespace),
      ]
      return JSON.parse(await runTool(binary, args, signal)) as ChurnCounts
    },
    etcd: {
      put: async (key, value) => void (await runSubcommand('etcd', '-dir', dir, '-value', value, 'put', key)),
      get: key => runSubcommand('etcd', '-dir', dir, 'get', key),
      delete: async key => void (await runSubcommand('etcd', '-dir', dir, 'delete', key)),
    },
  }
}
