import { describe, expect, it } from 'vitest'
import {
  createOperation,
  describeMissingInput,
  validateDataKey,
  validateLabelValue,
  validateMetadataKey,
} from './draft.ts'

describe('form validation', () => {
  it('accepts only qualified names as label and annotation keys', () => {
    for (const key of ['app', 'app.kubernetes.io/name', 'A_b.c-9'])
      expect(validateMetadataKey(key)).toBeNull()
    for (const key of ['', '-a', 'a/b/c', 'Upper.Case/a', 'a'.repeat(64), '/a'])
      expect(validateMetadataKey(key)).not.toBeNull()
  })

  it('accepts empty label values and rejects malformed or long ones', () => {
    for (const value of ['', 'a', 'v1.2_3-x']) expect(validateLabelValue(value)).toBeNull()
    for (const value of [' ', 'a b', 'a-', 'a'.repeat(64)]) expect(validateLabelValue(value)).not.toBeNull()
  })

  it('accepts dots in data keys but rejects paths', () => {
    expect(validateDataKey('app.conf')).toBeNull()
    for (const key of ['', '.', '..', '..a', 'a/b']) expect(validateDataKey(key)).not.toBeNull()
  })

  it('reports missing input for a label operation without changes', () => {
    expect(describeMissingInput(createOperation('labels', null))).not.toBeNull()
    expect(describeMissingInput({ type: 'labels', changes: { app: '' } })).toBeNull()
    expect(describeMissingInput(createOperation('delete', null))).toBeNull()
  })
})
