import {
  type EditorState,
  type Extension,
  RangeSet,
  StateEffect,
  StateField,
  type Text,
} from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  gutter,
  hoverTooltip,
  type Tooltip,
} from '@codemirror/view'

export type ProblemSeverity = 'error' | 'warning' | 'note'

/** A problem with its offsets in the document. */
export interface ProblemRange {
  readonly severity: ProblemSeverity
  readonly message: string
  readonly from: number
  readonly to: number
}

interface ProblemState {
  readonly problems: readonly ProblemRange[]
  readonly decorations: DecorationSet
  readonly markers: RangeSet<GutterMarker>
}

const setProblems = StateEffect.define<readonly ProblemRange[]>()

export function showProblems(view: EditorView, problems: readonly ProblemRange[]): void {
  view.dispatch({ effects: setProblems.of(problems) })
}

/** Maps problem ranges through edits until new problems are set. */
const problemField = StateField.define<ProblemState>({
  create: () => ({ problems: [], decorations: Decoration.none, markers: RangeSet.empty }),
  update: (current, { effects, changes, docChanged, state }) => {
    for (const effect of effects)
      if (effect.is(setProblems)) return createProblemState(effect.value, state.doc)
    if (!docChanged) return current
    const problems = current.problems.map(problem => ({
      ...problem,
      from: changes.mapPos(problem.from, 1),
      to: Math.max(changes.mapPos(problem.from, 1), changes.mapPos(problem.to, -1)),
    }))
    return { problems, decorations: current.decorations.map(changes), markers: current.markers.map(changes) }
  },
  provide: field => EditorView.decorations.from(field, ({ decorations }) => decorations),
})

export function getProblems(state: EditorState): readonly ProblemRange[] {
  return state.field(problemField).problems
}

const severityClasses = { error: 'isError', warning: 'isWarning', note: 'isNote' } as const
const severityOrder: readonly ProblemSeverity[] = ['note', 'warning', 'error']

class Marker extends GutterMarker {
  readonly severity: ProblemSeverity

  constructor(severity: ProblemSeverity) {
    super()
    this.severity = severity
  }

  override eq(other: GutterMarker): boolean {
    return other instanceof Marker && other.severity === this.severity
  }

  override toDOM(): Node {
    const mark = document.createElement('span')
    mark.className = `problemMark ${severityClasses[this.severity]}`
    // Each severity has a distinct shape, so that it does not rely on color.
    mark.textContent = { error: '■', warning: '▲', note: '●' }[this.severity]
    return mark
  }
}

function createProblemState(problems: readonly ProblemRange[], doc: Text): ProblemState {
  const severityByLine = new Map<number, ProblemSeverity>()
  const ranges = problems.flatMap(({ severity, from, to }) => {
    const start = doc.lineAt(from).from
    const existing = severityByLine.get(start)
    if (existing === undefined || severityOrder.indexOf(severity) > severityOrder.indexOf(existing))
      severityByLine.set(start, severity)
    const mark = Decoration.mark({ class: `problem ${severityClasses[severity]}` })
    return from < to ? [mark.range(from, to)] : []
  })
  const gutterMarks = [...severityByLine].map(([start, severity]) => new Marker(severity).range(start))
  return {
    problems,
    decorations: Decoration.set(ranges, true),
    markers: RangeSet.of(gutterMarks, true),
  }
}

/** Moves the cursor to the next or previous problem, wrapping around. */
export function goToProblem(view: EditorView, direction: 1 | -1): ProblemRange | null {
  const problems = getProblems(view.state)
  const { head } = view.state.selection.main
  const next =
    direction === 1
      ? (problems.find(problem => problem.from > head) ?? problems[0])
      : (problems.findLast(problem => problem.from < head) ?? problems.at(-1))
  if (next === undefined) return null
  view.dispatch({ selection: { anchor: next.from }, scrollIntoView: true, userEvent: 'select' })
  view.focus()
  return next
}

/** Shows the messages of the problems under the pointer. */
const tooltip = hoverTooltip(
  (view, position): Tooltip | null => {
    const problems = getProblems(view.state).filter(({ from, to }) => from <= position && to >= position)
    const [first] = problems
    if (first === undefined) return null
    return { pos: first.from, end: first.to, above: true, create: () => ({ dom: renderTooltip(problems) }) }
  },
  { hideOnChange: true },
)

function renderTooltip(problems: readonly ProblemRange[]): HTMLElement {
  const container = document.createElement('div')
  container.className = 'note'
  for (const { message, severity } of problems) {
    const line = container.appendChild(document.createElement('div'))
    line.className = `problemNote ${severityClasses[severity]}`
    line.textContent = message
  }
  return container
}

const problemTheme = EditorView.theme({
  '.problem': { textDecorationLine: 'underline', textDecorationStyle: 'wavy', textUnderlineOffset: '3px' },
  '.problem.isError': { textDecorationColor: 'var(--bad)' },
  '.problem.isWarning': { textDecorationColor: 'var(--warning)' },
  '.problem.isNote': { textDecorationColor: 'var(--text-3)', textDecorationStyle: 'dotted' },
  '.problemGutter': { width: '18px' },
  '.problemGutter .cm-gutterElement': { textAlign: 'center', fontSize: '9px', cursor: 'default' },
  '.problemMark.isError, .problemNote.isError': { color: 'var(--bad)' },
  '.problemMark.isWarning, .problemNote.isWarning': { color: 'var(--warning)' },
  '.problemMark.isNote': { color: 'var(--text-3)' },
})

export const problemMarks: Extension = [
  problemField,
  gutter({ class: 'problemGutter', markers: view => view.state.field(problemField).markers }),
  tooltip,
  problemTheme,
]
