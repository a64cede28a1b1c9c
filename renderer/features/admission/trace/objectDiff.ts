import type { ObjectPath, TraceStep } from '#shared/apiserver/request/types.ts'
import { compare, type DiffRow, diffLines, type LinePath, yamlLines } from '#shared/diff/index.ts'
import { formatPath } from '#shared/kube/index.ts'
import { type LineRange, toLineRanges } from '../lineRanges.ts'
import { type FieldMark, getExistingPrefix } from './fields.ts'
import { getStepTitle } from './steps.ts'

/** One line of a unified diff of the traced object. */
export interface DiffLine {
  readonly kind: 'same' | 'added' | 'removed'
  readonly text: string
  /** The line number in the resulting object, from 1. Absent for a removed line. */
  readonly lineNumber?: number
  /** Index of the step that added or removed the line. */
  readonly step: number | null
}

type ObjectVersions = readonly unknown[]

/** A trace step that changed the object. `before` and `after` are indexes into the object's versions. */
export interface MutatingStep {
  readonly index: number
  readonly before: number
  readonly after: number
}

export function getMutatingSteps(steps: readonly TraceStep[]): readonly MutatingStep[] {
  return steps
    .flatMap(({ change }, index) =>
      change === undefined ? [] : [{ index, before: change.before, after: change.after }],
    )
    .sort((a, b) => a.after - b.after) // The remaining changes of a dry run can belong to an earlier step.
}

/** The changes that one step made. */
export function diffStep(objects: ObjectVersions, step: MutatingStep): readonly DiffLine[] {
  const rows = diffObjects(objects[step.before], objects[step.after])
  const getStepIndex = (): number => step.index
  return toUnifiedDiff(rows, getStepIndex, getStepIndex)
}

/**
 * The changes from the submitted object to the last one, each with the step that made it.
 * Lines are tracked through the intermediate objects, so a line that moves keeps its step.
 */
export function diffTrace(objects: ObjectVersions, changes: readonly MutatingStep[]): readonly DiffLine[] {
  const [first] = objects
  const last = objects[changes.at(-1)?.after ?? 0]
  if (changes.length === 0) {
    if (first === null || first === undefined) return []
    return yamlLines(first).map(({ text }, index) => ({
      kind: 'same',
      text,
      lineNumber: index + 1,
      step: null,
    }))
  }
  const { addedBy, removedBy } = attributeLines(objects, changes)
  return toUnifiedDiff(
    diffObjects(first, last),
    lineNumber => addedBy.get(lineNumber) ?? null,
    lineNumber => removedBy.get(lineNumber) ?? null,
  )
}

interface LineAttribution {
  /** Maps each 1-based line of the last object to the step that added it. */
  readonly addedBy: ReadonlyMap<number, number>
  /** Maps each 1-based line of the first object to the step that removed it. */
  readonly removedBy: ReadonlyMap<number, number>
}

function attributeLines(objects: ObjectVersions, changes: readonly MutatingStep[]): LineAttribution {
  let addedBy = new Map<number, number>()
  const removedBy = new Map<number, number>()
  /** Maps lines of the current object to lines of the first. */
  let originalLines: Map<number, number> | null = null
  for (const { index, before, after } of changes) {
    const nextAddedBy = new Map<number, number>()
    const nextOriginalLines = new Map<number, number>()
    for (const row of diffObjects(objects[before], objects[after])) {
      const oldLine = row.before?.number
      const newLine = row.after?.number
      const originalLine =
        oldLine === undefined ? undefined : originalLines === null ? oldLine : originalLines.get(oldLine)
      if (row.kind !== 'same') {
        if (originalLine !== undefined) removedBy.set(originalLine, index)
        if (newLine !== undefined) nextAddedBy.set(newLine, index)
        continue
      }
      if (oldLine === undefined || newLine === undefined) continue
      const stepIndex = addedBy.get(oldLine)
      if (stepIndex !== undefined) nextAddedBy.set(newLine, stepIndex)
      if (originalLine !== undefined) nextOriginalLines.set(newLine, originalLine)
    }
    addedBy = nextAddedBy
    originalLines = nextOriginalLines
  }
  return { addedBy, removedBy }
}

