import { combineStreams, type SnapshotChecks, streamChanges } from '#main/cluster/live/index.ts'
import type { HandlersOf, Impact, ImpactEffect, StreamSource } from '#shared/ipc/index.ts'
import {
  createPredictionInput,
  describeUnpreviewed,
  type ImpactPredictor,
  noImpact,
  type PredictionInput,
} from './predictor.ts'
import type { Caveat, PlannedChanges, Writes } from './types.ts'

const severityOrder: readonly ImpactEffect['severity'][] = ['danger', 'warning', 'unknown', 'info']

/** Combines the predictions for a plan into one stream. */
export function createImpactHandlers(
  snapshotChecks: SnapshotChecks,
  { getChanges }: Pick<Writes, 'getChanges'>,
  predictors: readonly ImpactPredictor[],
): HandlersOf<'impact'> {
  return {
    'impact.ofPlan': ({ plan, steps }, notify) => {
      const planned = getChanges(plan, steps)
      const streams = openAll(predictors, createPredictionInput(snapshotChecks, planned), notify)
      if (streams.length === 0) {
        queueMicrotask(notify)
        return streamChanges(notify, () => ({
          nextValue: () => combineImpacts([describeCaveats(planned)]),
          close: () => undefined,
        }))
      }
      return combineStreams(streams, impacts => combineImpacts([...impacts, describeCaveats(planned)]))
    },
  }
}

/** What is unknown about the planned objects themselves. */
function describeCaveats({ caveats, unpreviewed }: PlannedChanges): Impact {
  const select = (type: Caveat['type']): readonly string[] =>
    caveats.filter(caveat => caveat.type === type).map(({ text }) => text)
  const gaps = [...unpreviewed.map(describeUnpreviewed), ...select('gaps')]
  return {
    ...noImpact,
    state: gaps.length > 0 ? 'done' : 'none',
    gaps,
    notPredicted: select('notPredicted'),
    assumptions: select('assumptions'),
  }
}

/** If a predictor throws, closes the streams that are already open. */
function openAll(
  predictors: readonly ImpactPredictor[],
  input: PredictionInput,
  notify: () => void,
): readonly StreamSource<unknown, Impact>[] {
  const streams: StreamSource<unknown, Impact>[] = []
  try {
    for (const predict of predictors) {
      const stream = predict(input, notify)
      if (stream !== null) streams.push(stream)
    }
    return streams
  } catch (error) {
    for (const stream of streams) stream.close()
    throw error
  }
}

function combineImpacts(impacts: readonly (Impact | undefined)[]): Impact {
  const available = impacts.filter(impact => impact !== undefined)
  const states = new Set(impacts.map(impact => impact?.state ?? 'running'))
  return {
    state: getOverallState(states),
    checked: available.reduce((sum, { checked }) => sum + checked, 0),
    total: available.reduce((sum, { total }) => sum + total, 0),
    breaks: available
      .flatMap(({ breaks }) => breaks)
      .sort((a, b) => Number(a.when === 'later') - Number(b.when === 'later')),
    resolves: available.flatMap(({ resolves }) => resolves),
    notes: available.flatMap(({ notes }) => notes),
    notPredicted: [...new Set(available.flatMap(({ notPredicted }) => notPredicted))],
    effects: available
      .flatMap(({ effects }) => effects)
      .sort((a, b) => severityOrder.indexOf(a.severity) - severityOrder.indexOf(b.severity)),
    gaps: [...new Set(available.flatMap(({ gaps }) => gaps))],
    assumptions: [...new Set(available.flatMap(({ assumptions }) => assumptions))],
  }
}

function getOverallState(states: ReadonlySet<Impact['state']>): Impact['state'] {
  if (states.has('running')) return 'running'
  if (states.has('pending')) return states.has('done') ? 'running' : 'pending'
  return states.has('done') ? 'done' : 'none'
}
