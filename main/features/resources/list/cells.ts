import type { ReceivedColumn, ReceivedItem } from '#main/cluster/watch/index.ts'
import type { Cell, Column } from '#shared/ipc/index.ts'
import { type KindInfo, kindInfoForResource } from '#shared/kinds/index.ts'
import { formatAge, parseAge, parseAgo, type Resource } from '#shared/kube/index.ts'

/** Limit per column. A column with more distinct values is unlikely to benefit from interning. */
const maxInternedStrings = 4000

/**
 * Converts Table API cells for storage. Ages become timestamps, so that they keep updating, and strings are
 * interned.
 */
export class CellReader {
  readonly columns: readonly Column[]
  readonly names: readonly string[] // Lowercase column names.
  /** A duration column that counts up while another column has a given value, as for a running Job. */
  readonly #liveAgeWhile: KindInfo['liveAgeWhile']
  readonly #isAgeColumn: readonly boolean[]
  readonly #creationColumn: number
  readonly #durationColumn: number
  readonly #statusColumn: number
  readonly #columnPools: readonly Map<string, string>[]
  readonly #sharedPool = new Map<string, string>()

  constructor(resource: Resource, columns: readonly ReceivedColumn[]) {
    const { ageColumns = [], liveAgeWhile } = kindInfoForResource(resource) ?? {}
    this.#liveAgeWhile = liveAgeWhile
    const names = columns.map(({ name }) => name.toLowerCase())
    this.names = names
    const ageNames = ['age', 'last seen', 'first seen', ...ageColumns]
    // The Created At column of RBAC kinds and CRDs has the type `date` but contains a timestamp.
    this.#isAgeColumn = names.map(
      (name, index) => ageNames.includes(name) || (columns[index]?.type === 'date' && name !== 'created at'),
    )
    this.#creationColumn = names.indexOf('age')
    this.#durationColumn = liveAgeWhile ? names.indexOf(liveAgeWhile.age) : -1
    this.#statusColumn = liveAgeWhile ? names.indexOf(liveAgeWhile.column) : -1
    this.#columnPools = columns.map(() => new Map())
    this.columns = columns.map(({ name, type, description, priority }, index) => ({
      name,
      description,
      priority,
      type: this.#isAgeColumn[index] ? 'date' : toColumnType(type),
    }))
  }

  /**
   * @param now when the cells were received, in milliseconds since the epoch
   * @returns `previous` itself if nothing visibly changed
   */
  read(item: ReceivedItem, now: number, previous: readonly Cell[] | undefined): readonly Cell[] {
    let isSame = previous !== undefined && previous.length === this.columns.length
    const cells = new Array<Cell>(this.columns.length)
    for (let index = 0; index < cells.length; index++) {
      const before = previous?.[index]
      const cell = this.#readCell(item, index, now)
      const isUnchanged = before !== undefined && isVisiblyEqual(before, cell, now)
      cells[index] = isUnchanged ? before : cell
      if (!isUnchanged) isSame = false
    }
    return isSame && previous !== undefined ? previous : cells
  }

  /** Interns a common string that is not a cell, such as a namespace. */
  intern(text: string): string {
    return intern(this.#sharedPool, text)
  }

  #readCell(item: ReceivedItem, index: number, now: number): Cell {
    const value = item.cells[index]
    if (index === this.#creationColumn && item.created > 0) return item.created
    if (typeof value === 'number' || typeof value === 'boolean') return value
    if (value === null || value === undefined) return null
    const pool = this.#columnPools[index] ?? this.#sharedPool
    if (typeof value !== 'string') return intern(pool, JSON.stringify(value))
    if (value === item.name) return item.name
    if (this.#isAgeColumn[index]) return ageToTimestamp(value, item.created, now) ?? intern(pool, value)
    if (index === this.#durationColumn && item.cells[this.#statusColumn] === this.#liveAgeWhile?.value) {
      const ageMs = parseAge(value)
      if (ageMs !== null) return { prefix: '', since: now - ageMs, suffix: '' }
    }
    const ago = parseAgo(value)
    if (ago !== null) return { prefix: intern(pool, ago.prefix), since: now - ago.ageMs, suffix: ago.suffix }
    return intern(pool, value)
  }
}

function intern(pool: Map<string, string>, text: string): string {
  const existing = pool.get(text)
  if (existing !== undefined) return existing
  if (pool.size < maxInternedStrings) pool.set(text, text)
  return text
}

/** Returns null if the text is not an age. */
function ageToTimestamp(text: string, createdAt: number, now: number): number | null {
  const ageMs = parseAge(text)
  if (ageMs === null) return null
  // Printed ages are rounded, so prefer the exact creation time if it matches.
  return createdAt > 0 && formatAge(now - createdAt) === text ? createdAt : now - ageMs
}

/** Compares ages by their displayed text, to keep the earlier and more precise timestamp. */
function isVisiblyEqual(before: Cell, after: Cell, now: number): boolean {
  if (before === after) return true
  if (typeof before !== 'object' || typeof after !== 'object' || before === null || after === null)
    return false
  return (
    before.prefix === after.prefix &&
    before.suffix === after.suffix &&
    formatAge(now - before.since) === formatAge(now - after.since)
  )
}

function toColumnType(type: string): Column['type'] {
  return type === 'number' || type === 'integer' || type === 'boolean' ? type : 'string'
}

/** Returns the text used to filter and sort, without any age: `3 (5m ago)` becomes `3`. */
export function getCellText(cell: Cell): string {
  if (cell === null) return ''
  if (typeof cell === 'object') return cell.prefix.replace(/\s*\($/, '')
  return String(cell)
}
