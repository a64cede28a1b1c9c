/** What the three groups of failure checks share. */

import type { Sources } from '#main/cluster/live/index.ts'
import { toServiceSources } from '#main/cluster/model/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import {
  type CheckInput,
  type FindingDraft,
  type FindingSources,
  toFinding,
} from '#shared/policy/findings/checkInput.ts'
import { classifyFindings } from '../findings/failures.ts'
import type { CheckOptions } from '../findings/read.ts'

export interface FailureOptions extends CheckOptions {
  readonly overlay: Overlay
}

/** A list that is loading produces no findings. */
const skipped: ObjectListState = { state: 'loading' }

/** Sources without objects. Each group of checks adds the kinds that it needs. */
export function createEmptySources(sources: Sources, options: CheckOptions): FindingSources {
  const bothSkipped = { mutating: skipped, validating: skipped }
  return {
    ...options,
    ...toServiceSources(sources),
    servedApis: sources.servedApis,
    now: sources.now,
    configurations: bothSkipped,
    policies: bothSkipped,
    bindings: bothSkipped,
    namespaces: skipped,
    crds: skipped,
    apiServices: skipped,
    parameters: () => skipped,
    sampleRuns: [],
    getServingCertificate: () => ({ state: 'notChecked' }),
  }
}

export function filterList(
  list: ObjectListState,
  predicate: (object: KubeObject) => boolean,
): ObjectListState {
  return list.state === 'known' ? { ...list, items: list.items.filter(predicate) } : list
}

/** Leaves out expiry warnings, and the diffs of fixes, which are slow to render. */
export function toFailures(drafts: readonly FindingDraft[], input: CheckInput): readonly Failure[] {
  const findings = drafts.map(({ change: _change, create: _create, ...draft }) => toFinding(draft))
  const { failures } = classifyFindings({ findings, webhooks: input.health }, input)
  return failures.filter(({ state }) => state !== 'progressing')
}
