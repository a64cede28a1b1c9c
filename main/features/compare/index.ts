/**
 * Read-only comparisons: all objects of a kind across two contexts, and a folder of manifests against a
 * cluster (drift) using a server-side dry run.
 */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import type { Writes } from '#main/features/writes/types.ts'
import { writeNewFile } from '#main/platform/diagnostics/newFile.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { DriftRun } from './drift.ts'
import { exportDrift } from './exportDrift.ts'
import { KindRun } from './kind.ts'

export { expandHome } from './drift.ts'

export interface CompareDependencies {
  readonly contexts: OpenContexts
  readonly writes: Pick<Writes, 'planFiles'>
  readonly maskSecret: (object: KubeObject) => KubeObject
  /** Used to expand `~`. */
  readonly home: string
  /** Called with errors that are not an `AppError`. */
  readonly onBug: (error: unknown) => void
}

export function createCompare({
  contexts,
  writes,
  home,
  maskSecret,
  onBug,
}: CompareDependencies): HandlersOf<'compare'> {
  const drifts = new Map<string, DriftRun>()
  const getDrift = (id: string): DriftRun => {
    const run = drifts.get(id)
    if (run === undefined)
      throw new AppError({ kind: 'gone', message: 'This comparison is no longer available. Run it again.' })
    return run
  }
  const reportUnexpected = (error: unknown): void => {
    if (!isAppError(error)) onBug(error)
  }
  return {
    'compare.kind': (request, notify) => {
      const run = new KindRun(contexts, request, notify)
      run.start().catch(reportUnexpected)
      return { take: () => run.take(), update: () => undefined, close: () => run.close() }
    },
    'compare.maskSecret': async ({ secret }) => {
      // The API server merges `stringData` into `data`.
      const { data, stringData, ...masked } = maskSecret(secret as KubeObject)
      return (data ?? stringData) === undefined
        ? masked
        : { ...masked, data: { ...fieldsOf(data), ...fieldsOf(stringData) } }
    },
    'compare.drift': (request, notify) => {
      const run = new DriftRun({ writes, home }, request, notify)
      drifts.set(run.id, run)
      run.start().catch(reportUnexpected)
      return {
        take: () => run.take(),
        update: () => undefined,
        close: () => {
          drifts.delete(run.id)
          run.close()
        },
      }
    },
    'compare.driftRow': async ({ id, index }) => getDrift(id).objects(index),
    'compare.exportDrift': async ({ id, format }) => ({ text: exportDrift(getDrift(id), format).text }),
    'compare.saveDrift': async ({ id, format, folder }) => {
      const { name, text } = exportDrift(getDrift(id), format)
      return { path: await writeNewFile({ folder, name, content: text, description: 'The comparison' }) }
    },
  }
}