function diffObjects(before: unknown, after: unknown): readonly DiffRow[] {
  return diffLines(compare(before ?? {}, after ?? {}))
}

/** Converts a side-by-side diff to a unified diff, with removed lines before added lines. */
function toUnifiedDiff(
  rows: readonly DiffRow[],
  getAddedBy: (lineNumber: number) => number | null,
  getRemovedBy: (lineNumber: number) => number | null,
): readonly DiffLine[] {
  const lines: DiffLine[] = []
  let pendingAdded: DiffLine[] = []
  let wasInsertion = false
  const flush = () => {
    lines.push(...pendingAdded)
    pendingAdded = []
  }
  for (const { kind, before, after } of rows) {
    if (kind === 'same') {
      flush()
      wasInsertion = false
      if (after !== null) lines.push({ kind, text: after.text, lineNumber: after.number, step: null })
      continue
    }
    if (before !== null && wasInsertion) flush()
    wasInsertion = before === null
    if (before !== null) lines.push({ kind: 'removed', text: before.text, step: getRemovedBy(before.number) })
    if (after === null) continue
    const { text, number: lineNumber } = after
    pendingAdded.push({ kind: 'added', text, lineNumber, step: getAddedBy(lineNumber) })
  }
  flush()
  return lines
}

const contextLines = 2
const minFoldedLines = 4

/** Folds all but the `shouldShow` lines, their neighbors and parent keys. Folds nothing if there are none. */
export function foldLines(
  lines: readonly DiffLine[],
  shouldShow: (line: DiffLine, index: number) => boolean = ({ kind }) => kind !== 'same',
): readonly LineRange[] {
  const visible = new Uint8Array(lines.length)
  const parents: { readonly index: number; readonly depth: number }[] = []
  for (const [index, line] of lines.entries()) {
    // A list item is printed at the indentation of its key.
    const depth = Math.max(0, line.text.search(/\S/)) + (line.text.trimStart().startsWith('- ') ? 1 : 0)
    while ((parents.at(-1)?.depth ?? -1) >= depth) parents.pop()
    if (shouldShow(line, index)) {
      visible.fill(1, Math.max(0, index - contextLines), index + contextLines + 1)
      for (const parent of parents) visible[parent.index] = 1
    }
    parents.push({ index, depth })
  }
  if (!visible.includes(1)) visible.fill(1)
  return toLineRanges(visible, minFoldedLines)
}

interface LineMark {
  readonly variant: 'denied' | 'warned'
  readonly label: string
}

/**
 * Returns the marks keyed by line index. A missing field is marked at its closest parent.
 * @param object the object that the diff in `lines` results in
 */
export function getLineMarks(
  lines: readonly DiffLine[],
  object: unknown,
  marks: readonly FieldMark[],
): ReadonlyMap<number, LineMark> {
  const lineMarks = new Map<number, LineMark>()
  if (marks.length === 0) return lineMarks
  const objectLines = yamlLines(object)
  for (const { path, step } of marks) {
    const existingPath = getExistingPrefix(object, path)
    const lineNumber = objectLines.findIndex(line => pathStartsWith(line.path, existingPath)) + 1
    const index = lines.findIndex(line => line.lineNumber === lineNumber)
    if (existingPath.length === 0 || index < 0 || lineMarks.has(index)) continue
    const missingPath = formatPath(path.slice(existingPath.length))
    const label = missingPath === '' ? getStepTitle(step) : `no ${missingPath} · ${getStepTitle(step)}`
    lineMarks.set(index, { variant: step.outcome === 'denied' ? 'denied' : 'warned', label })
  }
  return lineMarks
}

function pathStartsWith(linePath: LinePath | null, prefix: ObjectPath): boolean {
  const path: (string | number)[] = []
  for (let node = linePath; node !== null; node = node.parent) path.unshift(node.element)
  return prefix.every((key, index) => String(path[index]) === String(key))
}
