/** Finds CronJobs that no longer create Jobs. Source: kubernetes, pkg/controller/cronjob. */

import { type GraphResource, toLinkedObject } from '#main/cluster/model/index.ts'
import { isRoutineWrite, readWrites } from '#shared/changes/index.ts'
import { listAt, textAt, timeAt } from '#shared/kube/index.ts'
import { explainBlockedRequest } from './blockedRequests.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext } from './causes.ts'

const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs
const macros: ReadonlyMap<string, string> = new Map([
  ['@hourly', '0 * * * *'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@weekly', '0 0 * * 0'],
  ['@monthly', '0 0 1 * *'],
])

/** An upper bound for the time between runs. Exact times depend on the controller's time zone, which is unknown. */
function maxIntervalMs(schedule: string): number {
  const fields = (macros.get(schedule) ?? schedule)
    .replace(/^(CRON_)?TZ=\S+/, '')
    .trim()
    .split(/\s+/)
  const [, hasHour, hasDay, hasMonth, hasWeekday] = fields.map(field => !/^[*?](\/1)?$/.test(field))
  // A date such as February 31 is a common way to run a CronJob only on demand.
  if (fields.length !== 5 || hasMonth) return Number.POSITIVE_INFINITY
  if (hasDay) return 62 * dayMs
  if (hasWeekday) return 7 * dayMs
  return hasHour ? dayMs + hourMs : hourMs
}

export function explainStoppedCronJob(cronJob: GraphResource, context: RuleContext): Explanation | null {
  const { model, now, explain } = context
  const { excerpt, name } = cronJob
  const since = timeAt(excerpt, 'status', 'lastScheduleTime') || cronJob.created
  if (since === 0) return null
  const title = `CronJob ${name} has stopped creating Jobs`
  const warning = model.findWarning(cronJob, 'FailedCreate', 'UnknownTimeZone', 'UnparseableSchedule')
  const schedule = textAt(excerpt, 'spec', 'schedule')
  const overdueMs = now - since - maxIntervalMs(schedule)
  if (warning === null && overdueMs < hourMs) return null
  if (!model.isInScope(cronJob)) model.requireChildren(cronJob)
  const jobs = model.graph.childrenOf(cronJob)
  if (warning !== null && warning.since > since && jobs.every(({ created }) => created < warning.since)) {
    const { message, firstSeen = warning.since } = warning
    return (
      explainBlockedRequest(
        { object: toLinkedObject(cronJob), description: `CronJob ${name}`, message, since: firstSeen },
        context,
      ) ?? createExplanation('status', cronJob, { title, detail: message, since: firstSeen })
    )
  }
  const activeName = textAt(listAt(excerpt, 'status', 'active')[0], 'name')
  if (overdueMs >= hourMs && activeName !== '' && textAt(excerpt, 'spec', 'concurrencyPolicy') === 'Forbid') {
    const job = jobs.find(item => item.name === activeName)
    const detail = `Job ${activeName} is still running, and concurrencyPolicy is Forbid.`
    return (
      (job && explain(job)) ??
      createExplanation('status', cronJob, {
        title: `CronJob ${name} is skipping runs`,
        detail,
        since,
        state: 'progressing',
      })
    )
  }
  const detail = `No Job has been scheduled since ${new Date(since).toISOString().slice(0, 10)}, although the schedule is ${schedule}.`
  if (overdueMs < dayMs) return null
  // A CronJob that was resumed or given another schedule may not have been due since.
  const object = model.readObject(cronJob)
  const editedAt = object ? (readWrites(object).findLast(write => !isRoutineWrite(write))?.time ?? 0) : now
  return now - editedAt < maxIntervalMs(schedule) + hourMs
    ? null
    : createExplanation('status', cronJob, { title, detail, since })
}
