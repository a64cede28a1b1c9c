/**
 * Read-only comparisons: all objects of a kind across two contexts, and a folder of manifests against a
 * cluster (drift) using a server-side dry run.
 */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { type DriftDependencies, DriftRun } from './drift.ts'
import { exportDrift } from './exportDrift.ts'
import { KindComparisonRun } from './kind.ts'

export { expandHome } from './drift.ts'

export interface CompareDependencies extends DriftDependencies {
  readonly contexts: OpenContexts
  /** Called with errors that are not an `AppError`. */
  readonly onInternalError: (error: unknown) => void
}

export function createCompareHandlers(deps: CompareDependencies): HandlersOf<'compare'> {
  const { contexts, onInternalError } = deps
  const driftRuns = new Map<string, DriftRun>()
  const getDriftRun = (id: string): DriftRun => {
    const run = driftRuns.get(id)
    if (run === undefined) throw appError('gone', 'This comparison is no longer available. Run it again.')
    return run
  }
  return {
    'compare.kind': (request, notify) => {
      const run = new KindComparisonRun(contexts, request, notify)
      run.start().catch(onInternalError)
      return { nextValue: () => run.nextValue(), update: () => undefined, close: () => run.close() }
    },
    'compare.maskSecret': async ({ secret }) => {
      // The API server merges `stringData` into `data`.
      const { data, stringData, ...masked } = maskSecrets(secret as KubeObject, secret.kind === undefined)
      return (data ?? stringData) === undefined
        ? masked
        : { ...masked, data: { ...fieldsOf(data), ...fieldsOf(stringData) } }
    },
    'compare.drift': (request, notify) => {
      const run = new DriftRun(deps, request, notify)
      driftRuns.set(run.state.id, run)
      run.start().catch(onInternalError)
      return {
        nextValue: () => run.nextValue(),
        update: () => undefined,
        close: () => {
          driftRuns.delete(run.state.id)
          run.close()
        },
      }
    },
    'compare.driftRow': async ({ id, index }) => getDriftRun(id).getObjects(index),
    'compare.exportDrift': async ({ id, format }) => ({ text: exportDrift(getDriftRun(id), format).text }),
    'compare.saveDrift': async ({ id, format, folder }) => {
      const { name, text } = exportDrift(getDriftRun(id), format)
      return { path: await writeNewFile({ folder, name, content: text, description: 'The comparison' }) }
    },
  }
}
