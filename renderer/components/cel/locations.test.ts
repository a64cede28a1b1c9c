import { describe, expect, it } from 'vitest'
import { findExpressions } from './locations.ts'

const policy = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
spec:
  variables:
    - name: image
      expression: object.spec.image
  validations:
    - expression: |
        has(object.spec) &&
          object.spec.replicas < 5
      messageExpression: "'it has ' + \\"x\\""
    - expression: >-
        object.metadata.name
        != 'it''s'
    - { expression: 'a == ''b''' }
  auditAnnotations:
    - key: x
      valueExpression: 'string(1)'
`

describe('findExpressions', () => {
  it('returns the field path of each expression', () => {
    expect(findExpressions(policy).map(({ field }) => field)).toEqual([
      'spec.variables[0].expression',
      'spec.validations[0].expression',
      'spec.validations[0].messageExpression',
      'spec.validations[1].expression',
      'spec.validations[2].expression',
      'spec.auditAnnotations[0].valueExpression',
    ])
  })

  it.each(['object', 'replicas', '5', "'it", 'metadata', "s'", 'b', 'string', '+'])(
    'maps %j to its offset in the YAML regardless of quoting and folding',
    substring => {
      for (const { source, toTextOffset } of findExpressions(policy)) {
        const offset = source.indexOf(substring)
        if (offset >= 0) expect(policy.slice(toTextOffset(offset)).startsWith(substring)).toBe(true)
      }
    },
  )

  it.each(['', 'a: [', '- expression: x', 'spec: &a\n  x: *a', '\u0000', 'spec:\n  expression: 5'])(
    'finds nothing in %j',
    text => expect(findExpressions(text)).toEqual([]),
  )

  it('finds nothing in 20,000 unclosed brackets', () => {
    expect(findExpressions('['.repeat(20_000))).toEqual([])
  })
})
