import { readFile } from 'node:fs/promises'
import { request } from 'node:https'
import { parse } from 'yaml'

interface WireTimes {
  /** Milliseconds until the first row arrives. */
  readonly first: number
  /** Milliseconds until the initial events end. */
  readonly all: number
  readonly bytes: number
}

/** Streams all pods as Table watch events and discards the bytes: a lower bound for any client. */
export async function measureRawWatch(tokenKubeconfig: string): Promise<WireTimes> {
  const config = parse(await readFile(tokenKubeconfig, 'utf8')) as {
    clusters: { cluster: { server: string; 'certificate-authority-data': string } }[]
    users: { user: { token: string } }[]
  }
  const { server, 'certificate-authority-data': caData } =
    config.clusters[0]?.cluster ?? throwMissingCluster()
  const url = new URL(
    '/api/v1/pods?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&includeObject=Metadata',
    server,
  )
  const start = performance.now()
  return new Promise((resolve, reject) => {
    const watchRequest = request(
      url,
      {
        ca: Buffer.from(caData, 'base64'),
        headers: {
          authorization: `Bearer ${config.users[0]?.user.token}`,
          accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json',
        },
      },
      response => {
        let bytes = 0
        let first = 0
        let tail = ''
        response.on('data', (chunk: Buffer) => {
          if (bytes === 0) first = performance.now() - start
          bytes += chunk.length
          tail = (tail + chunk.toString('latin1')).slice(-chunk.length - 64)
          if (!tail.includes('initial-events-end')) return
          watchRequest.destroy()
          resolve({ first, all: performance.now() - start, bytes })
        })
      },
    )
    watchRequest.on('error', reject)
    watchRequest.end()
  })
}

function throwMissingCluster(): never {
  throw new Error('the kubeconfig has no cluster')
}
