import type { AppErrorBody } from '../../shared/errors/index.ts'
import type { ProblemInputs } from './problemList.ts'

/** A kind or endpoint that could not be checked, or was checked only in part. */
export interface Gap {
  readonly name: string
  readonly error: AppErrorBody
}

export interface ProblemCoverage {
  readonly isLoading: boolean
  readonly gaps: readonly Gap[]
  /** When the connection was lost, in milliseconds since the epoch. Null while connected. */
  readonly staleSince: number | null
}

type StreamErrors = Readonly<Record<keyof ProblemInputs, AppErrorBody | null>>

/** How much of the cluster the problem list covers. */
export function coverageOf(inputs: ProblemInputs, errors: StreamErrors): ProblemCoverage {
  const { graph, findings, controlPlane } = inputs
  const sources = [...(findings?.sources ?? []), ...(controlPlane?.certificates.sources ?? [])]
  const health = controlPlane?.health ?? []
  const gaps = new Map<string, Gap>()
  const add = (name: string, error: AppErrorBody | null | undefined): void => {
    if (error && !gaps.has(name)) gaps.set(name, { name, error })
  }
  add('Workloads', errors.graph)
  add('Admission', errors.findings)
  add('API server', errors.controlPlane)
  for (const { kind, error } of graph?.unreadable ?? []) add(kind, error)
  for (const { kind, error } of sources) add(kind, error)
  for (const { path, state, error } of health) if (state === 'unreadable') add(path, error)
  const staleTimes = [graph?.staleSince, ...sources.map(({ state, since }) => state === 'stale' && since)]
  const staleSince = Math.min(...staleTimes.map(since => since || Number.POSITIVE_INFINITY))
  return {
    isLoading:
      (errors.graph === null && graph?.complete !== true) ||
      (errors.findings === null && findings?.loading !== 0) ||
      (errors.controlPlane === null && controlPlane === null) ||
      [...sources, ...health].some(({ state }) => state === 'loading'),
    gaps: [...gaps.values()],
    staleSince: Number.isFinite(staleSince) ? staleSince : null,
  }
}
