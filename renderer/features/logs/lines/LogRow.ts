import type { LogEntry, LogNotice, PodLogLine } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { cutText, formatBytes } from '#shared/text/index.ts'
import {
  countHiddenChars,
  getFieldText,
  type LineRenderOptions,
  levelLabels,
  maxRenderedLength,
} from './cells.ts'
import styles from './Lines.module.css'
import spanStyles from './Spans.module.css'
import { type Segment, splitSegments } from './segments.ts'
import { formatLogTime } from './times.ts'

export interface LineHighlights {
  readonly isActive: boolean
  readonly isSelected: boolean
  readonly isCurrentMatch: boolean
  /** Set only on the first line after the view was cleared. */
  readonly clearedLabel: string | null
}

/** A reusable DOM row for one log line. Its nodes are updated only when their content changes. */
export class LogRow {
  readonly element = createGridElement('line', 'row')
  readonly #time = createGridElement('time')
  readonly #source = createGridElement('source')
  readonly #gutter = createGridElement('gutter')
  readonly #text = createGridElement('text')
  readonly #fields: readonly HTMLElement[]
  readonly #notice = createGridElement('noticeText')
  readonly #options: LineRenderOptions
  #entry: LogEntry | undefined
  /** Empty until the first render. */
  #layout: 'line' | 'fields' | 'notice' | 'blank' | '' = ''
  #index = -1
  #className = ''
  #timeText = ''

  constructor(options: LineRenderOptions) {
    this.#options = options
    this.#fields = options.columns.map(() => createGridElement('field'))
  }

  get index(): number {
    return this.#index
  }

  get entry(): LogEntry | undefined {
    return this.#entry
  }

