import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { sharedFolder } from '../support/sharedFolder.ts'

const tablePath = join(sharedFolder, 'reference/api-operations.tsv')

/** The rows of the table of operations in the Kubernetes API reference. Empty without the shared folder. */
export const referenceOperations: readonly (readonly string[])[] = existsSync(tablePath)
  ? readFileSync(tablePath, 'utf8')
      .trim()
      .split('\n')
      .slice(1)
      .map(line => line.split('\t'))
  : []
