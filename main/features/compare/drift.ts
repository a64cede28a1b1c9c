import { randomUUID } from 'node:crypto'
import { realpath } from 'node:fs/promises'
import { basename, join, relative } from 'node:path'
import type { FilesPlan } from '#main/features/writes/text/filePlan.ts'
import { type ManifestFile, readManifests } from '#main/features/writes/text/folders.ts'
import type { Writes } from '#main/features/writes/types.ts'
import {
  compareObjects,
  getIgnoreOptions,
  type IgnoreOptions,
  kindKey,
  listChanges,
} from '#shared/diff/index.ts'
import type { DriftReport, DriftRow, HandlersOf, PlanStep } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { formatPath, type KubeObject } from '#shared/kube/index.ts'
import type { BuiltManifests } from '#shared/printing/results.ts'
import { ComparisonRun } from './run.ts'

type DriftRequest = Parameters<HandlersOf<'compare'>['compare.drift']>[0]

export interface DriftDependencies {
  readonly writes: Pick<Writes, 'planFiles'>
  /** Used to expand `~`. */
  readonly home: string
  /** Returns null for plain manifests. */
  readonly buildManifests: (
    path: string,
    options: Readonly<Record<'cluster' | 'namespace', string | undefined>>,
    signal: AbortSignal,
  ) => Promise<BuiltManifests | null>
  readonly defaultNamespaceOf: (context: ContextId) => string
}

const maxFields = 20

/** Computes what applying a folder of manifests would change, using one plan for all of them. */
export class DriftRun extends ComparisonRun<DriftReport> {
  readonly #deps: DriftDependencies
  readonly #request: DriftRequest
  #steps: FilesPlan['steps'] = []

  constructor(deps: DriftDependencies, request: DriftRequest, notify: () => void) {
    const counts = { same: 0, different: 0, missing: 0, refused: 0, unread: 0 }
    super({ id: randomUUID(), phase: 'loading', fileCount: 0, counts, rows: [] }, notify)
    this.#deps = deps
    this.#request = request
  }

  protected async run(): Promise<void> {
    const { path, context, namespace, cluster } = this.#request
    const { signal } = this
    const root = expandHome(path, this.#deps.home)
    const { buildManifests, defaultNamespaceOf } = this.#deps
    const built = await buildManifests(
      root,
      { cluster, namespace: namespace || defaultNamespaceOf(context) || undefined },
      signal,
    )
    const base = built === null ? root : await realpath(root)
    const toRelative = <T extends { readonly file: string }>(item: T): T => ({
      ...item,
      file: relative(base, item.file) || basename(base),
    })
    const files: readonly ManifestFile[] =
      built?.manifests.map(({ text, position }) => ({
        file: position.file,
        text,
        locate: () => toRelative(position),
      })) ?? (await readManifests([root], { signal }))
    const notChecked = built?.notChecked.map(item => ({ ...item, position: toRelative(item.position) })) ?? []
    this.publish({ phase: 'comparing', fileCount: files.length })
    // Force conflicts, because field ownership is irrelevant to whether a value differs.
    const method = { type: 'apply', manager: 'gatehouse', force: true } as const
    const plan = await this.#deps.writes.planFiles(
      files.map(toRelative),
      { context, namespace, method, fieldValidation: 'Warn' },
      signal,
    )
    this.#steps = plan.steps
    this.publish({ phase: 'done', ...this.#buildRows(plan, notChecked) })
  }

  ignoreOptionsFor({ ref }: Pick<DriftRow, 'ref'>): IgnoreOptions {
    return getIgnoreOptions(this.#request.rules, ref === null ? '' : kindKey(ref.resource))
  }

  getObjects(index: number): { readonly live: KubeObject | null; readonly result: KubeObject | null } {
    const step = this.#steps[index]
    return { live: step?.live ?? null, result: step?.result ?? null }
  }

  #buildRows(
    { steps, errors }: FilesPlan,
    notChecked: BuiltManifests['notChecked'],
  ): Pick<DriftReport, 'rows' | 'counts'> {
    const rows = [
      ...steps.map(step => {
        const { kind, ref, objectName, file, line, column } = step
        return { kind, ref, title: objectName, file, line, column, ...this.#classify(step) }
      }),
      ...errors.map(error => ({
        ...error,
        kind: '',
        ref: null,
        title: error.file,
        state: 'unread' as const, // The document could not be parsed.
      })),
      ...notChecked.map(({ object, reason, position }) => ({
        ...position,
        column: 1,
        kind: object.kind,
        ref: null,
        title: object.name,
        state: 'unread' as const,
        message: reason,
      })),
    ].map((row, index): DriftRow => ({ index, changes: 0, fields: [], message: '', ...row }))
    const counts = { ...this.state.counts }
    for (const { state } of rows) counts[state]++
    return { rows, counts }
  }

  /** `refused` means that the dry run failed. Masked Secret values are compared by fingerprint. */
  #classify(step: PlanStep): Pick<DriftRow, 'state'> & Partial<DriftRow> {
    const { live, result, problem, warnings } = step
    if (problem !== undefined) return { state: 'refused', message: problem.message }
    if (live === null) return { state: 'missing' }
    if (result === null) return { state: 'refused', message: warnings.join(' ') }
    const changes = listChanges(compareObjects(live, result, this.ignoreOptionsFor(step)))
    const fields = changes.slice(0, maxFields).map(({ path }) => formatPath(path))
    return { state: changes.length === 0 ? 'same' : 'different', changes: changes.length, fields }
  }
}

export function expandHome(path: string, home: string): string {
  return path === '~' || path.startsWith('~/') ? join(home, path.slice(1)) : path
}
