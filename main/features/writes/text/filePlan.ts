import type { HandlersOf, Plan, PlanStep } from '#shared/ipc/index.ts'

/** Lines and columns are 1-based. */
export interface FilePlace {
  readonly file: string
  readonly line: number
  readonly column: number
}

interface FileFault extends FilePlace {
  readonly message: string
}

type Asked = Parameters<HandlersOf<'writes'>['writes.plan']>[0]
export type FilesAsked = Pick<Asked, 'context' | 'namespace' | 'method' | 'fieldValidation'>

export interface FileStep extends PlanStep, FilePlace {
  /** The object's kind and name: `Deployment shop/web`. */
  readonly subject: string
}

export interface FilesPlan {
  /** Covers the files without errors. Null if they contain no objects. */
  readonly plan: Plan | null
  /** One per object. Unlike `plan.steps`, these always include the live and resulting objects. */
  readonly steps: readonly FileStep[]
  readonly faults: readonly FileFault[]
}

/** Uses the `file:line:column` format that editors and terminals turn into links. */
export const faultText = ({ file, line, column, message }: FileFault): string =>
  `${file}:${line}:${column}: ${message}`
