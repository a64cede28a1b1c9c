import { join } from 'node:path'

/** The repository root. */
export const root = join(import.meta.dirname, '..')
