import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { afterEach, describe, expect, it } from 'vitest'
import { findFreePort, type Listener, listen } from './listen.ts'
import { parseListeningSockets } from './portOwner.ts'

const resources: { close(): void }[] = []
afterEach(() => {
  for (const resource of resources.splice(0)) resource.close()
})

async function startListener(
  port: number,
  describeForwardOnPort: (port: number) => string | null = () => null,
): Promise<Listener> {
  const listener = await listen({
    address: '127.0.0.1',
    port,
    describeForwardOnPort,
    onConnection: socket => socket.destroy(),
    onAcceptError: () => undefined,
  })
  resources.push(listener)
  return listener
}

describe('a port in use', () => {
  it('is reported with the port forward that uses it', async () => {
    const { port } = await startListener(0)
    await expect(
      startListener(port, () => 'the port forward to Service shop/web in prod'),
    ).rejects.toMatchObject({
      body: {
        kind: 'conflict',
        reason: 'PortInUse',
        message: `Local port ${port} is in use by the port forward to Service shop/web in prod. Choose another port.`,
      },
    })
  })

  it.runIf(process.platform === 'linux')('is reported with the process name and PID on Linux', async () => {
    const script = `const server = require('net').createServer().listen(0, '127.0.0.1', () => console.log(server.address().port))`
    const child = spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'pipe', 'inherit'] })
    resources.push({ close: () => child.kill('SIGKILL') })
    const [stdout] = (await once(child.stdout, 'data')) as [Buffer]
    const port = Number(stdout.toString())
    await expect(startListener(port)).rejects.toMatchObject({
      body: { message: expect.stringMatching(new RegExp(`in use by \\S.* \\(process ${child.pid}\\)`)) },
    })
  })

  it('is skipped by findFreePort, as are excluded ports', async () => {
    const { port } = await startListener(0)
    expect(await findFreePort(port, new Set())).not.toBe(port)
    const freePort = await findFreePort(0, new Set())
    expect(await findFreePort(freePort, new Set([freePort]))).not.toBe(freePort)
    expect(await findFreePort(freePort, new Set())).toBe(freePort)
  })
})

it('rejects an address that is not local', async () => {
  const result = listen({
    address: '192.0.2.1',
    port: 0,
    describeForwardOnPort: () => null,
    onConnection: () => undefined,
    onAcceptError: () => undefined,
  })
  await expect(result).rejects.toMatchObject({ body: { reason: 'NoAddress' } })
})

it('releases the port immediately on close', async () => {
  const { port, close } = await startListener(0)
  close()
  const server = createServer().listen(port, '127.0.0.1')
  resources.push(server)
  await once(server, 'listening')
})

it('parses only listening sockets from /proc/net/tcp', () => {
  const table = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 4242 1 0000000000000000 100 0 0 10 0
   1: 0100007F:1F90 0100007F:C000 01 00000000:00000000 00:00000000 00000000  1000        0 4343 1 0000000000000000 20 4 30 10 -1
   2: 00000000000000000000000001000000:1F90 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4444 1`
  expect(parseListeningSockets(table, 8080)).toEqual(['socket:[4242]', 'socket:[4444]'])
  expect(parseListeningSockets(table, 80)).toEqual([])
})
