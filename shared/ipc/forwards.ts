import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, objectRef, z } from './schemas.ts'

export interface ForwardedPort {
  /** The resolved pod port; 0 until a pod is available to resolve it. */
  readonly remote: number
  /** The requested port number or name. */
  readonly requested: string
  readonly local: number
  /** Guessed from the port's name, number and `appProtocol`; empty if unknown. */
  readonly scheme: 'http' | 'https' | ''
}

export interface Forward {
  readonly id: string
  readonly context: ContextId
  /** Pod, Service or workload. */
  readonly ref: ObjectRef
  readonly kind: string
  readonly address: string
  readonly ports: readonly ForwardedPort[]
  /** While `waiting`, connections queue until a pod is ready. A `stopped` forward can be restarted. */
  readonly phase: 'starting' | 'open' | 'waiting' | 'stopped' | 'failed'
  readonly reason?: AppErrorBody
  /** The target pod for new connections, or empty. */
  readonly pod: string
  /** How many times the target pod has changed. */
  readonly podChanges: number
  readonly connections: { readonly open: number; readonly total: number; readonly failed: number }
  readonly bytes: { readonly sent: number; readonly received: number }
  readonly lastFailure?: { readonly at: number; readonly error: AppErrorBody }
  readonly startedAt: number
}

export interface ForwardList {
  readonly forwards: readonly Forward[]
}

/** The ports and pods available for forwarding. */
export interface ForwardChoices {
  /** `local` is a free local port, preferring the remote port number. */
  readonly ports: readonly (ForwardedPort & Readonly<Record<'name' | 'protocol' | 'container', string>>)[]
  /** Candidate pods in order of preference. */
  readonly pods: readonly { readonly name: string; readonly isReady: boolean }[]
}

const idSchema = z.uuid()
const portSchema = z.number().int().min(1).max(65_535)

export const forwards = {
  'forwards.list': stateStream<ForwardList>()(noParams, noParams),
  'forwards.choices': method<ForwardChoices>()(z.strictObject({ context: contextId, ref: objectRef })),
  /**
   * Starts a local listener. Rejected in read-only contexts.
   * @throws AppError `conflict` if a local port is in use, naming what uses it if known
   */
  'forwards.start': method<Forward>()(
    z.strictObject({
      context: contextId,
      ref: objectRef,
      ports: z
        .array(
          z.strictObject({
            /** The requested port number or name. test/compat/record.ts depends on this key. */
            asked: z.string().min(1).max(63),
            /** 0 picks any free port. */
            local: z.union([z.literal(0), portSchema]),
          }),
        )
        .min(1)
        .max(20),
      /** Loopback, unless the user opts in after a warning. */
      address: z.enum(['127.0.0.1', '::1', '0.0.0.0']),
    }),
  ),
  'forwards.stop': method<null>()(z.strictObject({ id: idSchema })),
  /** Restarts a stopped forward on the same ports. */
  'forwards.restart': method<null>()(z.strictObject({ id: idSchema })),
  /** Stops a forward and removes it from the list. */
  'forwards.remove': method<null>()(z.strictObject({ id: idSchema })),
}
