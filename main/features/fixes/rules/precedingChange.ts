/** Finds the latest change to the objects of a problem, from their field managers and revisions. */

import { formatNameList } from '#shared/admission/model/format.ts'
import {
  createdAt,
  describeUpdate,
  findCreation,
  isRoutineWrite,
  readWrites,
  withoutBookkeeping,
} from '#shared/changes/index.ts'
import type { PrecedingChange } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { labelOf } from './proposal.ts'
import { formatTemplateField, type Regression } from './rollback.ts'

interface ChainObject {
  readonly link: LinkedObject
  readonly object: KubeObject
}

/** A manager that owns any field of a list item also owns the item's key. */
const listKeyPattern = /\[name=[^\]]*\]\.name$/
const lookBackMs = 3_600_000
/** The longest expected delay between a write and the controller's new revision. */
const reactionMs = 30_000
const clockSkewMs = 2000

/** Prefers a change shortly before the problem began, because later ones are often attempts to fix it. */
export function findPrecedingChange(
  objects: readonly ChainObject[],
  regressions: readonly Regression[],
  since: number,
): PrecedingChange | null {
  const changes = objects
    .flatMap(item =>
      listObjectChanges(
        item,
        regressions.find(({ workload }) => workload === item.object),
      ),
    )
    .filter(({ time }) => time > 0)
    .sort((a, b) => b.time - a.time)
  return (
    changes.find(({ time }) => time <= since + clockSkewMs && time > since - lookBackMs) ?? changes[0] ?? null
  )
}

function listObjectChanges(
  { link, object }: ChainObject,
  regression: Regression | undefined,
): readonly PrecedingChange[] {
  const toChange = (time: number, manager: string, summary: string): PrecedingChange => ({
    ...{ object: link, time, manager },
    text:
      manager === '' ? `${labelOf(object)}: ${summary}.` : `${labelOf(object)}, by ${manager}: ${summary}.`,
  })
  const writes = readWrites(object).filter(write => !isRoutineWrite(write))
  const creation = findCreation(object, writes)
  const changes = writes.toReversed().flatMap(write => {
    const fields = withoutBookkeeping(write.fields).filter(field => !listKeyPattern.test(field))
    if (write === creation) return toChange(createdAt(object), write.manager, 'Created')
    return fields.length === 0 ? [] : toChange(write.time, write.manager, describeUpdate(fields))
  })
  if (regression === undefined) return changes
  const trigger = writes.findLast(
    ({ time, fields }) =>
      time <= regression.time &&
      time > regression.time - reactionMs &&
      fields.some(field => field.startsWith('spec.template')),
  )
  const summary = `Changed ${formatNameList(regression.changes.map(formatTemplateField), 3)}`
  return [
    toChange(regression.time, trigger === creation ? '' : (trigger?.manager ?? ''), summary),
    ...changes,
  ]
}
