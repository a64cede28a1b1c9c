import { defaultKeymap } from '@codemirror/commands'
import { codeFolding, foldGutter, foldKeymap } from '@codemirror/language'
import { highlightSelectionMatches, openSearchPanel, search, searchKeymap } from '@codemirror/search'
import { Compartment, EditorState, type Extension } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  GutterMarker,
  gutter,
  highlightActiveLine,
  highlightActiveLineGutter,
  hoverTooltip,
  keymap,
  lineNumbers,
  WidgetType,
} from '@codemirror/view'
import { baseYamlExtensions, TextEditor, viewportDecorations } from '#renderer/components/yaml/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import type { FieldNote } from './fieldNotes.ts'

export interface ViewerOptions {
  readonly label: string
  /** Describes the field on a 1-based line. */
  readonly noteAt: (line: number) => FieldNote | null
  /** Returns the gutter text for a line: the managers of its field. */
  readonly blameAt: (line: number) => string
  readonly onLineChange: (line: number) => void
}

const blameCompartment = new Compartment()

/** A read-only YAML editor with folding, search and field documentation. */
export class YamlViewer extends TextEditor {
  readonly #options: ViewerOptions

  constructor(parent: HTMLElement, text: string, options: ViewerOptions) {
    super(parent, text, [blameCompartment.of([]), createExtensions(options)])
    this.#options = options
  }

  setBlame(isShown: boolean): void {
    this.view.dispatch({
      effects: blameCompartment.reconfigure(isShown ? createBlameGutter(this.#options) : []),
    })
  }

  find(): void {
    this.view.focus()
    openSearchPanel(this.view)
  }
}

function createExtensions(options: ViewerOptions): Extension {
  return [
    baseYamlExtensions,
    EditorState.readOnly.of(true),
    EditorView.contentAttributes.of({ 'aria-label': options.label, 'data-reads-only': '', tabindex: '0' }),
    lineNumbers(),
    foldGutter({ openText: '▾', closedText: '▸' }),
    codeFolding({ placeholderText: '…' }),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    drawSelection(),
    highlightSelectionMatches(),
    search({ top: true }),
    fileModes,
    hoverTooltip((view, position) => createNoteTooltip(view, position, options), { hoverTime: 350 }),
    EditorView.updateListener.of(update => {
      if (update.selectionSet || update.docChanged) options.onLineChange(getCursorLine(update.view))
    }),
    // Tab is left unbound so that it moves focus out of the read-only editor.
    keymap.of([...searchKeymap, ...foldKeymap, ...defaultKeymap]),
  ]
}

function getCursorLine(view: EditorView): number {
  return view.state.doc.lineAt(view.state.selection.main.head).number
}

function createNoteTooltip(view: EditorView, position: number, { noteAt }: ViewerOptions) {
  const line = view.state.doc.lineAt(position)
  const note = noteAt(line.number)
  if (note === null || note.description === '') return null
  return {
    pos: line.from + (line.text.length - line.text.trimStart().length),
    above: true,
    create: () => {
      const dom = document.createElement('div')
      dom.className = 'note'
      const header = document.createElement('div')
      header.className = 'noteHead'
      header.textContent = visibleText(note.type === '' ? note.path : `${note.path} · ${note.type}`)
      const body = document.createElement('div')
      body.textContent = visibleText(note.description)
      dom.append(header, body)
      return { dom }
    },
  }
}

class BlameMarker extends GutterMarker {
  readonly #text: string

  constructor(text: string) {
    super()
    this.#text = text
  }

  override eq(other: GutterMarker): boolean {
    return other instanceof BlameMarker && other.#text === this.#text
  }

  override toDOM(): Node {
    return document.createTextNode(visibleText(this.#text))
  }
}

/** Shows each line's field managers, like `git blame`, unless they are the same as on the previous line. */
function createBlameGutter({ blameAt }: ViewerOptions): Extension {
  return gutter({
    class: 'blame',
    lineMarker: (view, block) => {
      const lineNumber = view.state.doc.lineAt(block.from).number
      const text = blameAt(lineNumber)
      return text === '' || (lineNumber > 1 && blameAt(lineNumber - 1) === text)
        ? null
        : new BlameMarker(text)
    },
    lineMarkerChange: update => update.docChanged || update.viewportChanged,
    initialSpacer: () => new BlameMarker('kube-controller-manager'),
  })
}

class FileModeWidget extends WidgetType {
  readonly #text: string

  constructor(text: string) {
    super()
    this.#text = text
  }

  override eq(other: WidgetType): boolean {
    return other instanceof FileModeWidget && other.#text === this.#text
  }

  override toDOM(): HTMLElement {
    const element = document.createElement('span')
    element.className = 'mode'
    element.textContent = this.#text
    return element
  }
}

const fileModePattern = /^\s*(?:- )?(?:defaultMode|mode): (\d+)$/

/** Shows the octal form after each file mode, since the API stores modes in decimal. */
const fileModes = viewportDecorations(decorateFileModes)

function decorateFileModes(view: EditorView): DecorationSet {
  const marks = []
  for (const { from, to } of view.visibleRanges) {
    for (let position = from; position <= to; ) {
      const line = view.state.doc.lineAt(position)
      const mode = fileModePattern.exec(line.text)?.[1]
      if (mode !== undefined) {
        const widget = new FileModeWidget(`(0${Number(mode).toString(8)})`)
        marks.push(Decoration.widget({ widget, side: 1 }).range(line.to))
      }
      position = line.to + 1
    }
  }
  return Decoration.set(marks)
}
