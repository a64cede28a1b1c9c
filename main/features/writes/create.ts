import { basename, join } from 'node:path'
import { streamChanges } from '#main/cluster/live/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { observeState } from '#shared/async/index.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { encodeText } from '#shared/manifest/encoding.ts'
import { fileNameOf } from './drafts/draft.ts'
import { Drafts } from './drafts/drafts.ts'
import { resolvePendingOutcomes, toPendingRequests, updateDraftAfterRun } from './drafts/outcomes.ts'
import { commitRebase, rebase } from './drafts/rebase.ts'
import { planUndo } from './history/undo.ts'
import { WriteHistory } from './history/writeHistory.ts'
import { getPlannedChanges } from './plan/plannedChanges.ts'
import { Plans } from './plan/plans.ts'
import { planRetry } from './runs/retry.ts'
import { RunRegistry } from './runs/runRegistry.ts'
import { formatFilesTitle, joinFilesForEditing, planFiles } from './text/files.ts'
import { type PlanServices, planManifest, planPatch } from './text/plan.ts'
import { assertNoSourceFiles } from './text/sourceFiles.ts'
import type { Writes, WritesDependencies } from './types.ts'
import { ManifestWorker } from './work/manifestWorker.ts'

/** Creates the write service and restores saved drafts. Makes no network requests. */
export function createWrites(deps: WritesDependencies): Writes {
  const worker = new ManifestWorker()
  const plans = new Plans(deps, worker)
  const history = new WriteHistory(deps.folder, deps.warnAboutStorage)
  const draftsFolder = join(deps.folder, 'drafts')
  const drafts = new Drafts(deps, draftsFolder)
  const runs = new RunRegistry({
    ...deps,
    history,
    onEnd: run => void updateDraftAfterRun(drafts, run, deps.onInternalError),
  })
  const services: Services = { deps, plans, drafts, runs, worker }
  return {
    plan: (context, request, signal) => plans.create(context, request, signal),
    planFiles: (files, params, signal) =>
      planFiles(files, worker, async text => {
        // `leave` lists the conflicting fields to leave to their current field managers.
        const { id } = await planManifest(services, { ...params, text, draft: null, leave: [] }, signal)
        return plans.find(id)
      }),
    extend: (context, plan, followUps, signal) => plans.extend(context, plan, followUps, signal),
    combine: (context, parts, signal) => plans.combine(context, parts, signal),
    getChanges: (plan, steps) => getPlannedChanges(plans.find(plan), steps),
    handlers: {
      ...createDraftHandlers(services),
      ...createRunHandlers(services),
      'writes.plan': (params, signal) => planManifest({ deps, plans, drafts, worker }, params, signal),
      'writes.planPatch': (params, signal) => planPatch({ deps, plans }, params, signal),
      'writes.history': params => history.search(params),
      'writes.historyVersion': (_params, notify) => observeState(history.version, notify),
      'writes.undo': async ({ entries }, signal) => {
        const historyEntries = await Promise.all(entries.map(entry => history.find(entry)))
        const api = deps.contexts.get(historyEntries[0]?.context ?? '')
        return plans.create(api.context, await planUndo(api, historyEntries, deps, signal), signal)
      },
    },
    paths: { drafts: draftsFolder, history: history.file },
    clear: async target => {
      if (target === 'drafts') await drafts.clear()
      else history.clear()
    },
    close: async () => {
      plans.clear()
      await runs.close()
      await drafts.close()
      worker.close()
    },
  }
}

interface Services extends PlanServices {
  readonly runs: RunRegistry
}

function createDraftHandlers({ deps, drafts, worker }: Services) {
  return {
    'writes.drafts': (_params, notify) => {
      void resolvePendingOutcomes(drafts, deps)
      return observeState(drafts.summaries, notify)
    },
    'writes.openDraft': (params, signal) => drafts.open(params, signal),
    'writes.openFiles': async ({ context, paths }, signal) => {
      const files = await deps.readManifests(paths, signal)
      await assertNoSourceFiles(files, worker)
      const text = await joinFilesForEditing(files, worker)
      const [singleFile] = files.length === 1 ? files : []
      const source = singleFile?.encoding && {
        name: basename(singleFile.file),
        encoding: singleFile.encoding,
      }
      return drafts.open({ context, ref: null, text, title: formatFilesTitle(paths), source }, signal)
    },
    'writes.saveFile': async ({ id, text, folder }) => {
      const { metadata } = drafts.find(id)
      const content = metadata.source === undefined ? text : encodeText(text, metadata.source.encoding)
      return {
        path: await writeNewFile({ folder, name: fileNameOf(metadata), content, description: 'The draft' }),
      }
    },
    'writes.draft': ({ id }, notify) => {
      const stream = streamChanges(notify, onChange =>
        drafts.observe(id, () => {
          // The draft's context may have opened since the last check.
          void resolvePendingOutcomes(drafts, deps)
          onChange()
        }),
      )
      void resolvePendingOutcomes(drafts, deps)
      queueMicrotask(notify)
      return stream
    },
    'writes.saveDraft': ({ id, text }) => drafts.save(id, text),
    'writes.saveChoices': async ({ id, choices }) => {
      await drafts.updateMetadata(id, { ...drafts.find(id).metadata, choices })
      return null
    },
    'writes.discardDraft': async ({ id }) => {
      await drafts.discard(id)
      return null
    },
    'writes.rebase': (params, signal) => rebase(drafts, deps, worker, params, signal),
    'writes.rebased': params => commitRebase(drafts, params),
  } satisfies Partial<HandlersOf<'writes'>>
}

function createRunHandlers({ deps: { settings }, plans, drafts, runs }: Services) {
  return {
    'writes.send': async ({ plan: id, typed: confirmationText, steps: selectedSteps }) => {
      const { plan, draftId, steps, previousRun } = plans.find(id)
      settings.refresh()
      if (plan.isReadOnly || settings.readOnlyReason !== null)
        throw new AppError({
          kind: 'invalid',
          reason: 'ProtectedContext',
          context: plan.context,
          message:
            settings.readOnlyReason ??
            'This context is read-only. Allow writes in Settings to apply changes.',
        })
      if (plan.confirmation !== null && plan.confirmation.text !== confirmationText)
        throw appError('invalid', `To confirm, type “${plan.confirmation.text}” exactly.`, 'NotConfirmed')
      const confirmedPlan = {
        ...(draftId === null ? {} : { draftText: drafts.find(draftId).text }),
        ...plans.take(id),
      }
      if (previousRun !== undefined) runs.find(previousRun.id).markRetried(previousRun)
      // Persist first, so that after a crash the draft shows that it may have been applied.
      if (draftId !== null) await drafts.markSent(draftId, toPendingRequests(steps))
      return { run: runs.start(confirmedPlan, selectedSteps ?? null).id }
    },
    'writes.runs': (_params, notify) => observeState(runs.summaries, notify),
    'writes.run': ({ id }, notify) => observeState(runs.find(id).state, notify),
    'writes.cancelRun': async ({ id }) => {
      await runs.find(id).cancel()
      return null
    },
    'writes.resumeRun': async ({ id }) => {
      runs.find(id).resume()
      return null
    },
    'writes.planRetry': async ({ run }, signal) => planRetry(runs.find(run), plans, drafts, signal),
    'writes.removeRun': async ({ id }) => {
      runs.remove(id)
      return null
    },
    'writes.response': async ({ run, step }) => runs.find(run).takeResponse(step),
  } satisfies Partial<HandlersOf<'writes'>>
}
