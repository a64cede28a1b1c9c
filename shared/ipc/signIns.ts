import type { ContextId } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { noParams, z } from './schemas.ts'

export interface OutputPart {
  readonly text: string
  /** Set when the text is an HTTP or HTTPS link. */
  readonly url?: string
}

/** An exec plugin that has not exited yet. */
export interface RunningSignIn {
  readonly id: number
  readonly context: ContextId
  readonly command: string
  /** Whether the plugin can read input. */
  readonly isInteractive: boolean
  /** Standard error so far, with credentials masked. */
  readonly output: readonly OutputPart[]
}

export const signIns = {
  'signIns.running': stateStream<readonly RunningSignIn[]>()(noParams, noParams),
  /** Writes a line to the plugin's standard input. */
  'signIns.input': method<null>()(z.strictObject({ id: z.number().int(), line: z.string().max(65_536) })),
  'signIns.cancel': method<null>()(z.strictObject({ id: z.number().int() })),
}
