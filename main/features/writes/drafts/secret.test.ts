import { expect, it } from 'vitest'
import { findSecretHints } from './secret.ts'

it.each([
  'kind: Secret',
  'kind: "Secret"',
  '{"kind": "\\u0053ecret"}',
  'kind: "\\x53ecret"',
  'kind: "Sec\\\n  ret"',
  '? kind\n: Secret',
  'kind: SecretList',
  'kind: !!str Secret # a comment',
  'kind: &kind Secret',
  'kind: >-\n  Secret',
  'stringData: { a: b }',
])('detects a possible Secret in %s', text => {
  expect(findSecretHints(text)).not.toEqual([])
})

it.each([
  'kind: Deployment\nspec: { secretName: a }',
  'env: [{ valueFrom: { secretKeyRef: { name: a } } }]',
  'description: Secret that holds the key, or the name of a Secret',
  'run: "printf \\x1b[0m"',
])('ignores %s', text => {
  expect(findSecretHints(text)).toEqual([])
})
