import { expect, it } from 'vitest'
import type { Work } from '#shared/ipc/index.ts'
import { describeActiveWork } from './activeWork.ts'

const target = { context: 'config#prod', namespace: 'shop', pod: 'web-0' }
const run = { ...target, title: 'Drain node-1' }
const transfer = { ...target, direction: 'fromContainer', source: '/var/log' }
const terminal = { ...target, kind: 'shell', node: 'node-1' }
const forward = {
  ...target,
  kind: 'Service',
  ref: { namespace: 'shop', name: 'web' },
  ports: [{ local: 8080 }],
}

const describeWork = (work: Partial<Record<keyof Work, readonly object[]>>) =>
  describeActiveWork({ runs: [], transfers: [], terminals: [], forwards: [], ...work } as Work, () => 'prod')
const inPhases = (item: object, ...phases: readonly string[]) => phases.map(phase => ({ ...item, phase }))

it('lists each active item with its context', () => {
  expect(
    describeWork({
      forwards: inPhases(forward, 'waiting'),
      terminals: [...inPhases(terminal, 'open'), { ...terminal, kind: 'node', phase: 'connecting' }],
      transfers: [
        ...inPhases(transfer, 'running'),
        { ...transfer, direction: 'toContainer', phase: 'running' },
      ],
      runs: inPhases(run, 'running'),
    }),
  ).toEqual([
    'Change: Drain node-1 (prod)',
    'Download from shop/web-0: /var/log (prod)',
    'Upload to shop/web-0: /var/log (prod)',
    'Terminal in shop/web-0 (prod)',
    'Terminal on Node node-1 (prod)',
    'Port forward 8080 to Service shop/web (prod)',
  ])
})

it('ignores work that has ended', () => {
  expect(
    describeWork({
      runs: inPhases(run, 'done', 'cancelled', 'failed'),
      transfers: inPhases(transfer, 'done', 'cancelled', 'failed'),
      terminals: inPhases(terminal, 'ended', 'lost', 'failed'),
      forwards: inPhases(forward, 'stopped', 'failed'),
    }),
  ).toEqual([])
})

it('limits the list to 8 lines, ending with the number of omitted items', () => {
  const lines = describeWork({ terminals: inPhases(terminal, ...Array<string>(20).fill('open')) })
  expect([lines.length, lines.at(-1)]).toEqual([8, '13 more'])
})

it('marks invisible characters in a file name', () => {
  const [line] = describeWork({ transfers: inPhases({ ...transfer, source: '/a\u202eb' }, 'running') })
  expect(line).toContain('/a⟨U+202E⟩b')
})
