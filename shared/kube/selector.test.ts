import { describe, expect, test } from 'vitest'
import {
  matchesFields,
  matchesLabels,
  parseFieldSelector,
  parseLabelSelector,
  printLabelSelector,
  toLabelSelector,
} from './index.ts'

const labels = { app: 'web', tier: '', 'example.com/size': '12', in: 'x' }

describe('label selectors', () => {
  test.each([
    ['', true],
    ['app', true],
    ['!app', false],
    ['!absent', true],
    ['app=web', true],
    ['app==web', true],
    ['app = web , tier', true],
    ['app!=web', false],
    ['absent!=web', true],
    ['app in (web,db)', true],
    ['app notin (web, db)', false],
    ['absent notin (web)', true],
    ['absent in (web)', false],
    ['tier=', true],
    ['tier in ()', true],
    ['tier in (,a)', true],
    ['example.com/size>11', true],
    ['example.com/size<12', false],
    ['app>1', false],
    ['in=x', true],
    ['in in (x)', true],
  ])('evaluates %j to %s', (text, expected) => {
    const parsed = parseLabelSelector(text)
    if (!parsed.ok) throw new Error(parsed.problem.message)
    expect(matchesLabels(parsed.selector, labels)).toBe(expected)
    expect(parseLabelSelector(printLabelSelector(parsed.selector))).toEqual(parsed)
  })

  test.each([
    ['app=web,', 8],
    [',app', 0],
    ['app=web tier', 8],
    ['app in web', 7],
    ['app in (web', 11],
    ['app>x', 4],
    ['-app', 0],
    ['app=-x', 4],
    ['Example.com/size', 0],
    ['a/b/c', 0],
    ['app=web,!', 9],
  ])('rejects %j at offset %i', (text, offset) => {
    const parsed = parseLabelSelector(text)
    expect(parsed.ok ? 'accepted' : parsed.problem.offset).toBe(offset)
  })

  test('does not treat Object.prototype members as labels', () => {
    const parsed = parseLabelSelector('constructor')
    expect(parsed.ok && matchesLabels(parsed.selector, {})).toBe(false)
  })

  test('converts matchLabels and matchExpressions', () => {
    const parsed = toLabelSelector({
      matchLabels: { app: 'web' },
      matchExpressions: [
        { key: 'tier', operator: 'Exists' },
        { key: 'x', operator: 'NotIn', values: ['a', 'b'] },
      ],
    })
    expect(parsed.ok && printLabelSelector(parsed.selector)).toBe('app=web,tier,x notin (a,b)')
    expect(toLabelSelector({ matchExpressions: [{ key: 'a', operator: 'in' }] }).ok).toBe(false)
    expect(toLabelSelector({ matchExpressions: [{ key: 'a', operator: 'In' }] }).ok).toBe(false)
  })
})

describe('field selectors', () => {
  const values = new Map([
    ['metadata.name', 'a,b'],
    ['status.phase', 'Running'],
  ])
  test.each([
    ['', true],
    ['status.phase=Running', true],
    ['status.phase==Running', true],
    ['status.phase!=Running', false],
    ['metadata.name=a\\,b,status.phase=Running', true],
    ['spec.nodeName=', true],
    [',status.phase=Running,', true],
  ])('evaluates %j to %s', (text, expected) => {
    const parsed = parseFieldSelector(text)
    if (!parsed.ok) throw new Error(parsed.problem.message)
    expect(matchesFields(parsed.selector, field => values.get(field) ?? '')).toBe(expected)
  })

  test.each([
    ['status.phase', 0],
    ['a=b,=c', 4],
    ['a=b=c', 3],
    ['a=b\\', 3],
    ['a=b\\c', 3],
  ])('rejects %j at offset %i', (text, offset) => {
    const parsed = parseFieldSelector(text)
    expect(parsed.ok ? 'accepted' : parsed.problem.offset).toBe(offset)
  })
})
