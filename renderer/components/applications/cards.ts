import { getProblemTone } from '#renderer/components/problems/harm.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import type { ClusterProblem, MapGroup } from '#shared/ipc/index.ts'
import { healthTone, type LinkedObject } from '#shared/kinds/index.ts'

/** A null tone is neutral, as for a workload that is scaled to zero. */
export interface ApplicationCard {
  readonly group: MapGroup
  readonly tone: Tone | null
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
  const floor = isChecked ? null : 'unknown'
  return groups
    .map(group => {
      const marks = (group.summary?.workloads ?? [])
        .map(({ object, state }) => {
          const name = nameOf(object)
          return { name, tone: worstOf(healthTone(state), problemTones.get(name), floor) }
        })
        .sort(byTone)
      return { group, marks, tone: worstOf(healthTone(group.state), marks[0]?.tone, floor) }
    })
    .sort((a, b) => byTone(a, b) || (b.group.summary?.deployedAt ?? 0) - (a.group.summary?.deployedAt ?? 0))
}
