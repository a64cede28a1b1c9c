import { expect, it } from 'vitest'
import { getSelectorErrors } from './selectorErrors.ts'

const serverError = 'field label not supported: spec.color'

it.each([
  ['reports no errors for empty selectors', '', '', undefined, [undefined, undefined]],
  [
    'assigns a server error to the field selector',
    '',
    'spec.color=red',
    serverError,
    [undefined, serverError],
  ],
  [
    'prefers the field selector if both are set',
    'app=web',
    'spec.color=red',
    serverError,
    [undefined, serverError],
  ],
  [
    'assigns a server error to the label selector if it is the only one',
    'app=web',
    '',
    serverError,
    [serverError, undefined],
  ],
  [
    'reports a parse error in the label selector',
    'app in',
    'metadata.name=x',
    serverError,
    [expect.any(String), undefined],
  ],
  [
    'reports a parse error in the field selector',
    'app=web',
    'metadata.name',
    serverError,
    [undefined, expect.any(String)],
  ],
  [
    'reports parse errors in both selectors',
    'app in',
    'metadata.name',
    undefined,
    [expect.any(String), expect.any(String)],
  ],
] as const)('%s', (_name, labelSelector, fieldSelector, error, [label, field]) => {
  expect(getSelectorErrors({ labelSelector, fieldSelector }, error)).toEqual({ label, field })
})
