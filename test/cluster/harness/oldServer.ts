import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ensureBinary, ensureOldBinary } from './binary.ts'
import { type CommandResult, runCommand, startService } from './command.ts'

/** A Kubernetes 1.31 API server and etcd, without controllers or nodes. */
export interface OldServer {
  readonly dir: string
  /** An admin kubeconfig. */
  readonly kubeconfig: string
  readonly version: string
  readonly readyMs: number
  /** Runs the current kubectl version. Does not throw on a nonzero exit code. */
  kubectl(args: readonly string[], input?: string): Promise<CommandResult>
  stop(): Promise<void>
}

/**
 * Starts the server, which runs until `stop` is called or this process exits.
 * @throws ClusterUnavailableError
 */
export async function startOldServer(): Promise<OldServer> {
  const [binary, clusterBinary] = [await ensureOldBinary(), await ensureBinary()]
  const dir = await mkdtemp(join(tmpdir(), 'gatehouse-old-'))
  const service = await startService(binary, [dir])
  const { server, token, caFile, version, readyMs } = service.ready as {
    readonly server: string
    readonly token: string
    readonly caFile: string
    readonly version: string
    readonly readyMs: number
  }
  const kubeconfig = join(dir, 'admin.kubeconfig')
  await writeFile(
    kubeconfig,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'old', cluster: { server, 'certificate-authority': caFile } }],
      users: [{ name: 'admin', user: { token } }],
      contexts: [{ name: 'old', context: { cluster: 'old', user: 'admin' } }],
      'current-context': 'old',
    }),
  )
  return {
    dir,
    kubeconfig,
    version,
    readyMs,
    kubectl: (args, input) =>
      runCommand(clusterBinary, ['kubectl', '--kubeconfig', kubeconfig, ...args], {
        env: { HOME: dir },
        ...(input === undefined ? {} : { input }),
      }),
    stop: async () => {
      await service.stop()
      await rm(dir, { recursive: true, force: true })
    },
  }
}
