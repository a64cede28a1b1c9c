import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, expect } from 'vitest'
import { createSnapshotServer, type SnapshotServer } from '#main/offline/simulator/server/server.ts'
import { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

export const pods = { group: '', resource: 'pods' }

export const pod = (
  name: string,
  namespace = 'a',
  overrides: Readonly<Record<string, unknown>> = {},
  labels = {},
): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name,
    namespace,
    labels,
    uid: `${namespace}-${name}`,
    creationTimestamp: '2026-01-01T00:00:00Z',
  },
  spec: { containers: [{ name: 'main' }] },
  status: { phase: 'Running' },
  ...overrides,
})

export interface List {
  readonly kind: string
  readonly items: readonly KubeObject[]
  readonly metadata: {
    readonly resourceVersion: string
    readonly continue?: string
    readonly remainingItemCount?: number
  }
}
export const namesOf = ({ items }: List) => items.map(({ metadata }) => metadata.name)

interface ServerFixture {
  socket: string
  store: SnapshotStore
  server: SnapshotServer
}

/** Returns a Unix socket path in the folder, or on Windows a pipe named after the folder. */
export function getSocketPath(folder: string): string {
  return process.platform === 'win32' ? `\\\\.\\pipe\\${basename(folder)}` : join(folder, 's')
}

/**
 * Starts a server for each test, with three Pods at versions 101 to 103 and a history of 20 changes. Fails
 * the test if it leaks a watch or listener, or if the server logs an error.
 */
export function setUpTestServer(): ServerFixture {
  const fixture = {} as ServerFixture
  const errors: string[] = []
  let folder = ''
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'gatehouse-server-'))
    fixture.socket = getSocketPath(folder)
    fixture.store = new SnapshotStore({ firstVersion: 100, historyLimit: 20 })
    for (const [name, namespace] of [
      ['one', 'a'],
      ['two', 'a'],
      ['three', 'b'],
    ] as const)
      fixture.store.load(pods, pod(name, namespace))
    fixture.server = createSnapshotServer(fixture.store, {
      bookmarkIntervalMs: 40,
      log: message => errors.push(message),
    })
    await fixture.server.listen(fixture.socket)
  })
  afterEach(async () => {
    await fixture.server.close()
    await rm(folder, { recursive: true })
    expect(fixture.server.stats()).toEqual({ watches: 0 })
    expect(fixture.store.collection(pods).listenerCount).toBe(0)
    expect(errors).toEqual([])
  })
  return fixture
}
