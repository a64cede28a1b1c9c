import type { LineIndex } from './lines.ts'
import type { TextEdit } from './problems.ts'
import type { TreeNode } from './tree.ts'

/** The location of a value: after a colon or dash, or at the document root. */
export interface ValueLocation {
  readonly node: TreeNode | null
  /** The offset just after the colon or dash. */
  readonly offset: number
  /** The column of the key or dash; -1 for the root. */
  readonly column: number
  readonly isFlow: boolean
  readonly isListItem: boolean
}

/** The source range of a mapping entry or list item, and its planned changes. */
export interface SourceEntry {
  readonly from: number
  readonly to: number
  readonly isKept: boolean
  /** Entries to insert after this one. */
  readonly additions: readonly Addition[]
}

export interface Addition {
  /** Null for a list item. */
  readonly name: string | null
  readonly value: unknown
}

/** `emitEdits` records the edits to the entry's value. */
export type EditableEntry = SourceEntry & { readonly emitEdits: () => void }

export interface ReorderedItem {
  /** Null for an added item. */
  readonly oldIndex: number | null
  readonly value: unknown
  readonly emitEdits: () => void
}

/** Collects edits to a text. */
export interface EditCollector {
  readonly text: string
  readonly lines: LineIndex
  /** The text's line terminator. */
  readonly newline: string
  push(from: number, to: number, insert: string): void
  /** Runs `action` and returns its edits instead of recording them. */
  capture(action: () => void): readonly TextEdit[]
}
