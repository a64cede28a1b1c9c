import type { FixOperation } from '#shared/admission/findings/types.ts'
import type { Commit } from '#shared/gitops/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { method } from './define.ts'
import { contextId, objectRef, z } from './schemas.ts'

/** The write that a fix leads to. Each one goes through the ordinary review. */
export type FixAction =
  /** A JSON patch. Its `test` operations make it fail if the values that it replaces have changed. */
  | {
      readonly type: 'patch'
      readonly kind: string
      readonly ref: ObjectRef
      readonly operations: readonly FixOperation[]
      /** Set for a rollback, which the window plans as the `rollBack` operation. */
      readonly revision?: number | undefined
    }
  | { readonly type: 'delete'; readonly kind: string; readonly ref: ObjectRef }
  /** YAML for the editor. If `needsInput` is set, it lacks values that only the user knows. */
  | { readonly type: 'create'; readonly manifest: string; readonly needsInput: boolean }
  /** Opens the object in the editor, because only the user knows the right value. */
  | { readonly type: 'edit'; readonly kind: string; readonly ref: ObjectRef }

export interface Fix {
  /** The text of the button, such as `Fix selector` or `Roll back to 2.3.1`. */
  readonly label: string
  /** What the fix changes, such as `Set selector app of Service web to web`. */
  readonly title: string
  readonly action: FixAction
  /** Set if the fix belongs in the source of Flux or Argo CD. It then comes before `action`. */
  readonly commit: Commit | null
  /** The equivalent kubectl command. Empty if there is none. */
  readonly command: string
  /** `resolves` only if a complete forecast shows that the problem ends and nothing else breaks. */
  readonly outcome: 'resolves' | 'unknown'
  /** Why the outcome is unknown. Empty if it is known. */
  readonly note: string
  /** Weakens protection or removes a finalizer. Such fixes come last. */
  readonly weakens: boolean
}

/** A change that came before a problem. It is evidence, not proof. */
export interface PrecedingChange {
  readonly object: LinkedObject
  /** Milliseconds since the epoch. */
  readonly time: number
  /** The field manager. Empty if unknown. */
  readonly manager: string
  /** One sentence with the tool, the object and the fields, but without the time. */
  readonly text: string
}

export interface Advice {
  /** Best first. */
  readonly fixes: readonly Fix[]
  /** The latest change to an object in the chain. */
  readonly change: PrecedingChange | null
  /** Sentences that compare, such as the differences from the last revision that worked. */
  readonly differences: readonly string[]
}

const linkedObjectSchema = z.object({
  kind: z.string().max(300),
  namespace: z.string().max(300),
  name: z.string().max(1000),
  ref: objectRef.nullable(),
  group: z.string().max(300).exactOptional(),
})

/** Accepts a whole `ClusterProblem`, and drops its other fields. */
const adviceSubjectSchema = z.object({
  id: z.string(),
  code: z.string(),
  /** Read only for the errors of the API server that it quotes. */
  detail: z.string(),
  since: z.number(),
  finding: z.string(),
  container: z.object({ name: z.string() }).optional(),
  responsibleObject: linkedObjectSchema,
  chain: z.array(linkedObjectSchema).readonly(),
  affected: z.array(linkedObjectSchema).readonly(),
  affectedCount: z.number(),
  blocksRequests: z.boolean(),
  namespaces: z.array(z.string()).readonly().nullable(),
})
export type AdviceSubject = z.infer<typeof adviceSubjectSchema>

export const fixes = {
  /** The fixes and the preceding change of a problem or risk. Sends no write and no dry run. */
  'fixes.advise': method<Advice>()(z.strictObject({ context: contextId, problem: adviceSubjectSchema })),
  /** What to commit instead of sending a JSON patch. Null if the patch belongs in the cluster. */
  'fixes.commit': method<Commit | null>()(
    z.strictObject({
      context: contextId,
      ref: objectRef,
      operations: z.array(z.unknown()).max(10_000).readonly(),
    }),
  ),
  /** Saves the text of a commit as a new file. */
  'fixes.saveCommit': method<{ readonly path: string }>()(
    z.strictObject({
      folder: z.string().min(1).max(4096),
      name: z.enum(['patch.yaml', 'manifest.yaml']),
      text: z.string().max(8_000_000),
    }),
  ),
}
