/** Test driver for the terminals of a running backend. */
import type { Terminal, TerminalTarget } from '#shared/ipc/index.ts'
import type { Client } from '../client/index.ts'

export interface TerminalUnderTest {
  readonly id: string
  /** Returns the output received so far. */
  text(): string
  /** Returns the number of bytes that were discarded before they could be read. */
  skippedBytes(): number
  /** Sends further output to `listener` instead of collecting it for `text`. */
  onOutput(listener: (bytes: Uint8Array) => void): void
  waitForText(text: string): Promise<void>
  /** Waits for the remaining output of a process that has exited. */
  drain(): Promise<void>
  waitFor(predicate: (terminal: Terminal) => boolean, timeoutMs?: number): Promise<Terminal>
  /** Waits until the terminal has exited, disconnected or failed. */
  waitForExit(timeoutMs?: number): Promise<Terminal>
  type(text: string): Promise<unknown>
  input(bytes: Uint8Array<ArrayBuffer>): Promise<unknown>
  endInput(): Promise<unknown>
  resize(columns: number, rows: number): Promise<unknown>
  reopen(): Promise<unknown>
  close(): Promise<void>
}

interface OpenOptions {
  readonly columns?: number
  readonly rows?: number
  readonly isTty?: boolean
  /** Whether to subscribe to the output. Defaults to true. */
  readonly readOutput?: boolean
}

export interface TerminalsUnderTest {
  open(target: TerminalTarget, options?: OpenOptions): Promise<TerminalUnderTest>
  /** Adds a reader that starts at byte offset `from`. */
  openReader(id: string, from?: number): TerminalUnderTest
  list(): Promise<readonly Terminal[]>
}

/** Test Pods: one with two containers, one that echoes stdin, and three that are not running. */
export const terminalPods = `
apiVersion: v1
kind: Namespace
metadata: {name: terminals}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: terminals}
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  namespace: terminals
  annotations: {kubectl.kubernetes.io/default-container: second}
spec:
  containers:
    - {name: first, image: x, command: [sleep, "100000"]}
    - {name: second, image: x, command: [sleep, "100000"], env: [{name: CONTAINER, value: second}]}
---
apiVersion: v1
kind: Pod
metadata: {name: echo, namespace: terminals}
spec: {containers: [{name: main, image: x, stdin: true, command: [cat]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: pending, namespace: terminals}
spec: {nodeSelector: {pool: missing}, containers: [{name: main, image: x, command: [sleep, "100000"]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: done, namespace: terminals}
spec: {restartPolicy: Never, containers: [{name: main, image: x, command: [sh, -c, exit 4]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: no-image, namespace: terminals}
spec: {containers: [{name: main, image: registry.invalid/x, command: [sleep, "100000"]}]}
`

const defaultTimeoutMs = 30_000

export function createTerminalDriver(client: Client, context: string): TerminalsUnderTest {
  return {
    open: async (target, { columns = 80, rows = 24, isTty = true, readOutput = true } = {}) => {
      const { id } = await client.call('terminals.open', { context, target, isTty, columns, rows })
      return createReader(client, id, readOutput ? 0 : null)
    },
    openReader: (id, from = 0) => createReader(client, id, from),
    list: async () => {
      const list = client.open('terminals.list', {})
      const { terminals } = await list.until(() => true)
      list.close()
      return terminals
    },
  }
}

function createReader(client: Client, id: string, from: number | null): TerminalUnderTest {
  const chunks: Uint8Array[] = []
  let skippedBytes = 0
  let listener: ((bytes: Uint8Array) => void) | null = null
  const output =
    from === null
      ? null
      : client.open('terminals.output', { id, from }, value => {
          skippedBytes += value.skipped
          if (listener === null) chunks.push(value.bytes)
          else listener(value.bytes)
        })
  const list = client.open('terminals.list', {})
  const text = (): string => Buffer.concat(chunks).toString('utf8')
  const waitFor = async (
    predicate: (terminal: Terminal) => boolean,
    timeoutMs = defaultTimeoutMs,
  ): Promise<Terminal> => {
    let match: Terminal | undefined
    await list.until(({ terminals }) => {
      match = terminals.find(terminal => terminal.id === id)
      return match !== undefined && predicate(match)
    }, timeoutMs)
    return match as Terminal
  }
  const input = (bytes: Uint8Array<ArrayBuffer>) => client.call('terminals.input', { id, bytes })
  return {
    id,
    text,
    skippedBytes: () => skippedBytes,
    onOutput: callback => {
      listener = callback
    },
    waitForText: async expected =>
      void (await output?.until(() => text().includes(expected), defaultTimeoutMs)),
    drain: async () => void (await output?.until(({ isEnded }) => isEnded, defaultTimeoutMs)),
    waitFor,
    waitForExit: timeoutMs => waitFor(({ phase }) => phase !== 'connecting' && phase !== 'open', timeoutMs),
    type: data => input(new TextEncoder().encode(data)),
    input,
    endInput: () => client.call('terminals.endInput', { id }),
    resize: (columns, rows) => client.call('terminals.resize', { id, columns, rows }),
    reopen: () => client.call('terminals.reopen', { id, columns: 80, rows: 24 }),
    close: async () => {
      await client.call('terminals.close', { id })
      output?.close()
      list.close()
    },
  }
}

/** Creates a seeded generator of numbers in [0, 1) (mulberry32). */
export function createRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

export function randomBytes(seed: number, length: number): Uint8Array<ArrayBuffer> {
  const random = createRandom(seed)
  return Uint8Array.from({ length }, () => random() * 256)
}
