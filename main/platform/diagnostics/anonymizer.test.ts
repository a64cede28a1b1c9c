import { expect, it, vi } from 'vitest'
import { Anonymizer } from './anonymizer.ts'

it('anonymizes names added later, matching the longest first', () => {
  const anonymizer = new Anonymizer()
  anonymizer.add('context', 'prod')
  expect(anonymizer.anonymizeText('prod and prod-east')).toMatch(/^context-\w{8} and prod-east$/)
  anonymizer.add('context', 'prod-east')
  expect(anonymizer.anonymizeText('prod and prod-east')).toMatch(/^context-\w{8} and context-\w{8}$/)
})

it('builds the name pattern only once', () => {
  const anonymizer = new Anonymizer()
  for (let index = 0; index < 500; index++) anonymizer.add('namespace', `team-${index}`)
  // Building the pattern sorts all names, so each sort of a long array is one build.
  const sort = vi.spyOn(Array.prototype, 'sort')
  for (let index = 0; index < 100; index++) anonymizer.anonymizeText(`in team-${index}`)
  expect(sort.mock.contexts.filter(list => Array.isArray(list) && list.length > 400)).toHaveLength(1)
  sort.mockRestore()
})

it.each(['fd00::7', 'fd00::', 'fd00:1:2:3:4:5:6:7', '::ffff:10.0.0.7', 'fd00::7%eth0', '::fd00'])(
  'hides the address %s',
  address => {
    for (const template of [
      'X',
      'https://[X]:6443/api',
      'ECONNREFUSED X:16443',
      'at X.',
      'dial:X: timeout',
      'X/64',
    ])
      expect(new Anonymizer().anonymizeText(template.replace('X', address))).not.toMatch(/fd00|7|eth0/)
  },
)

it.each(['2026-01-02T03:04:05.678Z', 'system:node:a', 'cli.js:10:20', '[::1]:80', 'node::Start'])(
  'keeps %s',
  text => {
    expect(new Anonymizer().anonymizeText(text)).toBe(text)
  },
)
