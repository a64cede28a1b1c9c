import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { onTestFinished } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'

/** A minimal API server on a loopback port. */
export class FakeServer {
  readonly requests: string[] = []
  readonly watchers = new Set<ServerResponse>()
  objects = new Map<string, KubeObject>()
  isUnresponsive = false
  errorStatus: (path: string, isWatch: boolean) => number | null = () => null
  #server: Server | null = null
  #version = 1

  async start(): Promise<string> {
    this.#server = createServer((request, response) => this.#handle(request, response))
    await new Promise<void>(resolve => this.#server?.listen(0, '127.0.0.1', resolve))
    onTestFinished(() => {
      for (const watcher of this.watchers) watcher.destroy()
      this.#server?.close()
    })
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  put(object: KubeObject): KubeObject {
    const stored = {
      ...object,
      metadata: { uid: 'u1', ...object.metadata, resourceVersion: String(++this.#version) },
    }
    const isNew = !this.objects.has(object.metadata.name)
    this.objects.set(object.metadata.name, stored)
    this.send({ type: isNew ? 'ADDED' : 'MODIFIED', object: stored })
    return stored
  }

  remove(name: string): void {
    const object = this.objects.get(name)
    this.objects.delete(name)
    this.send({ type: 'DELETED', object })
  }

  send(event: unknown): void {
    this.sendText(`${JSON.stringify(event)}\n`)
  }

  get watchRequests(): number {
    return this.requests.filter(request => request.startsWith('watch')).length
  }

  sendText(text: string): void {
    for (const watcher of this.watchers) watcher.write(text)
  }

  dropWatches(): void {
    for (const watcher of this.watchers) watcher.destroy()
  }

  #handle(request: IncomingMessage, response: ServerResponse): void {
    const url = new URL(request.url ?? '', 'http://x')
    const isWatch = url.searchParams.has('watch')
    this.requests.push(`${isWatch ? 'watch' : 'read'} ${url.pathname}`)
    if (this.isUnresponsive) return
    const status = this.errorStatus(url.pathname, isWatch)
    if (status !== null) {
      response.writeHead(status).end('{}')
      return
    }
    if (isWatch) {
      this.watchers.add(response)
      response.on('close', () => this.watchers.delete(response))
      response.flushHeaders()
      for (const object of this.objects.values())
        if (Number(object.metadata.resourceVersion) > Number(url.searchParams.get('resourceVersion')))
          response.write(`${JSON.stringify({ type: 'ADDED', object })}\n`)
      const metadata = {
        resourceVersion: String(this.#version),
        annotations: { 'k8s.io/initial-events-end': 'true' },
      }
      if (url.searchParams.has('sendInitialEvents'))
        response.write(`${JSON.stringify({ type: 'BOOKMARK', object: { metadata } })}\n`)
      return
    }
    const name = decodeURIComponent(url.pathname.split('/').at(-1) ?? '')
    if (url.searchParams.has('fieldSelector')) {
      const items = [...this.objects.values()].filter(
        object => `metadata.name=${object.metadata.name}` === url.searchParams.get('fieldSelector'),
      )
      response.end(JSON.stringify({ metadata: { resourceVersion: String(this.#version) }, items }))
    } else if (url.pathname.includes('replicasets'))
      response.end(
        JSON.stringify({
          metadata: {},
          items: [...this.objects.values()].filter(o => o.kind === 'ReplicaSet'),
        }),
      )
    else {
      const object = this.objects.get(name)
      response.writeHead(object === undefined ? 404 : 200).end(JSON.stringify(object ?? {}))
    }
  }
}
