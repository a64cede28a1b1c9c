import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import { createSampleStore, sampleWebhooks } from '#main/offline/sample/index.ts'
import { createSnapshotServer, type SnapshotServer } from '#main/offline/simulator/server/server.ts'
import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type SendOptions, sendRequest } from './client.ts'
import { getSocketPath } from './server.ts'

export const shopPath = '/api/v1/namespaces/shop'
export const appsPath = '/apis/apps/v1/namespaces'

export interface ParsedResponse {
  readonly status: number
  readonly warnings: string
  readonly body: KubeObject & {
    readonly message?: string
    readonly details?: { readonly causes?: readonly object[] }
  }
}

interface WritableCluster {
  socket: string
  store: SnapshotStore
  send(method: string, path: string, body?: unknown, type?: string): Promise<ParsedResponse>
}

/** Starts a writable sample cluster that is shared by all tests in a file. */
export function setUpWritableCluster(): WritableCluster {
  let server: SnapshotServer
  let folder = ''
  const errors: string[] = []
  const fixture = { send } as WritableCluster
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'gatehouse-writes-'))
    fixture.socket = getSocketPath(folder)
    fixture.store = createSampleStore(Date.now())
    server = createSnapshotServer(fixture.store, {
      dryRuns: { webhooks: sampleWebhooks },
      isWritable: true,
      log: text => errors.push(text),
    })
    await server.listen(fixture.socket)
  })
  afterAll(async () => {
    await server.close()
    await rm(folder, { recursive: true })
    expect(errors).toEqual([])
  })
  async function send(method: string, path: string, body?: unknown, type?: string): Promise<ParsedResponse> {
    const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body)
    const headers: SendOptions['headers'] = {
      'user-agent': 'tester/1.0',
      ...(type === undefined ? {} : { 'content-type': type }),
    }
    const response = await sendRequest(fixture.socket, path, {
      method,
      headers,
      ...(text === undefined ? {} : { body: text }),
    })
    const warnings = String(response.headers.warning ?? '')
    // Unknown paths return plain text.
    const parsed: unknown = response.text.startsWith('{')
      ? JSON.parse(response.text)
      : { message: response.text }
    return { status: response.status, warnings, body: parsed as ParsedResponse['body'] }
  }
  return fixture
}

export const configMap = (name: string, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data: { a: 'b' },
})
