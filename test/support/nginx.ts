import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { findTool } from './tools.ts'

export interface NginxOptions {
  /** URL of the API server. Only token authentication passes through. */
  readonly upstream: string
  /** Serving certificate and key in PEM format, valid for 127.0.0.1. */
  readonly tls: { readonly cert: string; readonly key: string }
  /** Extra directives for the location block. Without any, nginx buffers responses. */
  readonly directives?: string
}

export interface Nginx {
  readonly url: string
  stop(): Promise<void>
}

/** Starts a real nginx on loopback as a reverse proxy. */
export async function startNginx(options: NginxOptions): Promise<Nginx> {
  const program = findTool('nginx')
  if (program === undefined) throw new Error('nginx is not installed.')
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-nginx-'))
  const port = await freePort()
  await writeFile(join(folder, 'tls.pem'), `${options.tls.cert}\n${options.tls.key}`)
  await writeFile(join(folder, 'nginx.conf'), configuration(port, options))
  const child = spawn(program, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const closed = once(child, 'close')
  // nginx writes its PID file after it has bound the port.
  while (!existsSync(join(folder, 'nginx.pid'))) {
    if (child.exitCode !== null) throw new Error(`nginx exited with code ${child.exitCode}.`)
    await setTimeout(20)
  }
  return {
    url: `https://127.0.0.1:${port}`,
    stop: async () => {
      child.kill('SIGKILL')
      await closed
      await rm(folder, { recursive: true, force: true })
    },
  }
}

function configuration(port: number, { upstream, directives = '' }: NginxOptions): string {
  const tempPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    name => `${name}_temp_path ${name};`,
  )
  return `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${tempPaths.join(' ')}
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate tls.pem;
    ssl_certificate_key tls.pem;
    location / { proxy_pass ${upstream}; ${directives} }
  }
}`
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}
