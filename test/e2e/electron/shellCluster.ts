import { mkdtemp, writeFile } from 'node:fs/promises'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startSample } from '#main/offline/snapshot/start.ts'
import { singleContextConfig } from '../../support/session/kubeconfig.ts'
import { TestServer } from '../../support/session/server.ts'

export interface ShellCluster {
  /** A home folder whose kubeconfig has one context, `corp`. */
  readonly home: string
  readonly env: { readonly KUBECONFIG: string }
  /** The link that each shell prints on its first line. */
  readonly link: string
  /** The terminal widths that the shells received, in columns. */
  readonly widths: readonly number[]
  close(): Promise<void>
}

const stdoutChannel = 1
const resizeChannel = 4

/** The sample cluster behind a server that also accepts `exec`, which the sample itself does not. */
export async function startShellCluster(): Promise<ShellCluster> {
  const sample = await startSample({ isStatic: true })
  const server = await new TestServer().listen()
  const address = `http://127.0.0.1:${server.port}`
  const link = `${address}/report`
  const widths: number[] = []
  server.handler = ({ method, url, headers, body }, response) => {
    if (headers.upgrade !== undefined) return false
    const upstream = request({ socketPath: sample.socketPath, method, path: url, headers }, reply => {
      response.writeHead(reply.statusCode ?? 502, reply.headers).flushHeaders()
      reply.on('error', () => response.destroy()).pipe(response)
    })
    upstream.on('error', () => response.destroy()).end(body)
    response.once('close', () => upstream.destroy())
    return true
  }
  server.onChannel = socket => {
    socket.send(Buffer.concat([Buffer.of(stdoutChannel), Buffer.from(`${link}\r\n$ `)]))
    socket.on('message', (bytes: Buffer) => {
      if (bytes[0] === resizeChannel) widths.push(JSON.parse(String(bytes.subarray(1))).Width)
    })
  }
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-desktop-'))
  const env = { KUBECONFIG: join(home, 'corp.yaml') }
  await writeFile(env.KUBECONFIG, singleContextConfig({ server: address }, {}))
  const close = async (): Promise<void> => {
    await server.close()
    await sample.stop()
  }
  return { home, env, link, widths, close }
}
