import { expect, it } from 'vitest'
import type { TraceStep } from '../../../shared/admission/index.ts'
import { clampedAtWord, sourceInWords, titleOf } from './stepWords.ts'

const step = (part: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'limits',
  round: 0,
  outcome: 'notMatched',
  certainty: 'predicted',
  reason: '',
  ...part,
})
const access = { user: 'jane' }
const authorization = (part: Partial<TraceStep>): TraceStep =>
  step({ phase: 'authorization', kind: 'SubjectAccessReview', name: '', outcome: 'passed', access, ...part })

it('authorization says where its answer comes from', () => {
  expect(sourceInWords(authorization({}))).toBe('access review')
  expect(sourceInWords(authorization({ kind: 'ClusterRoleBinding' }))).toBe('RBAC rules')
  expect(sourceInWords(authorization({ kind: 'RBAC', outcome: 'unknown' }))).toBe('RBAC rules unavailable')
  expect(sourceInWords(step({}))).toBeNull()
  expect(titleOf(authorization({}))).toBe('authorization')
})

it('a text is cut behind a word, never within one', () => {
  expect(clampedAtWord('must set securityContext.runAsNonRoot', 20)).toBe('must set…')
  expect(clampedAtWord('must set (x', 10)).toBe('must set…')
  expect(clampedAtWord('must set', 8)).toBe('must set')
  expect(clampedAtWord('x'.repeat(20), 10)).toBe(`${'x'.repeat(10)}…`)
})
