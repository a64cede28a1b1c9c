import type { ReactNode } from 'react'
import { scoreMatch } from './match.ts'

export interface SearchOption {
  readonly id: string
  readonly label: string
  /** Shown instead of the label. */
  readonly content?: ReactNode
  /** Shown after the label in a fainter color, such as a group or a namespace. */
  readonly detail?: string
  /** Other names of the option, such as short names. */
  readonly aliases?: readonly string[]
}

/** Ranks exact matches: 2 for the ID or label, 1 for an alias. Case-sensitive, like user names. */
function getExactRank({ id, label, aliases = [] }: SearchOption, text: string): number {
  if (text === '') return 0
  return id === text || label === text ? 2 : aliases.includes(text) ? 1 : 0
}

/** Returns the matching options, best first. `isExact` is true if the best one matches exactly. */
export function searchOptions(
  options: readonly SearchOption[],
  text: string,
): { readonly matches: readonly SearchOption[]; readonly isExact: boolean } {
  const ranked = options
    .map(option => ({
      option,
      exactRank: getExactRank(option, text.trim()),
      score: scoreMatch({ title: option.label, aliases: option.aliases, detail: option.detail }, text),
    }))
    .filter(({ exactRank, score }) => exactRank + score > 0)
    .sort((a, b) => b.exactRank - a.exactRank || b.score - a.score)
  return { matches: ranked.map(({ option }) => option), isExact: (ranked[0]?.exactRank ?? 0) > 0 }
}
