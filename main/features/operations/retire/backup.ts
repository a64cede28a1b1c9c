import { setImmediate } from 'node:timers/promises'
import { prepareForRecreate } from '#main/features/writes/plan/prepareForRecreate.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { type CommandTarget, formatClusterCommand } from '#shared/commands/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { type OperationContext, operationError } from '../targets.ts'
import { type CrdVersion, listAll, type Retirement } from './versions.ts'

function formatHeader(target: CommandTarget | null): string {
  const command = formatClusterCommand(
    'kubectl',
    ['apply', '--server-side', '--force-conflicts', '-f', 'FILE'],
    target,
  )
  if (command === null) return '# Restore the objects with server-side apply, and force conflicts.\n'
  return `# Restore the objects: ${command}
# To restore a status subresource, run the command again with --subresource=status.
`
}

const oldVersionHeader =
  '# Before you restore this file, make its version the served storage version of the CRD again.\n'

/**
 * Saves all objects in the storage version, and returns the paths of the files. An old version that can
 * contain other data gets its own file.
 */
export async function saveBackup(
  ctx: OperationContext,
  { crd, storage, divergent }: Retirement,
  folder: string,
  target: CommandTarget | null,
): Promise<readonly string[]> {
  const header = formatHeader(target)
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
      content: (source === storage ? '' : oldVersionHeader) + header + documents.join('---\n'),
      description: 'The backup',
    })
  }
  const paths: string[] = []
  for (const source of [storage, ...divergent]) if (source.isServed) paths.push(await save(source))
  return paths
}
