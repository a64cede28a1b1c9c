/** The sample cluster with one fault: behind a loopback proxy, or as a snapshot. */

import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { KubeObject } from '#shared/kube/index.ts'

export interface Fault {
  readonly type: 'forbid' | 'outage' | 'corrupt' | 'delay'
  /** A plural resource name, or an API group for an outage. A delay also accepts `/metrics` and `/apis/GROUP`. */
  readonly target: string
  readonly onDelay?: () => void
}

/**
 * The proxy runs in its own thread. On the event loop of a busy engine, it would answer so late that watches
 * time out, which is a fault that the test did not ask for.
 */
export async function startProxy(socketPath: string, fault?: Fault) {
  const worker = new Worker(new URL('./proxyWorker.ts', import.meta.url), {
    workerData: { socketPath, fault: fault && { type: fault.type, target: fault.target } },
  })
  const [port] = await once(worker, 'message')
  worker.on('message', () => fault?.onDelay?.())
  return { url: `http://127.0.0.1:${port}`, close: () => void worker.terminate() }
}

/** Writes one file for each resource. The corrupt one is cut off in the middle. */
export function writeSnapshot(
  folder: string,
  objects: ReadonlyMap<string, readonly KubeObject[]>,
  fault?: Fault,
): void {
  mkdirSync(folder)
  for (const [resource, items] of objects) {
    const text = JSON.stringify({ apiVersion: 'v1', items, kind: 'List' })
    writeFileSync(
      join(folder, `${resource}.json`),
      resource === fault?.target ? text.slice(0, text.length / 2) : text,
    )
  }
}