  show(index: number, entry: LogEntry | undefined, id: string, now: number): void {
    if (index !== this.#index) {
      this.#index = index
      this.element.id = id
      this.element.setAttribute('aria-rowindex', String(index + 1))
    }
    if (this.#isUpToDate(entry)) return
    this.#entry = entry
    if (entry === undefined) this.#setLayout('blank')
    else if (entry.type === 'notice') this.#showNotice(entry)
    else this.#showLine(entry, now)
  }

  setHighlights({ isActive, isSelected, isCurrentMatch, clearedLabel }: LineHighlights): void {
    const entry = this.#entry
    const className = [
      styles.line,
      entry?.type === 'line' && entry.level !== null ? styles[entry.level] : '',
      entry?.type === 'notice' ? `${styles.notice} ${styles[entry.tone]}` : '',
      entry?.type === 'line' && entry.isContext ? styles.context : '',
      isSelected ? styles.selected : '',
      isActive ? styles.active : '',
      isCurrentMatch ? styles.currentMatch : '',
      clearedLabel !== null ? styles.cleared : '',
    ]
      .filter(name => name !== '')
      .join(' ')
    if (className === this.#className) return
    this.#className = className
    this.element.className = className
    this.element.setAttribute('aria-selected', String(isSelected))
    if (clearedLabel === null) this.element.removeAttribute('data-cleared')
    else this.element.setAttribute('data-cleared', clearedLabel)
  }

  /** Refreshes a relative timestamp. */
  refreshTime(now: number): void {
    if (this.#entry?.type === 'line') this.#showTime(this.#entry, now)
  }

  /** Returns the index of the column that contains an element, or null. */
  columnOf(element: Element): number | null {
    const index = this.#fields.findIndex(field => field.contains(element))
    return index < 0 ? null : index
  }

  #isUpToDate(entry: LogEntry | undefined): boolean {
    const current = this.#entry
    if (this.#layout === '' || current?.seq !== entry?.seq) return false
    if (current?.type !== 'line' || entry?.type !== 'line') return true
    return current.isMatch === entry.isMatch && current.isContext === entry.isContext
  }

  #showNotice(entry: LogNotice): void {
    this.#setLayout('notice')
    const { source } = entry
    const { showSources, sourceTags } = this.#options
    const name = source === null || !showSources ? '' : (sourceTags.get(source)?.label ?? '')
    this.#notice.textContent = escapeHidden(name === '' ? entry.text : `${name}: ${entry.text}`)
  }

  #showLine(entry: PodLogLine, now: number): void {
    const options = this.#options
    this.#setLayout(options.columns.length > 0 && entry.fields !== null ? 'fields' : 'line')
    if (options.timeFormat !== 'off') this.#showTime(entry, now)
    const tag = options.sourceTags.get(entry.source)
    if (options.showSources) {
      setText(this.#source, escapeHidden(tag?.label ?? ''))
      this.#source.title = escapeHidden(tag?.title ?? '')
      this.#source.style.setProperty('--source', `var(--source-${tag?.color ?? 0})`)
    }
    const level = entry.level === null ? '' : levelLabels[entry.level]
    if (this.#gutter.ariaLabel !== level) this.#gutter.ariaLabel = level
    if (this.#layout === 'fields') this.#showFields(entry)
    else this.#showText(entry)
  }

  #showTime(entry: PodLogLine, now: number): void {
    const text = formatLogTime(entry.time, this.#options.timeFormat, now)
    if (text === this.#timeText) return
    this.#timeText = text
    setText(this.#time, text)
  }

  #showFields(entry: PodLogLine): void {
    for (const [index, key] of this.#options.columns.entries()) {
      const field = this.#fields[index]
      if (field === undefined) continue
      const text = getFieldText(entry, key)
      const matches = entry.isMatch ? (this.#options.findMatches?.(text) ?? []) : []
      setSegments(field, splitSegments(text, [], matches))
    }
  }

  #showText(entry: PodLogLine): void {
    const text = cutText(entry.text, maxRenderedLength)
    const matches = entry.isMatch ? (this.#options.findMatches?.(text) ?? []) : []
    setSegments(this.#text, splitSegments(text, entry.spans, matches))
    const hiddenLength = countHiddenChars(entry)
    if (hiddenLength === 0) return
    const expander = document.createElement('span')
    expander.className = styles.truncated ?? ''
    expander.dataset.truncated = ''
    expander.textContent = `show all (${formatBytes(entry.text.length + entry.truncatedLength)})`
    this.#text.append(expander)
  }

  #setLayout(layout: 'line' | 'fields' | 'notice' | 'blank'): void {
    if (layout === this.#layout) return
    this.#layout = layout
    const { timeFormat, showSources } = this.#options
    const leadingCells = [
      ...(timeFormat === 'off' ? [] : [this.#time]),
      ...(showSources ? [this.#source] : []),
      this.#gutter,
    ]
    switch (layout) {
      case 'line':
        this.element.replaceChildren(...leadingCells, this.#text)
        return
      case 'fields':
        this.element.replaceChildren(...leadingCells, ...this.#fields)
        return
      case 'notice':
        this.element.replaceChildren(this.#notice)
        return
      case 'blank':
        this.element.replaceChildren()
    }
  }
}

function createGridElement(name: string, role = 'gridcell'): HTMLElement {
  const element = document.createElement('div')
  element.className = styles[name] ?? ''
  element.setAttribute('role', role)
  return element
}

function setText(element: HTMLElement, text: string): void {
  const { firstChild } = element
  if (firstChild instanceof Text && element.childNodes.length === 1) {
    if (firstChild.data !== text) firstChild.data = text
  } else element.textContent = text
}

/** Most lines are plain text, which needs no child elements. */
function setSegments(element: HTMLElement, segments: readonly Segment[]): void {
  const [first] = segments
  if (segments.length <= 1 && (first === undefined || first.classes.length === 0)) {
    setText(element, first?.text ?? '')
    return
  }
  element.replaceChildren(
    ...segments.map(({ text, classes, color, background }) => {
      if (classes.length === 0) return text
      const span = document.createElement(classes.includes('match') ? 'mark' : 'span')
      span.className = classes.map(name => spanStyles[name] ?? styles[name] ?? '').join(' ')
      if (color !== undefined) span.style.setProperty('--span-color', `var(--ansi-${color})`)
      if (background !== undefined) span.style.setProperty('--span-background', `var(--ansi-${background})`)
      span.textContent = text
      return span
    }),
  )
}
