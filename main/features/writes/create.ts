import { basename, join } from 'node:path'
import { writeNewFile } from '#main/platform/diagnostics/newFile.ts'
import { observeState } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { encodeText } from '#shared/manifest/encoding.ts'
import { fileNameOf } from './drafts/draft.ts'
import { Drafts } from './drafts/drafts.ts'
import { rebase, takeRebase } from './drafts/rebase.ts'
import { endDraft, pendingOf, tellOutcomes } from './drafts/sent.ts'
import { inverseOf } from './history/inverse.ts'
import { Journal } from './history/journal.ts'
import { plannedChanges } from './plan/objectChanges.ts'
import { Plans } from './plan/plans.ts'
import { planRetry } from './runs/retry.ts'
import { Runs } from './runs/runs.ts'
import { joinedText, planFiles, titleOfFiles } from './text/files.ts'
import { planPatch, planText } from './text/plan.ts'
import type { Writes, WritesSources } from './types.ts'
import { Work } from './work/work.ts'

/** Creates the write service and restores saved drafts. Makes no network requests. */
export function createWrites(sources: WritesSources): Writes {
  const work = new Work()
  const plans = new Plans(sources, work)
  const journal = new Journal(sources.folder, sources.onBug)
  const draftsFolder = join(sources.folder, 'drafts')
  const drafts = new Drafts(sources, draftsFolder)
  const runs = new Runs({ ...sources, journal, ended: run => void endDraft(drafts, run, sources.onBug) })
  const parts: Parts = { sources, plans, journal, drafts, runs, work }
  return {
    plan: (context, request, signal) => plans.make(context, request, signal),
    planFiles: (files, asked, signal) =>
      planFiles(files, work, async text => {
        const { id } = await planText(parts, { ...asked, text, draft: null, leave: [] }, signal)
        return plans.find(id)
      }),
    changesOf: (plan, steps) => plannedChanges(plans.find(plan), steps),
    handlers: {
      ...draftHandlers(parts),
      ...runHandlers(parts),
      'writes.plan': (asked, signal) => planText({ sources, plans, drafts, work }, asked, signal),
      'writes.planPatch': (asked, signal) => planPatch({ sources, plans }, asked, signal),
      'writes.journal': asked => journal.search(asked),
      'writes.journalVersion': (_params, notify) => observeState(journal.version, notify),
      'writes.undo': async ({ entries }, signal) => {
        const found = await Promise.all(entries.map(entry => journal.find(entry)))
        const api = sources.contexts.get(found[0]?.context ?? '')
        return plans.make(api.context, await inverseOf(api, found, sources, signal), signal)
      },
    },
    places: { drafts: draftsFolder, journal: journal.file },
    clear: async what => {
      if (what === 'drafts') await drafts.clear()
      else journal.clear()
    },
    close: async () => {
      plans.clear()
      await runs.close()
      await drafts.close()
      work.close()
    },
  }
}

interface Parts {
  readonly sources: WritesSources
  readonly plans: Plans
  readonly journal: Journal
  readonly drafts: Drafts
  readonly runs: Runs
  readonly work: Work
}

type DraftNames =
  | 'writes.drafts'
  | 'writes.openDraft'
  | 'writes.openFiles'
  | 'writes.draft'
  | 'writes.saveDraft'
  | 'writes.saveChoices'
  | 'writes.saveFile'
  | 'writes.discardDraft'
  | 'writes.rebase'
  | 'writes.rebased'

function draftHandlers({ sources, drafts, work }: Parts): Pick<HandlersOf<'writes'>, DraftNames> {
  return {
    'writes.drafts': (_params, notify) => {
      void tellOutcomes(drafts, sources)
      return observeState(drafts.summaries, notify)
    },
    'writes.openDraft': (asked, signal) => drafts.open(asked, signal),
    'writes.openFiles': async ({ context, paths }, signal) => {
      const files = await sources.readManifests(paths, signal)
      const text = await joinedText(files, work)
      const [only] = files.length === 1 ? files : []
      const source = only?.encoding && { name: basename(only.file), encoding: only.encoding }
      return drafts.open({ context, ref: null, text, title: titleOfFiles(paths), source }, signal)
    },
    'writes.saveFile': async ({ id, text, folder }) => {
      const { head } = drafts.find(id)
      const content = head.source === undefined ? text : encodeText(text, head.source.encoding)
      return { path: await writeNewFile({ folder, name: fileNameOf(head), content, what: 'The draft' }) }
    },
    'writes.draft': ({ id }, notify) => {
      let isChanged = true
      const watched = drafts.observe(id, () => {
        isChanged = true
        // The draft's context may have opened since the last check.
        void tellOutcomes(drafts, sources)
        notify()
      })
      void tellOutcomes(drafts, sources)
      queueMicrotask(notify)
      return {
        take: () => {
          if (!isChanged) return undefined
          isChanged = false
          return watched.take()
        },
        update: () => undefined,
        close: watched.close,
      }
    },
    'writes.saveDraft': ({ id, text }) => drafts.save(id, text),
    'writes.saveChoices': async ({ id, choices }) => {
      await drafts.change(id, { ...drafts.find(id).head, choices })
      return null
    },
    'writes.discardDraft': async ({ id }) => {
      await drafts.discard(id)
      return null
    },
    'writes.rebase': (asked, signal) => rebase(drafts, sources, work, asked, signal),
    'writes.rebased': asked => takeRebase(drafts, asked),
  }
}

type RunNames =
  | 'writes.send'
  | 'writes.runs'
  | 'writes.run'
  | 'writes.cancelRun'
  | 'writes.resumeRun'
  | 'writes.planRetry'
  | 'writes.forgetRun'
  | 'writes.answer'

function runHandlers({
  sources: { settings },
  plans,
  drafts,
  runs,
}: Parts): Pick<HandlersOf<'writes'>, RunNames> {
  return {
    'writes.send': async ({ plan: id, typed, only }) => {
      const { plan, draft, steps, retries } = plans.find(id)
      settings.refresh()
      if (plan.isProtected || settings.writeBlock !== null)
        throw new AppError({
          kind: 'invalid',
          reason: 'ProtectedContext',
          context: plan.context,
          message:
            settings.writeBlock ?? 'This context is read-only. Allow writes in Settings to apply changes.',
        })
      if (plan.typed !== null && plan.typed.text !== typed)
        throw new AppError({
          kind: 'invalid',
          reason: 'NotTyped',
          message: `To confirm, type “${plan.typed.text}” exactly.`,
        })
      const kept = { ...(draft === null ? {} : { draftText: drafts.find(draft).text }), ...plans.take(id) }
      if (retries !== undefined) runs.find(retries.id).handOver(retries)
      // Persist first, so that after a crash the draft shows that it may have been applied.
      if (draft !== null) await drafts.markSent(draft, pendingOf(steps))
      return { run: runs.start(kept, only ?? null).id }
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
    'writes.forgetRun': async ({ id }) => {
      runs.forget(id)
      return null
    },
    'writes.answer': async ({ run, step }) => runs.find(run).answer(step),
  }
}
