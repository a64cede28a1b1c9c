import { describe, expect, it } from 'vitest'
import { computeScope, createScopeContext } from '#shared/admission/inventory/matchScope.ts'
import { getSelectorError } from '#shared/admission/matching/selectorError.ts'
import { toLabelSelector } from '#shared/kube/index.ts'
import {
  describeNamespaceSelector,
  describeObjectSelector,
  formatSelectorQuery,
  readSelector,
  selectorMatches,
} from './selectors.ts'

const expression = (key: string, operator: string, ...values: string[]) => ({
  matchExpressions: [{ key, operator, values }],
})
const nameLabel = 'kubernetes.io/metadata.name'

describe('selector descriptions', () => {
  it.each([
    [undefined, 'all namespaces'],
    [{}, 'all namespaces'],
    [{ matchLabels: {} }, 'all namespaces'],
    ['not an object', 'all namespaces'],
    [expression('team', 'In', 'shop', 'payments'), 'namespaces with team in (shop, payments)'],
    [expression(nameLabel, 'NotIn', 'kube-system'), 'all namespaces except kube-system'],
    [expression(nameLabel, 'In', 'a'), 'namespace a'],
    [expression(nameLabel, 'In', 'a', 'b'), 'namespaces a, b'],
    [{ matchLabels: { [nameLabel]: 'a' } }, 'namespace a'],
    [expression('tier', 'Exists'), 'namespaces with label tier'],
    [expression('skip', 'DoesNotExist'), 'namespaces without label skip'],
    [expression('team', 'NotIn', 'a', 'b'), 'namespaces without team in (a, b)'],
    [
      {
        matchExpressions: ['kube-system', 'kyverno'].flatMap(
          namespace => expression(nameLabel, 'NotIn', namespace).matchExpressions,
        ),
      },
      'all namespaces except kube-system, kyverno',
    ],
    [
      { matchLabels: { team: 'web' }, ...expression(nameLabel, 'NotIn', 'a') },
      'namespaces with team=web, except a',
    ],
    [
      { matchLabels: { team: 'web' }, ...expression('skip', 'DoesNotExist') },
      'namespaces with team=web and without label skip',
    ],
    [expression('team', 'Near', 'a'), 'namespaces with team Near a'],
  ])('describes %j as %s', (selector, expected) => {
    expect(describeNamespaceSelector(readSelector(selector))).toBe(expected)
  })

  it('describes object selectors', () => {
    expect(describeObjectSelector(readSelector({}))).toBe('all objects')
    expect(describeObjectSelector(readSelector({ matchLabels: { app: 'web' } }))).toBe('objects with app=web')
  })
})

describe('selector matching', () => {
  it.each([
    [{}, {}, true],
    [{ matchLabels: { a: '1' } }, { a: '1', b: '2' }, true],
    [{ matchLabels: { a: '1' } }, { a: '2' }, false],
    [expression('a', 'NotIn', '0', '1'), {}, true],
    [expression('a', 'NotIn', '0', '1'), { a: '1' }, false],
    [expression('a', 'DoesNotExist'), {}, true],
    [expression('a', 'Exists'), { a: '' }, true],
    [expression('constructor', 'Exists'), {}, false],
    [expression('__proto__', 'Exists'), {}, null],
  ])('matching selector %j against labels %j returns %s', (selector, labels, expected) => {
    expect(selectorMatches(readSelector(selector), labels)).toBe(expected)
  })
})

it('formats a selector as a query parameter', () => {
  const selector = readSelector({
    matchLabels: { a: '1' },
    matchExpressions: [
      { key: 'b', operator: 'In', values: ['x', 'y'] },
      { key: 'c', operator: 'NotIn', values: ['z'] },
      { key: 'd', operator: 'Exists' },
      { key: 'e', operator: 'DoesNotExist' },
    ],
  })
  expect(formatSelectorQuery(selector)).toBe('a=1,b in (x,y),c notin (z),d,!e')
  expect(formatSelectorQuery(readSelector(expression('a', 'Near')))).toBeNull()
})

it.each([
  expression('a', 'Near', '1'),
  expression('a', 'NotIn'),
  expression('a', 'In'),
  expression('a', 'Exists', '1'),
  expression('a', 'DoesNotExist', '1'),
  expression('not a key', 'DoesNotExist'),
  expression('a', 'NotIn', 'not a value'),
  { matchLabels: { a: '-' } },
])('treats the selector %j as invalid when parsing, matching and formatting', rawSelector => {
  const selector = readSelector(rawSelector)
  expect(toLabelSelector(rawSelector).ok).toBe(false)
  expect(selectorMatches(selector, { a: '1' })).toBeNull()
  expect(formatSelectorQuery(selector)).toBeNull()
  expect(getSelectorError(selector)).toMatch(/Invalid value|not a valid label selector operator/)
  const cluster = { ...createScopeContext({ state: 'loading' }, { resources: [] }), namespaces: [] }
  expect(
    computeScope([{ namespaceSelector: selector, objectSelector: readSelector({}), rules: [] }], cluster),
  ).toMatchObject({
    namespaces: null,
    isAllNamespaces: false,
    currentSummary: expect.stringContaining('invalid namespaceSelector'),
  })
})
