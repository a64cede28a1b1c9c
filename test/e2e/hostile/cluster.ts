import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createSampleStore } from '#main/offline/sample/index.ts'
import { createSnapshotServer } from '#main/offline/simulator/server/index.ts'
import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import { hostileObjects } from './objects.ts'
import { attacks } from './strings.ts'

export interface HostileCluster {
  readonly kubeconfig: string
  readonly contextName: string
  stop(): Promise<void>
}

/**
 * Starts an API server that serves malicious content, with a kubeconfig that has malicious names.
 * @param objects objects to serve in addition to the sample cluster's
 */
export async function startHostileCluster(objects = hostileObjects()): Promise<HostileCluster> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-hostile-'))
  const store: SnapshotStore = createSampleStore(Date.now())
  for (const { group, resource, object } of objects) store.load({ group, resource }, object)
  const server = createSnapshotServer(store, { versionSuffix: `hostile${attacks.bidiOverride}` })
  const socketPath = join(folder, 's')
  await server.listen(socketPath)
  const forwarder = await startForwarder(socketPath)
  const name = `hostile ${attacks.bidiOverride} ${attacks.image}`
  const withName = (value: object): object => ({ name, ...value })
  const kubeconfig = join(folder, 'config')
  await writeFile(
    kubeconfig,
    // JSON is valid YAML.
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': name,
      clusters: [withName({ cluster: { server: `http://127.0.0.1:${forwarder.port}` } })],
      users: [withName({ user: {} })],
      contexts: [withName({ context: { cluster: name, user: name, namespace: attacks.bidiOverride } })],
    }),
  )
  return {
    kubeconfig,
    contextName: name,
    stop: async () => {
      forwarder.close()
      await server.close()
      await rm(folder, { recursive: true, force: true })
    },
  }
}

interface Forwarder {
  readonly port: number
  close(): void
}

/** Forwards a TCP port to the socket, because the in-memory server does not listen on TCP. */
async function startForwarder(socketPath: string): Promise<Forwarder> {
  const sockets = new Set<Socket>()
  const listener = createServer(client => {
    const server = connect(socketPath)
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      sockets.add(from)
      from.on('error', () => to.destroy())
      from.on('close', () => sockets.delete(from))
      from.pipe(to)
    }
  })
  await new Promise<void>(resolve => listener.listen(0, '127.0.0.1', resolve))
  const address = listener.address()
  if (address === null || typeof address === 'string') throw new Error('the forwarder has no port')
  return {
    port: address.port,
    close: () => {
      for (const socket of sockets) socket.destroy()
      listener.close()
    },
  }
}
