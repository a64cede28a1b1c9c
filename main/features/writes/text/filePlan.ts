import type { HandlersOf, Plan, PlanStep } from '#shared/ipc/index.ts'

/** Lines and columns from 1. */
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
  /** Of the files without a fault; null where they hold no object. */
  readonly plan: Plan | null
  /** One for each object, with both its sides however many there are. */
  readonly steps: readonly FileStep[]
  readonly faults: readonly FileFault[]
}

/** As compilers say it, so that editors and terminals lead there. */
export const faultText = ({ file, line, column, message }: FileFault): string =>
  `${file}:${line}:${column}: ${message}`
