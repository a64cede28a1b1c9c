import type { ReactNode } from 'react'

/** Custom cell content and the element to render it into. */
export interface OwnCell {
  readonly place: HTMLElement
  readonly node: ReactNode
}

/** Compares containers as well as content, because content can move with its row. */
export function areSameCells(a: readonly OwnCell[], b: readonly OwnCell[]): boolean {
  return (
    a.length === b.length &&
    a.every(({ node, place }, index) => node === b[index]?.node && place === b[index]?.place)
  )
}

const keys = new WeakMap<HTMLElement, string>()
let given = 0

/** Returns a stable React key for a container, so that its content keeps its state. */
export function keyOfPlace(place: HTMLElement): string {
  const key = keys.get(place) ?? String(++given)
  keys.set(place, key)
  return key
}
