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
