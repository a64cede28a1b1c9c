import { Box } from 'lucide-react'
import { expect, it } from 'vitest'
import type { GraphGroup } from '../model.ts'
import { buildOutlineRows } from './rows.ts'

const status = { text: '', tone: null }

/** A group from text such as `a>b c~b`, where `~` is a dashed edge. */
function parseGroup(text: string, title: string | null = null): GraphGroup {
  const parts = text.split(' ')
  const ids = new Set(text.split(/[ >~]/).filter(Boolean))
  return {
    id: title ?? '',
    header: title === null ? null : { title, caption: '', status, summary: '' },
    isExpanded: ids.size > 0,
    nodes: [...ids].map(id => ({ id, icon: Box, caption: '', title: id, status })),
    edges: parts.flatMap(part => {
      const [from = '', to] = part.split(/[>~]/)
      return to === undefined ? [] : [{ from, to, label: '', isDashed: part.includes('~'), isFailing: false }]
    }),
  }
}

/** Formats each row as `id position/siblingCount`, with one leading dash per level of nesting. */
const formatRows = (groups: readonly GraphGroup[], collapsed: readonly string[] = []) =>
  buildOutlineRows(groups, new Set(collapsed)).map(
    row => `${'-'.repeat(row.level - 1)}${row.id} ${row.position}/${row.siblingCount}`,
  )

it('lists each group with its nodes, and counts siblings under their own parent', () => {
  expect(formatRows([parseGroup('a>b a>c b>d', 'G'), parseGroup('', 'H')])).toEqual([
    'G 1/2',
    '-a 1/1',
    '--b 1/2',
    '---d 1/1',
    '--c 2/2',
    'H 2/2',
  ])
})

it('hides all descendants of a collapsed row', () => {
  expect(formatRows([parseGroup('a>b a>c b>d d>e')], ['b'])).toEqual(['a 1/1', '-b 1/2', '-c 2/2'])
})

it('prefers a solid edge over a dashed edge when choosing the parent', () => {
  expect(formatRows([parseGroup('service~pod set>pod')])).toEqual(['service 1/2', 'set 2/2', '-pod 1/1'])
})

it.each(['a>a', 'a>b b>a', 'a>b b>c c>a c>d', 'a>b b~a c>d d>c d~a'])(
  'lists each node of the cycle %s once',
  text => {
    const cyclic = parseGroup(text)
    const ids = buildOutlineRows([cyclic], new Set()).map(({ id }) => id)
    expect(ids.sort()).toEqual(cyclic.nodes.map(({ id }) => id).sort())
  },
)

it('records the parent of each row', () => {
  expect(buildOutlineRows([parseGroup('a>b', 'G')], new Set()).map(({ parent }) => parent)).toEqual([
    null,
    'G',
    'a',
  ])
})
