import { describe, expect, it } from 'vitest'
import { dataKeyProblem, initialOperation, labelValueProblem, missingOf, pairKeyProblem } from './draft.ts'

describe('form validation', () => {
  it('accepts the same keys as the API server', () => {
    for (const key of ['app', 'app.kubernetes.io/name', 'A_b.c-9']) expect(pairKeyProblem(key)).toBeNull()
    for (const key of ['', '-a', 'a/b/c', 'Upper.Case/a', 'a'.repeat(64), '/a'])
      expect(pairKeyProblem(key)).not.toBeNull()
  })

  it('accepts empty label values and rejects malformed or long ones', () => {
    for (const value of ['', 'a', 'v1.2_3-x']) expect(labelValueProblem(value)).toBeNull()
    for (const value of [' ', 'a b', 'a-', 'a'.repeat(64)]) expect(labelValueProblem(value)).not.toBeNull()
  })

  it('accepts dots in data keys but rejects paths', () => {
    expect(dataKeyProblem('app.conf')).toBeNull()
    for (const key of ['', '.', '..', '..a', 'a/b']) expect(dataKeyProblem(key)).not.toBeNull()
  })

  it('requires a change before planning', () => {
    expect(missingOf(initialOperation('labels', null))).not.toBeNull()
    expect(missingOf({ type: 'labels', changes: { app: '' } })).toBeNull()
    expect(missingOf(initialOperation('delete', null))).toBeNull()
  })
})
