import { expect, it } from 'vitest'
import { parseParamKind } from './paramKind.ts'

const paramKind = { apiVersion: 'example.com/v1', kind: 'Limit' }

it.each([
  ['spec:\n  paramKind:\n    apiVersion: example.com/v1\n    kind: Limit\n  validations: []\n', paramKind],
  ['spec:\n  paramKind: {kind: Limit, apiVersion: example.com/v1}\n', paramKind],
  ['spec:\n  paramKind:\n    kind: "Limit"\n    apiVersion: \'example.com/v1\'', paramKind],
  [
    '{\n  "spec": {\n    "paramKind": {\n      "apiVersion": "example.com/v1",\n      "kind": "Limit"\n    }\n  }\n}',
    paramKind,
  ],
  ['spec:\n  paramKind:\n    apiVersion: v1\n', null],
  ['apiVersion: v1\nkind: Limit\nspec:\n  paramKind:\n  validations:\n    - kind: x\n', null],
  ['spec: {}', null],
  ['', null],
])('parses %j as %j', (text, expected) => expect(parseParamKind(text)).toEqual(expected))
