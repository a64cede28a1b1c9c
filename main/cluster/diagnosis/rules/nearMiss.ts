/** Finds the workload that a Service without Pods was probably meant to select. */

import {
  type ClusterModel,
  type GraphResource,
  internKind,
  type Labels,
  podKind,
} from '#main/cluster/model/index.ts'
import { longRunningWorkloads } from '#shared/kinds/index.ts'
import { ownValue, stringMapAt } from '#shared/kube/index.ts'
import { findIntendedName } from '#shared/text/index.ts'

export interface NearMiss {
  readonly workload: GraphResource
  /** A sentence that names the mismatched labels. */
  readonly text: string
  /** The corrected selector. Null if it would select other Pods too. */
  readonly selector: Labels | null
  /** Whether every mismatch looks like a typing mistake. */
  readonly isMisspelled: boolean
}

interface LabelMatch {
  readonly wanted: string
  /** The Pods' label with this key or a similar one. */
  readonly actual: readonly [string, string] | null
  readonly result: 'same' | 'misspelled' | 'different'
}

/** These labels tell applications apart, unlike `version` or `tier`. */
const namePattern = /^(app|name|k8s-app|app\.kubernetes\.io\/name)=/
const partPattern = /^((app\.kubernetes\.io\/)?(component|instance)|role)=/
/** These single out some Pods of a workload, such as the primary of a database. */
const memberPattern = /^[^=]*(role|leader|master|primary|active|pod-name|pod-index|hash)/i
const ownerKinds = [...longRunningWorkloads.map(internKind), podKind]

export function findNearMiss(model: ClusterModel, service: GraphResource): NearMiss | null {
  const wanted = Object.entries(stringMapAt(service.networkSpec, 'selector') ?? {})
  for (const kind of ownerKinds) model.require(kind, service.namespace)
  const all = [...model.graph.select(service.namespace, [])].filter(
    item => !model.graph.ownerOf(item)?.podLabels && (item.kind !== podKind || item.owners.length === 0),
  )
  const [best, second] = all
    .filter(({ kind }) => ownerKinds.includes(kind))
    .map(workload => {
      const matches = wanted.map(pair => matchLabel(pair, workload.podLabels ?? {}))
      return { workload, matches, score: scoreMatches(matches, workload.name === service.name) }
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
  if (best === undefined || best.score === second?.score) return null
  const { workload, matches } = best
  const mismatches = matches.filter(({ result }) => result !== 'same')
  if (mismatches.length === 0 && wanted.length > 0) return null
  const pairs = matches.flatMap(({ actual }) => (actual ? [actual] : []))
  const isExclusive = (labels: readonly (readonly [string, string])[]): boolean =>
    labels.length > 0 &&
    all.every(other => other === workload || labels.some(([key, value]) => other.podLabels?.[key] !== value))
  const ownKeys = workload.selector.split(',').map(item => item.split('=')[0])
  const ownPairs = Object.entries(workload.podLabels ?? {}).filter(([key]) => ownKeys.includes(key))
  const pods = [...model.graph.select(service.namespace, [])].filter(
    item => model.graph.rootOf(item) === workload,
  )
  const isNarrowing = ({ wanted: label, actual, result }: LabelMatch): boolean =>
    result === 'different' &&
    (memberPattern.test(label) ||
      (actual === null && pods.some(pod => Object.hasOwn(pod.podLabels ?? {}, label.split('=')[0] ?? ''))))
  const selector = matches.some(isNarrowing) ? undefined : [pairs, [...pairs, ...ownPairs]].find(isExclusive)
  const differences = mismatches.map(({ wanted: label, actual }) =>
    actual ? `${actual.join('=')} instead of ${label}` : `no label ${label}`,
  )
  return {
    workload,
    text: `${workload.kind.kind} ${workload.name} has ${differences.join(', and ') || 'the same name as the Service'}.`,
    selector: selector ? Object.fromEntries(selector) : null,
    isMisspelled: mismatches.length > 0 && mismatches.every(({ result }) => result === 'misspelled'),
  }
}

function matchLabel([key, value]: readonly [string, string], labels: Labels): LabelMatch {
  const wanted = `${key}=${value}`
  const actualKey = Object.hasOwn(labels, key) ? key : findIntendedName(key, Object.keys(labels))
  const actualValue = actualKey === null ? undefined : ownValue(labels, actualKey)
  if (actualKey === null || actualValue === undefined) return { wanted, actual: null, result: 'different' }
  const actual = [actualKey, actualValue] as const
  if (actualKey === key && actualValue === value) return { wanted, actual, result: 'same' }
  const isSimilar = actualValue === value || findIntendedName(value, [actualValue]) !== null
  return { wanted, actual, result: isSimilar ? 'misspelled' : 'different' }
}

/** Returns 0 for an unrelated workload. Sharing only a label such as `tier` is not enough. */
function scoreMatches(matches: readonly LabelMatch[], hasSameName: boolean): number {
  const [different, ...others] = matches.filter(({ result }) => result === 'different')
  if (matches.length === 0) return Number(hasSameName)
  if (different === undefined) return hasSameName ? 4 : 3
  if (hasSameName) return 2
  const isSameApplication = matches.some(
    ({ wanted, result }) => result === 'same' && namePattern.test(wanted),
  )
  return isSameApplication && others.length === 0 && !partPattern.test(different.wanted) ? 1 : 0
}
