import { type LimitTracker, manifestLimits, tooDeepMessage } from './limits.ts'
import { countLineFeeds } from './lines.ts'
import type { ProblemList } from './problems.ts'
import { getMergeSources, type MapNode, type TreeNode } from './tree.ts'

/** Beyond this depth, the indentation that printing would add counts toward the size limit. */
const depthThreshold = 40
const aliasRatioMinNodes = 400_000
const aliasRatioMaxNodes = 4_000_000

/** The fraction of nodes that may come from aliases. It falls from 99% to 10%, as in kubectl (go-yaml). */
function allowedAliasRatio(nodeCount: number): number {
  return (
    0.99 - (0.89 * Math.max(0, nodeCount - aliasRatioMinNodes)) / (aliasRatioMaxNodes - aliasRatioMinNodes)
  )
}

class ExpansionError extends Error {}

/** Converts the tree of one document to a JSON value, expanding aliases and merge keys. */
export class ValueReader {
  readonly #budget: LimitTracker
  #nodeCount = 0
  #aliasedNodeCount = 0

  constructor(budget: LimitTracker) {
    this.#budget = budget
  }

  /** Reports an error and returns undefined if aliases expand too far. @throws LimitError */
  read(root: TreeNode, problems: ProblemList): unknown {
    try {
      return this.#readNode(root, 0, false)
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error
      problems.add('error', error.message, { from: root.from, to: root.from })
      return undefined
    }
  }

  #readNode(node: TreeNode | null, depth: number, isAliased: boolean): unknown {
    this.#countNode(depth, isAliased, node?.type === 'scalar' ? node.text : '')
    if (node === null) return null
    switch (node.type) {
      case 'scalar':
        return node.value
      case 'list':
        return node.items.map(({ value }) => this.#readNode(value, depth + 1, isAliased))
      case 'map':
        return this.#assignFields({}, node, depth + 1, isAliased)
      case 'alias':
        return this.#readNode(node.target, depth, true)
    }
  }

  #countNode(depth: number, isAliased: boolean, text: string): void {
    const lineCount = countLineFeeds(text)
    const indentation = 2 * Math.max(0, depth - depthThreshold) * (lineCount + 1)
    this.#budget.addNode(text.length + indentation)
    this.#budget.addLines(lineCount)
    this.#nodeCount++
    if (!isAliased) return
    if (depth > manifestLimits.depth) throw new ExpansionError(tooDeepMessage)
    if (
      ++this.#aliasedNodeCount > 1000 &&
      this.#aliasedNodeCount / this.#nodeCount > allowedAliasRatio(this.#nodeCount)
    )
      throw new ExpansionError(
        'The aliases in this document expand to too much data. Use fewer nested aliases.',
      )
  }

  /** Later entries win, as in kubectl: a merge key also overrides the keys before it. */
  #assignFields(fields: Record<string, unknown>, node: MapNode, depth: number, isAliased: boolean): unknown {
    for (const entry of node.entries) {
      const { name, isMerge } = entry
      if (name === null) continue
      this.#countNode(depth, isAliased, name)
      if (isMerge) this.#merge(fields, getMergeSources(entry), depth + 1, isAliased)
      else setField(fields, name, this.#readNode(entry.value, depth, isAliased))
    }
    return fields
  }

  #merge(
    fields: Record<string, unknown>,
    sources: readonly (TreeNode | null)[],
    depth: number,
    isAliased: boolean,
  ): void {
    for (const source of sources.toReversed()) {
      const target = source?.type === 'alias' ? source.target : source
      this.#countNode(depth, isAliased, '')
      if (target?.type === 'map') this.#assignFields(fields, target, depth, isAliased || target !== source)
    }
  }
}

function setField(fields: Record<string, unknown>, name: string, value: unknown): void {
  if (name === '__proto__')
    Object.defineProperty(fields, name, { value, enumerable: true, writable: true, configurable: true })
  else fields[name] = value
}
