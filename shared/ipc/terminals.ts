import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerRef, ContextId } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

export type TerminalPhase = 'connecting' | 'open' | 'ended' | 'lost' | 'failed'

/** A session with a container process. Owned by the main process, so it survives renderer reloads. */
export interface Terminal extends ContainerRef {
  readonly id: string
  readonly context: ContextId
  readonly kind: 'shell' | 'attach' | 'debug' | 'node'
  /** The node of a `node` terminal; empty for others. */
  readonly node: string
  /** For example `/bin/bash`. Empty when attached to the container's main process. */
  readonly command: readonly string[]
  readonly isTty: boolean
  /** `lost`: the connection closed without an exit code, so the process state is unknown. */
  readonly phase: TerminalPhase
  /** A status message while `connecting`, such as waiting for an image pull. */
  readonly progress?: string
  /** Absent while the process runs or if no exit code was reported. */
  readonly exitCode?: number
  readonly reason?: AppErrorBody
  readonly endedAt?: number
  readonly canReopen: boolean
  /** An object created for this terminal that still exists, e.g. `Pod debug/node-debugger-x`. */
  readonly debugPod?: string
}

/** A node debug pod that has outlived its terminal. */
export interface LeftoverPod {
  /** The ID to pass when removing the pod. */
  readonly id: string
  readonly context: ContextId
  readonly node: string
  readonly namespace: string
  readonly pod: string
  /** False if the create response was lost, so the pod may not exist. */
  readonly isConfirmed: boolean
}

export interface TerminalList {
  readonly terminals: readonly Terminal[]
  readonly leftoverPods: readonly LeftoverPod[]
}

/** A chunk of output. The main process buffers the last 1 MB per terminal. */
export interface TerminalOutput {
  /** The offset of `bytes[0]` in the total output. */
  readonly from: number
  readonly bytes: Uint8Array
  /** The number of bytes before `from` that were evicted before they could be sent. */
  readonly skipped: number
  readonly isEnded: boolean
}

const sizeFields = { columns: z.number().int().min(1).max(2000), rows: z.number().int().min(1).max(2000) }
const name = z.string().max(253)
const id = z.uuid()

const terminalTarget = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('shell'),
    namespace: name,
    pod: name,
    /** If empty, uses the pod's default-container annotation or its first container. */
    container: name,
    /** If empty, tries bash, ash and sh in that order. */
    command: z.array(z.string().max(100_000)).max(100),
  }),
  z.strictObject({ kind: z.literal('attach'), namespace: name, pod: name, container: name }),
])
export type TerminalTarget = z.infer<typeof terminalTarget>

/** Debug containers and node debug pods write to the cluster, so they require a confirmed plan. */
const debugTarget = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('container'),
    namespace: name,
    pod: name,
    /** The container whose process namespace to share; empty for none. */
    target: name,
    image: z.string().min(1).max(1000),
    profile: z.enum(['general', 'baseline', 'restricted', 'netadmin', 'sysadmin']),
    command: z.array(z.string().max(100_000)).max(100),
  }),
  z.strictObject({
    kind: z.literal('node'),
    node: name,
    namespace: name,
    image: z.string().min(1).max(1000),
    profile: z.enum(['general', 'baseline', 'restricted', 'netadmin', 'sysadmin']),
    command: z.array(z.string().max(100_000)).max(100),
  }),
])
export type DebugTarget = z.infer<typeof debugTarget>

/** The write needed for a debug terminal, validated by a server-side dry run. */
export interface DebugPlan {
  readonly id: string
  /** Describes the write and anything it leaves in the cluster. */
  readonly summary: string
  readonly method: 'POST' | 'PATCH'
  readonly path: string
  /** The object or patch. */
  readonly object: unknown
  /** The dry-run result; null if the dry run failed. */
  readonly result: unknown
  readonly warnings: readonly string[]
  /** Set if the API server would reject the request. */
  readonly problem?: AppErrorBody
}

export const terminals = {
  'terminals.list': stateStream<TerminalList>()(noParams, noParams),
  /** Returns immediately; `terminals.list` reports progress. Rejected in read-only contexts. */
  'terminals.open': method<{ readonly id: string }>()(
    z.strictObject({ context: contextId, target: terminalTarget, isTty: z.boolean(), ...sizeFields }),
  ),
  'terminals.planDebug': method<DebugPlan>()(z.strictObject({ context: contextId, target: debugTarget })),
  /** Executes a confirmed debug plan and opens a terminal. */
  'terminals.openDebug': method<{ readonly id: string }>()(z.strictObject({ plan: id, ...sizeFields })),
  /** Deletes the pod that a node terminal left behind. */
  'terminals.removeLeftoverPod': method<null>()(z.strictObject({ id })),
  'terminals.output': stateStream<TerminalOutput>()(
    z.strictObject({ id, from: z.number().int().min(0) }),
    noParams,
  ),
  /** Resolves once the bytes are written to the connection, giving large pastes backpressure. */
  'terminals.input': method<null>()(z.strictObject({ id, bytes: z.instanceof(Uint8Array) })),
  /** Closes standard input and leaves the output open (half-close of protocol v5). */
  'terminals.endInput': method<null>()(z.strictObject({ id })),
  'terminals.resize': method<null>()(z.strictObject({ id, ...sizeFields })),
  /** Reconnects an ended terminal under the same ID. */
  'terminals.reopen': method<null>()(z.strictObject({ id, ...sizeFields })),
  /** Disconnects and removes the terminal. */
  'terminals.close': method<null>()(z.strictObject({ id })),
}
