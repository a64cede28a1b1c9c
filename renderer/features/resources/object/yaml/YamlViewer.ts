import { defaultKeymap } from '@codemirror/commands'
import { codeFolding, foldGutter, foldKeymap } from '@codemirror/language'
import { highlightSelectionMatches, openSearchPanel, search, searchKeymap } from '@codemirror/search'
import { Compartment, EditorState, type Extension } from '@codemirror/state'
import {
  Decoration,
  drawSelection,
  EditorView,
  GutterMarker,
  gutter,
  highlightActiveLine,
  highlightActiveLineGutter,
  hoverTooltip,
  keymap,
  lineNumbers,
} from '@codemirror/view'
import {
  baseYamlExtensions,
  HintWidget,
  TextEditor,
  viewportDecorations,
} from '#renderer/components/yaml/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import type { FieldDoc } from './fieldDocs.ts'

export interface ViewerOptions {
  readonly label: string
  /** Describes the field on a 1-based line. */
  readonly fieldDocAt: (line: number) => FieldDoc | null
  /** Returns the gutter text for a line: the managers of its field. */
  readonly managersAt: (line: number) => string
  readonly onLineChange: (line: number) => void
}

const managersCompartment = new Compartment()

/** A read-only YAML editor with folding, search and field documentation. */
export class YamlViewer extends TextEditor {
  readonly #options: ViewerOptions

  constructor(parent: HTMLElement, text: string, options: ViewerOptions) {
    super(parent, text, [managersCompartment.of([]), createExtensions(options)])
    this.#options = options
  }

  showManagers(isShown: boolean): void {
    this.view.dispatch({
      effects: managersCompartment.reconfigure(isShown ? createManagersGutter(this.#options) : []),
    })
  }

  openSearch(): void {
    this.view.focus()
    openSearchPanel(this.view)
  }
}

function createExtensions(options: ViewerOptions): Extension {
  return [
    baseYamlExtensions,
    EditorState.readOnly.of(true),
    EditorView.contentAttributes.of({
      'aria-label': options.label,
      'data-readonly-editor': '',
      tabindex: '0',
    }),
    lineNumbers(),
    foldGutter({ openText: '▾', closedText: '▸' }),
    codeFolding({ placeholderText: '…' }),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    drawSelection(),
    highlightSelectionMatches(),
    search({ top: true }),
    octalModeHints,
    hoverTooltip((view, position) => createDocsTooltip(view, position, options), { hoverTime: 350 }),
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

function createDocsTooltip(view: EditorView, position: number, { fieldDocAt }: ViewerOptions) {
  const line = view.state.doc.lineAt(position)
  const fieldDoc = fieldDocAt(line.number)
  if (fieldDoc === null || fieldDoc.description === '') return null
  return {
    pos: line.from + (line.text.length - line.text.trimStart().length),
    above: true,
    create: () => {
      const dom = document.createElement('div')
      dom.className = 'note'
      const header = document.createElement('div')
      header.className = 'noteHead'
      header.textContent = escapeHidden(
        fieldDoc.type === '' ? fieldDoc.path : `${fieldDoc.path} · ${fieldDoc.type}`,
      )
      const body = document.createElement('div')
      body.textContent = escapeHidden(fieldDoc.description)
      dom.append(header, body)
      return { dom }
    },
  }
}

class ManagersMarker extends GutterMarker {
  readonly #text: string

  constructor(text: string) {
    super()
    this.#text = text
  }

  override eq(other: GutterMarker): boolean {
    return other instanceof ManagersMarker && other.#text === this.#text
  }

  override toDOM(): Node {
    return document.createTextNode(escapeHidden(this.#text))
  }
}

/** Shows each line's field managers, like `git blame`, unless they are the same as on the previous line. */
function createManagersGutter({ managersAt }: ViewerOptions): Extension {
  return gutter({
    class: 'blame',
    lineMarker: (view, block) => {
      const lineNumber = view.state.doc.lineAt(block.from).number
      const text = managersAt(lineNumber)
      return text === '' || (lineNumber > 1 && managersAt(lineNumber - 1) === text)
        ? null
        : new ManagersMarker(text)
    },
    lineMarkerChange: update => update.docChanged || update.viewportChanged,
    initialSpacer: () => new ManagersMarker('kube-controller-manager'),
  })
}

const fileModePattern = /^\s*(?:- )?(?:defaultMode|mode): (\d+)$/

/** Shows the octal form after each file mode, since the API stores modes in decimal. */
const octalModeHints = viewportDecorations(({ text, to }) => {
  const mode = fileModePattern.exec(text)?.[1]
  if (mode === undefined) return undefined
  const widget = new HintWidget(`(0${Number(mode).toString(8)})`, { className: 'mode' })
  return Decoration.widget({ widget, side: 1 }).range(to)
})
