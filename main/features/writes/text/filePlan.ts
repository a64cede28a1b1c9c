import type { HandlersOf, Plan, PlanStep } from '#shared/ipc/index.ts'

/** Lines and columns are 1-based. */
export interface FilePosition {
  readonly file: string
  readonly line: number
  readonly column: number
}

interface FileError extends FilePosition {
  readonly message: string
}

type PlanParams = Parameters<HandlersOf<'writes'>['writes.plan']>[0]
export type PlanFilesOptions = Pick<PlanParams, 'context' | 'namespace' | 'method' | 'fieldValidation'>

export interface FileStep extends PlanStep, FilePosition {
  /** The object's kind and name: `Deployment shop/web`. */
  readonly objectName: string
}

export interface FilesPlan {
  /** Covers the files without errors. Null if they contain no objects. */
  readonly plan: Plan | null
  /** One per object. Unlike `plan.steps`, these always include the live and resulting objects. */
  readonly steps: readonly FileStep[]
  readonly errors: readonly FileError[]
}

/** Uses the `file:line:column` format that editors and terminals turn into links. */
export const formatFileError = ({ file, line, column, message }: FileError): string =>
  `${file}:${line}:${column}: ${message}`
