import { getProblemTone } from '#renderer/components/problems/harm.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import type { ApplicationMember, ClusterProblem, ClusterProblems, MapGroup } from '#shared/ipc/index.ts'
import { healthTone, type LinkedObject } from '#shared/kinds/index.ts'

/** A null tone is neutral, as for a workload that is scaled to zero. */
export interface ApplicationCard {
  readonly group: MapGroup
  readonly tone: Tone | null
  /** Why the card is worse than its marks. Otherwise empty. */
  readonly reason: string
  readonly marks: readonly { readonly name: string; readonly tone: Tone | null }[]
}

const worstFirst: readonly (Tone | null)[] = ['bad', 'warning', 'unknown', 'good', null]
const worstOf = (...tones: readonly (Tone | null | undefined)[]): Tone | null =>
  worstFirst.find(tone => tones.includes(tone)) ?? null
const nameOf = ({ kind, namespace, name }: LinkedObject): string => `${kind} ${namespace}/${name}`
const byTone = (a: { tone: Tone | null }, b: { tone: Tone | null }): number =>
  worstFirst.indexOf(a.tone) - worstFirst.indexOf(b.tone)

/** The worst first, then the newest. Nothing is green if it is unchecked, or part of a problem or risk. */
export function toCards(
  groups: readonly MapGroup[],
  problems: readonly ClusterProblem[],
  isChecked: boolean,
): readonly ApplicationCard[] {
  const problemTones = new Map<string, Tone | null>()
  for (const problem of problems)
    for (const name of [...problem.chain, ...problem.affected].map(nameOf))
      problemTones.set(name, worstOf(problemTones.get(name), getProblemTone(problem)))
  // A listed problem knows whether the object is down or only at risk.
  const causeTones = new Map(
    problems.filter(problem => !('when' in problem)).map(problem => [problem.id, getProblemTone(problem)]),
  )
  const toneOf = ({ causeId = '', state }: ApplicationMember): Tone | null =>
    causeTones.get(causeId) ?? healthTone(state)
  const floor = isChecked ? null : 'unknown'
  return groups
    .map(group => {
      const marks = (group.summary?.workloads ?? [])
        .map(member => {
          const name = nameOf(member.object)
          return { name, tone: worstOf(toneOf(member), problemTones.get(name), floor) }
        })
        .sort(byTone)
      const [worst] = (group.summary?.unhealthy ?? [])
        .map(member => ({ ...member, tone: toneOf(member) }))
        .sort(byTone)
      const markTone = worstOf(marks[0]?.tone, floor)
      const tone = worstOf(worst?.tone ?? healthTone(group.state), markTone)
      const reason = worst
        ? `${worst.object.kind} ${worst.object.name}: ${worst.state}`
        : 'A related object is not healthy'
      return { group, marks, tone, reason: tone === markTone || tone === 'good' ? '' : reason }
    })
    .sort((a, b) => byTone(a, b) || (b.group.summary?.deployedAt ?? 0) - (a.group.summary?.deployedAt ?? 0))
}

/** A check that failed as a whole is reported as an unreadable `Cluster`. */
export function isCurrentReport(report: ClusterProblems | null): boolean {
  return (
    report?.complete === true &&
    report.staleSince === null &&
    report.unreadable.every(({ kind }) => kind !== 'Cluster')
  )
}
