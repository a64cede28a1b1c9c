import type { ReactNode } from 'react'
import { getOrCreate } from '#shared/async/index.ts'

/** Custom cell content and the element to render it into. */
export interface CustomCell {
  readonly container: HTMLElement
  readonly node: ReactNode
}

/** Compares containers as well as content, because content can move with its row. */
export function areSameCells(a: readonly CustomCell[], b: readonly CustomCell[]): boolean {
  return (
    a.length === b.length &&
    a.every(({ node, container }, index) => node === b[index]?.node && container === b[index]?.container)
  )
}

const keys = new WeakMap<HTMLElement, string>()
let lastId = 0

/** Returns a stable React key for a container, so that its content keeps its state. */
export function getContainerKey(container: HTMLElement): string {
  return getOrCreate(keys, container, () => String(++lastId))
}
