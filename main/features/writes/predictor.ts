import type { SnapshotChecks, Sources } from '#main/cluster/live/index.ts'
import type { Impact, StreamSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { withPlanNamespaces } from './planSources.ts'
import type { PlannedChanges, UnpreviewedStep } from './types.ts'

/** What all predictors of one plan share. */
export interface PredictionInput {
  readonly context: ContextId
  readonly isSnapshot: boolean
  readonly overlay: Overlay
  readonly unpreviewed: readonly UnpreviewedStep[]
  /** The cluster before the plan, from the sources of a `LiveView`. `withOverlay` gives the cluster after it. */
  readonly getSources: (liveSources: Sources) => Sources
}

/** Predicts one kind of impact. Returns null for changes that do not concern it. */
export type ImpactPredictor = (
  input: PredictionInput,
  notify: () => void,
) => StreamSource<unknown, Impact> | null

export const noImpact: Impact = {
  state: 'none',
  checked: 0,
  total: 0,
  breaks: [],
  resolves: [],
  notes: [],
  notPredicted: [],
  effects: [],
  gaps: [],
  assumptions: [],
}

export function createPredictionInput(
  { isSnapshot, sourcesFor }: SnapshotChecks,
  { context, changes, unpreviewed }: Pick<PlannedChanges, 'context' | 'changes' | 'unpreviewed'>,
): PredictionInput {
  const overlay = new Overlay(changes)
  return {
    context,
    isSnapshot: isSnapshot(context),
    overlay,
    unpreviewed,
    getSources: liveSources => sourcesFor(context, withPlanNamespaces(liveSources, overlay)),
  }
}

export function describeUnpreviewed({ title }: UnpreviewedStep): string {
  return `The request “${title}” has no dry run result, so its impact is unknown.`
}
