import type { Counts, LatencyRange } from './types.ts'

const metricPrefixPattern =
  /^apiserver_(admission_webhook|(?:validating|mutating)_admission_policy|crd_conversion_webhook)_/
const maxSeries = 20_000

/** One scrape of the API server's `/metrics`. Keeps only the admission and conversion series. */
export class AdmissionMetrics {
  /** Counters by `PHASE/WEBHOOK`, `conversion/CRD` or `policy/PHASE/POLICY`. */
  readonly series = new Map<string, Record<string, number>>()
  /** Identifies the API server process. Milliseconds since the epoch, or 0 if not reported. */
  startedAt = 0

  addLine(line: string): void {
    if (line.startsWith('process_start_time_seconds '))
      this.startedAt = Number(line.split(' ')[1]) * 1000 || 0
    const sample = metricPrefixPattern.test(line) ? parseSample(line) : null
    if (sample === null) return
    const key = getSeriesKey(sample)
    if (!this.series.has(key) && this.series.size >= maxSeries) return
    const counts: Record<string, number> = this.series.get(key) ?? Object.create(null)
    this.series.set(key, counts)
    for (const counter of getCounterNames(sample)) counts[counter] = (counts[counter] ?? 0) + sample.value
  }
}

function getSeriesKey({ name, labels }: Sample): string {
  if (labels.has('crd_name')) return `conversion/${labels.get('crd_name')}`
  if (labels.has('policy')) return `policy/${name.split('_')[1]}/${labels.get('policy')}`
  return `${labels.get('type') === 'admit' ? 'mutating' : 'validating'}/${labels.get('name')}`
}

function getCounterNames({ name, labels }: Sample): readonly string[] {
  const isError = (labels.get('error_type') ?? 'no_error') !== 'no_error'
  if (name.endsWith('_bucket')) return [`le${labels.get('le')}`]
  if (name.endsWith('_webhook_admission_duration_seconds_sum')) return ['seconds']
  if (name.endsWith('_seconds_count'))
    return labels.get('succeeded') === 'false' ? ['calls', 'failed'] : ['calls']
  if (name.endsWith('_fail_open_count')) return ['failed']
  if (name.endsWith('_request_total')) return labels.get('code') === '503' ? ['callsWith503'] : []
  if (name.endsWith('_rejection_count')) {
    if (isError) return ['failed']
    return labels.get('rejection_code') === '503' ? ['denied', 'deniedWith503'] : ['denied']
  }
  if (!name.endsWith('_check_total')) return []
  // Mutating policies have no enforcement_action, and also count their successes.
  const action = labels.get('enforcement_action') ?? 'allow'
  return [action !== 'allow' ? action : isError ? 'errors' : 'succeeded']
}

/**
 * If the client disconnects first, the API server omits the call from both failure counters, and records only
 * code 503. Such a call failed if the webhook kept the client waiting. Otherwise it proves nothing.
 * Source: apiserver, pkg/admission/plugin/webhook/validating/dispatcher.go.
 */
export function resolveCanceledCalls({ callsWith503 = 0, deniedWith503 = 0, ...counts }: Counts): Counts {
  const { calls = 0, failed = 0 } = counts
  const canceled = callsWith503 - deniedWith503 - failed
  if (canceled <= 0) return counts
  const hanging = Math.min(canceled, calls - (counts['le0.5'] ?? 0))
  return { ...counts, calls: calls - canceled + hanging, failed: failed + hanging }
}

export function addCounts(left: Counts, right: Counts, sign: 1 | -1 = 1): Counts {
  const sum = { ...left }
  for (const [key, value] of Object.entries(right)) sum[key] = (sum[key] ?? 0) + sign * value
  return sum
}

/** The bounds, in seconds, of the histogram bucket that contains a quantile. Null if there were no calls. */
export function findQuantileBucket(counts: Counts, fraction: number): LatencyRange | null {
  const total = counts['le+Inf'] ?? 0
  if (total === 0) return null
  let min = 0
  let max: number | null = null
  for (const [key, count] of Object.entries(counts)) {
    const bound = Number(key.slice('le'.length))
    if (Number.isNaN(bound)) continue
    if (count < total * fraction) min = Math.max(min, bound)
    else max = Math.min(max ?? bound, bound)
  }
  return { min, max }
}

/** The mean duration of a call in seconds. Null if there were no calls. */
export function getMeanLatency({ seconds, 'le+Inf': total }: Counts): number | null {
  return seconds === undefined || !total ? null : seconds / total
}

export function formatSeconds(seconds: number): string {
  return seconds < 0.9995
    ? `${Math.max(1, Math.round(seconds * 1000))} ms`
    : `${Number(seconds.toFixed(1))} s`
}

export function formatLatency({ min, max }: LatencyRange): string {
  const [scale, unit] = (max ?? min) < 1 ? [1000, 'ms'] : [1, 's']
  const [low, high] = [min, max ?? 0].map(seconds => Number((seconds * scale).toPrecision(3)))
  return `${max === null ? `> ${low}` : min === 0 ? `≤ ${high}` : `${low}–${high}`} ${unit}`
}

interface Sample {
  readonly name: string
  readonly labels: ReadonlyMap<string, string>
  readonly value: number
}

const labelPattern = /([a-zA-Z_][a-zA-Z0-9_]*)="((?:[^"\\]|\\.)*)"/g

export function parseSample(line: string): Sample | null {
  const open = line.indexOf('{')
  const close = line.lastIndexOf('}')
  if (open < 0 || close < open) return null
  const [valueText = ''] = line
    .slice(close + 1)
    .trim()
    .split(' ')
  const value = Number(valueText)
  if (valueText === '' || Number.isNaN(value) || value < 0) return null
  const labels = new Map<string, string>()
  for (const [, key = '', quoted = ''] of line.slice(open + 1, close).matchAll(labelPattern))
    labels.set(
      key,
      quoted.replaceAll(/\\(.)/g, (_, character: string) => (character === 'n' ? '\n' : character)),
    )
  return { name: line.slice(0, open), labels, value }
}
