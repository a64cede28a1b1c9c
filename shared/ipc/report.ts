import { driftInclusions } from '#shared/drift/types.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

export interface ReportState {
  /** The sections read so far, out of `total`. */
  readonly done: number
  readonly total: number
  /** Set when the report is finished. `incomplete` lists what could not be read. */
  readonly file?: { readonly name: string; readonly text: string; readonly incomplete: readonly string[] }
}

export const report = {
  /** Builds one report. The first context is the reference for drift. Closing the stream cancels it. */
  'report.build': stateStream<ReportState>()(
    z.strictObject({
      contexts: z.array(contextId).min(1).max(100),
      format: z.enum(['markdown', 'html']),
      include: z.array(z.enum(driftInclusions)).readonly().optional(),
    }),
    noParams,
  ),
  /** Saves a report or a CSV export as a new file. */
  'report.save': method<{ readonly path: string }>()(
    z.strictObject({
      folder: z.string().min(1).max(4096),
      name: z.string().regex(/^[\w-]{1,100}\.(md|html|csv)$/),
      text: z.string(),
    }),
  ),
}
