import { describe, expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { findBestMatches, type PaletteItem, scoreItem, stabilizeOrder } from './palette.ts'

const item = (title: string, aliases: string[] = [], group: PaletteItem['group'] = 'Kinds'): PaletteItem => ({
  id: title,
  group,
  title,
  detail: '',
  aliases,
  run: () => undefined,
})
const items = [
  item('PodDisruptionBudgets', ['pdb', 'poddisruptionbudget']),
  item('Pods', ['po', 'pod']),
  item('PodTemplates', ['podtemplate']),
  item('ValidatingAdmissionPolicies', ['vap']),
  item('post-office', [], 'Objects'),
  item('CustomResourceDefinitions', ['crd', 'crds']),
]
const search = (text: string) => findBestMatches(items, text, 10).map(({ title }) => title)

describe('palette ranking', () => {
  it.each([
    ['po', 'Pods'],
    ['pdb', 'PodDisruptionBudgets'],
    ['vap', 'ValidatingAdmissionPolicies'],
    ['crd', 'CustomResourceDefinitions'],
    ['pods', 'Pods'],
    ['post', 'post-office'],
    ['admission', 'ValidatingAdmissionPolicies'],
    ['disrbud', 'PodDisruptionBudgets'],
  ])('given %s, ranks %s first', (text, title) => {
    expect(search(text)[0]).toBe(title)
  })

  it('returns all items for empty text and none if nothing matches', () => {
    expect(search('')).toHaveLength(items.length)
    expect(search('xyz')).toEqual([])
  })

  it.each([
    ['pdbu', true],
    ['poddisbudg', true],
    ['disrbud', true],
    ['bud', true],
    ['pbd', false],
    ['team', false],
    ['psn', false],
    ['udgets', true],
  ])('matching %j against PodDisruptionBudgets returns %s', (text, isFound) => {
    expect(scoreItem(item('PodDisruptionBudgets'), text) > 0).toBe(isFound)
    expect(scoreItem(item('PersistentVolumeClaims'), 'team')).toBe(0)
  })

  it('stays fast on a name with many possible abbreviations', () => {
    const startedAt = performance.now()
    expect(scoreItem(item('A'.repeat(253)), `${'a'.repeat(100)}b`)).toBe(0)
    reportBudget('palette.long-name', performance.now() - startedAt, 'ms', 500)
  })

  it("ranks a context's detail matches below name matches", () => {
    const context = (name: string, detail: string): PaletteItem => ({
      ...item(name, [], 'Contexts'),
      detail,
      isDetailSearchable: true,
    })
    const candidates = [
      context('prod', 'team-a · https://10.0.0.7:6443 · /home/me/kube/shop'),
      context('team-b', 'admin · https://10.0.0.8:6443'),
      item('Use dark theme', [], 'Actions'),
    ]
    const titles = (text: string) => findBestMatches(candidates, text, 10).map(({ title }) => title)
    expect(titles('team')).toEqual(['team-b', 'prod'])
    expect(titles('10.0.0.7')).toEqual(['prod'])
    expect(titles('kube/shop')).toEqual(['prod'])
    expect(titles('prod team-a')).toEqual(['prod'])
  })

  it.each(['Actions', 'Objects', 'Contexts'] as const)('does not fuzzy-match %s', group => {
    expect(scoreItem(item('Use dark theme', [], group), 'team')).toBe(0)
    expect(scoreItem(item('Use dark theme', [], group), 'dark')).toBeGreaterThan(0)
  })

  it('ranks an exact object match below an exact kind match and above a partial kind match', () => {
    const object = (name: string): PaletteItem => ({
      ...item(name, [], 'Objects'),
      object: { match: 'exact', contextName: 'prod' },
    })
    expect(
      findBestMatches([object('po'), ...items], 'po', 3)
        .map(({ title }) => title)
        .slice(0, 2),
    ).toEqual(['Pods', 'po'])
    expect(
      findBestMatches([...items, object('pods-a'), object('a')], 'podd', 2).map(({ title }) => title),
    ).toEqual(['pods-a', 'a'])
  })

  it('appends new results after the rows that are already shown', () => {
    const [a, b, c] = [item('a'), item('b'), item('c')]
    expect(stabilizeOrder([c, b, a], [a, b], false)).toEqual([a, b, c])
    expect(stabilizeOrder([c, b], [a, b], false)).toEqual([b, c])
    expect(stabilizeOrder([c, b], [a, b], true)).toEqual([a, b, c])
  })

  it('requires every word to match', () => {
    expect(scoreItem(item('Close tab'), 'tab close')).toBeGreaterThan(0)
    expect(scoreItem(item('Close tab'), 'tab open')).toBe(0)
  })
})
