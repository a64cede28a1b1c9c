import { setImmediate } from 'node:timers/promises'
import { prepareForRecreate } from '#main/features/writes/plan/prepareForRecreate.ts'
import { writeNewFile } from '#main/platform/diagnostics/newFile.ts'
import { printYaml } from '#shared/diff/index.ts'
import { type OperationContext, operationError } from '../targets.ts'
import { type CrdVersion, listAll, type Retirement } from './versions.ts'

const header = `# Restore the objects: kubectl apply --server-side --force-conflicts -f FILE
# To restore a status subresource, run the command again with --subresource=status.
`

/**
 * Saves all objects in the storage version, and returns that file's path. An old version that can contain
 * other data gets its own file.
 */
export async function saveBackup(
  ctx: OperationContext,
  { crd, storage, divergent }: Retirement,
  folder: string,
): Promise<string> {
  const save = async (source: CrdVersion): Promise<string> => {
    const documents: string[] = []
    for (const { object } of await listAll(ctx, source)) {
      const { status } = object
      documents.push(
        printYaml({ ...prepareForRecreate(object), ...(status === undefined ? {} : { status }) }),
      )
      await setImmediate()
    }
    if (documents.length === 0) throw operationError('NothingToDo', 'The CRD has no objects to back up.')
    const name = `${crd.ref.name}-${source.version}.yaml`
    return writeNewFile({
      folder,
      name,
      content: header + documents.join('---\n'),
      description: 'The backup',
    })
  }
  for (const source of divergent) if (source.isServed) await save(source)
  return save(storage)
}
