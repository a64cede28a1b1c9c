import { countSyncRetries, hasSyncFailed } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

const negativeTypePattern = /Fail|Error|Stalled|Degraded/
const maxConditions = 5
const maxMessageLength = 1000

/** The messages of the conditions that may report a failure, with that of Ready first. */
export function listConditionErrors(object: KubeObject): readonly string[] {
  const isReady = (condition: unknown): number => Number(textAt(condition, 'type') === 'Ready')
  return listAt(object, 'status', 'conditions')
    .filter(
      item => textAt(item, 'status') !== (negativeTypePattern.test(textAt(item, 'type')) ? 'False' : 'True'),
    )
    .sort((a, b) => isReady(b) - isReady(a))
    .concat(listFailedSyncResults(object))
    .flatMap(item => truncate(textAt(item, 'message').trim(), maxMessageLength) || [])
    .slice(0, maxConditions)
}

/** The message of an Argo CD operation can be only a summary. */
function listFailedSyncResults(object: KubeObject): readonly unknown[] {
  if (!hasSyncFailed(object) && countSyncRetries(object) === 0) return []
  return listAt(object, 'status', 'operationState', 'syncResult', 'resources').filter(
    item => textAt(item, 'status') === 'SyncFailed',
  )
}

/** A cheap test that saves keeping and parsing most messages about Pods. */
export function mayReportRejection(message: string): boolean {
  return /forbidden: |denied (the )?request|failed calling webhook|conversion webhook for/.test(message)
}
