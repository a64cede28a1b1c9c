import { describe, expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { Environment } from '../environment.ts'
import { formatValue } from '../values/show.ts'
import { CelError } from '../values/value.ts'
import { kubernetesLibraries } from './index.ts'

function createEnvironment(minor: number): Environment {
  return new Environment({
    minor,
    variables: new Map(),
    libraries: kubernetesLibraries,
    provider: { findStruct: () => undefined, findField: () => undefined },
  })
}

const latestEnvironment = createEnvironment(36)

function evaluateToString(expression: string): string {
  const compiled = latestEnvironment.compile(expression)
  if (compiled.issues.length > 0) return compiled.message
  const { result } = compiled.evaluate({ activation: { resolve: () => undefined } })
  return result instanceof CelError ? `error: ${result.message}` : formatValue(result)
}

/** test/cases/cel has more cases, which are compared with the API server's own environment. */
describe('Kubernetes CEL libraries', () => {
  it.each([
    ["'😀x'.charAt(1)", 'x'],
    ["'a,b,c'.split(',', 2)", '[a, b,c]'],
    ["'%.2f'.format([1234567.891])", '1,234,567.89'],
    ["'%.0f'.format([2.5])", '2'],
    ["'%e'.format([1052.032911275])", '1.052033×10⁰³'],
    ["'%s'.format([{'b': 1, 'a': [true]}])", '{"a":[true], "b":1}'],
    ["['b', 'a'].isSorted()", 'false'],
    ['[].max()', 'error: max called on empty list'],
    ["'aab'.findAll('a*')", '[aa, ]'],
    ["url('https://[::1]:80/p?k=v').getHostname()", '::1'],
    ["string(ip('2001:db8:0:0:1:0:0:1'))", '2001:db8::1:0:0:1'],
    ["cidr('10.1.2.3/8').masked() == cidr('10.0.0.0/8')", 'true'],
    ["semver('v1.2', true).compareTo(semver('1.2.0'))", '0'],
    ['sets.equivalent([1, 2], [2, 1, 1])', 'true'],
    ['[3, 1, 2].sortBy(x, -x)', '[3, 2, 1]'],
    ["format.dns1123Label().validate('a.b').value()[0]", 'must not contain dots'],
  ])('evaluates %s to %s', (expression, value) => {
    expect(evaluateToString(expression)).toBe(value)
  })

  it.each([
    [28, "quantity('1')", 27],
    [29, "'%s'.format(['a'])", 28],
    [30, "ip('1.2.3.4')", 29],
    [31, 'format.uuid()', 30],
    [33, "semver('1.2.3')", 32],
    [34, '[1].sort()', 33],
  ])('1.%i is the first version to support %s', (minor, expression, previousMinor) => {
    expect(createEnvironment(minor).compile(expression).message).toBe('')
    expect(createEnvironment(previousMinor).compile(expression).message).toContain('undeclared reference')
  })

  it('reaches the cost limit without allocating a huge range', () => {
    const { result } = latestEnvironment
      .compile('lists.range(9223372036854775807)')
      .evaluate({ activation: { resolve: () => undefined } })
    expect((result as CelError).message).toBe('operation cancelled: actual cost limit exceeded')
  })

  it('limits the number of comparisons', () => {
    const largeList = 'lists.range(6000).map(x, [x])'
    const startTime = performance.now()
    for (const expression of [
      `dyn(${largeList}).distinct()`,
      `sets.contains(dyn(${largeList}), ${largeList})`,
    ]) {
      const { result } = latestEnvironment
        .compile(expression)
        .evaluate({ activation: { resolve: () => undefined }, costLimit: Number.POSITIVE_INFINITY })
      expect((result as CelError).message).toBe('too many values to compare')
    }
    reportBudget('cel.many-values', performance.now() - startTime, 'ms', 5000)
  })

  it('validates a 50,000-character name within the time budget', () => {
    const longName = `'${'a'.repeat(50_000)}!'`
    const startTime = performance.now()
    expect(evaluateToString(`format.dns1123Subdomain().validate(${longName}).hasValue()`)).toBe('true')
    reportBudget('cel.long-name', performance.now() - startTime, 'ms', 1000)
  })
})
