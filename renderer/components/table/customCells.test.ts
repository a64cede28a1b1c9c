import { expect, it } from 'vitest'
import { areSameCells, type CustomCell, getContainerKey } from './customCells.ts'

const [first, second] = [{}, {}] as HTMLElement[] as [HTMLElement, HTMLElement]
const cell = (container: HTMLElement, node: string): CustomCell => ({ container, node })

it.each([
  ['empty lists', [], [], true],
  ['identical cells', [cell(first, 'a')], [cell(first, 'a')], true],
  ['different content', [cell(first, 'a')], [cell(first, 'b')], false],
  ['the same content in different containers', [cell(first, 'a')], [cell(second, 'a')], false],
  ['swapped containers', [cell(first, 'a'), cell(second, 'a')], [cell(second, 'a'), cell(first, 'a')], false],
  ['lists of different lengths', [cell(first, 'a')], [cell(first, 'a'), cell(second, 'b')], false],
])('compares %s', (_name, a, b, isSame) => {
  expect(areSameCells(a, b)).toBe(isSame)
  expect(areSameCells(b, a)).toBe(isSame)
})

it('gives each container a stable, unique key', () => {
  expect(getContainerKey(first)).toBe(getContainerKey(first))
  expect(getContainerKey(first)).not.toBe(getContainerKey(second))
})
