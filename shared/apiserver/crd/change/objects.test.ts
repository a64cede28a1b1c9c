import { describe, expect, it } from 'vitest'
import { type Fields, isMapping, type Json, type JsonObject, objectOf } from '#shared/kube/index.ts'
import { objectSchema, widget, widgetCrd, widgetVersion } from '#test/support/crdChanges.ts'
import { classifyCrdChanges } from './classify.ts'
import { createObjectPredictor } from './objects.ts'

function predict(before: Fields, after: Fields, object: JsonObject, ...converted: JsonObject[]): string {
  const { effects, unknownReason } = createObjectPredictor(before, after, 36)(object, converted)
  return [
    ...effects.map(({ effect, path }) => `${effect} ${path}`.trim()).sort(),
    ...(unknownReason ? ['unknown'] : []),
  ].join(', ')
}

const integer = { type: 'integer' }
const plain = objectSchema({ a: integer })
const limited = objectSchema({ a: { ...integer, maximum: 1 } })
const withRule = (rule: string): Fields => ({ ...integer, 'x-kubernetes-validations': [{ rule }] })
const withDefault = (value: number): Fields => objectSchema({ a: { ...integer, default: value } })
const list = (items: Fields, type = 'atomic'): Fields => ({
  type: 'array',
  items,
  'x-kubernetes-list-type': type,
  'x-kubernetes-list-map-keys': type === 'map' ? ['a'] : [],
})
const versions = (...specs: Fields[]): Fields[] =>
  specs.map((spec, index) => widgetVersion(`v${index + 1}`, spec))
const crd = (...specs: Fields[]): Fields => widgetCrd(versions(...specs))
const object = widget({ a: 2 })

it.each<[string, Fields, Fields, Json, string]>([
  ['a removed field', plain, objectSchema({}), { a: 2 }, 'losesData spec.a'],
  ['an unused field', plain, objectSchema({}), {}, ''],
  ['a new default', plain, withDefault(1), {}, 'changesValue spec.a'],
  ['a ratcheted limit', plain, limited, { a: 2 }, 'cannotRecreate spec.a'],
  ['an existing error', limited, { ...limited, maxProperties: 5 }, { a: 2 }, ''],
  ['an undefaulted object', withDefault(1), { ...withDefault(1), required: ['a'] }, {}, ''],
  [
    'a required field',
    plain,
    { ...plain, required: ['b'] },
    { a: 2 },
    'cannotRecreate spec.b, rejectsUpdates spec.b',
  ],
  [
    'an atomic list',
    list(plain),
    list(limited),
    [{ a: 2 }],
    'cannotRecreate spec[0].a, rejectsUpdates spec[0].a',
  ],
  ['a map list', list(plain, 'map'), list(limited, 'map'), [{ a: 2 }], 'cannotRecreate spec[0].a'],
  ['the end of ratcheting', list(limited, 'map'), list(limited), [{ a: 2 }], 'rejectsUpdates spec[0].a'],
  ['duplicates', list(integer), list(integer, 'set'), [1, 1], 'breaksApply spec, cannotRecreate spec[1]'],
  ['a new type', integer, { type: 'string' }, 1, 'breaksApply spec, cannotRecreate spec'],
  ['a ratcheted rule', integer, withRule('self > 0'), 0, 'cannotRecreate spec'],
  ['a transition rule', integer, withRule('self > oldSelf'), 0, 'rejectsUpdates spec'],
  ['an immutable field', integer, withRule('self == oldSelf'), 0, ''],
])('predicts the effects of %s', (_, before, after, spec, expected) => {
  expect(predict(crd(before), crd(after), widget(spec))).toBe(expected)
  expect(predict(crd(after), crd(after), widget(spec))).toBe('')
})

it('reports a changed default unless the old value is certainly stored', () => {
  const [before, after] = [crd(withDefault(2)), crd(withDefault(3))]
  const owner = { apiVersion: 'example.com/v1', fieldsV1: { 'f:spec': { 'f:a': {} } } }
  expect(predict(before, after, object)).toBe('changesValue spec.a')
  expect(predict(before, crd(plain), object)).toBe('unknown')
  expect(predict(before, after, widget({ a: 2 }, 'v1', [owner]))).toBe('')
  expect(predict({ ...before, metadata: { generation: 1 } }, after, object)).toBe('')
})

describe('versions', () => {
  it('checks every served version', () => {
    expect(predict(crd(plain, plain), crd(plain, limited), object)).toBe('cannotRecreate spec.a')
  })

  it('checks a new storage version that is not served', () => {
    const after = widgetCrd([
      widgetVersion('v1', plain, { storage: false }),
      widgetVersion('v2', objectSchema({}), { storage: true, served: false }),
    ])
    expect(predict(crd(plain), after, object)).toBe('losesData spec.a')
  })

  it('checks what only a version that is no longer served accepts or shows', () => {
    const dropping = (storage: Fields, ...others: Fields[]): [Fields, Fields] => {
      const kept = [widgetVersion('v1', storage), ...others.map(spec => widgetVersion('v2', spec))]
      const status = { storedVersions: ['v0', 'v1'] }
      return [
        { ...widgetCrd([...kept, widgetVersion('v0', plain)]), status },
        widgetCrd([...kept, widgetVersion('v0', plain, { served: false })]),
      ]
    }
    const old = widget({ a: 2 }, 'v0')
    expect(predict(...dropping(limited), object, old)).toBe('cannotRecreate spec.a')
    expect(predict(...dropping(objectSchema({})), widget({}), old)).toBe('losesData spec.a')
    expect(predict(...dropping(limited, plain), object, old)).toBe('')
    expect(predict(...dropping(objectSchema({}), plain), widget({}), old)).toBe('')
  })

  it('finds managedFields that name a removed version', () => {
    expect(predict(crd(plain, plain), crd(plain), widget({}, 'v1', [{ apiVersion: 'example.com/v2' }]))).toBe(
      'breaksApply metadata.managedFields',
    )
  })

  it('reports an object as unreadable without a served or stored version', () => {
    for (const version of [
      widgetVersion('v1', plain, { served: false }),
      widgetVersion('v2', plain, { storage: true }),
    ])
      expect(predict(crd(plain), widgetCrd([version]), object)).toBe('unreadable')
  })

  it('reports unknown if the listed version hides stored fields', () => {
    const hiding = (stored: Fields): Fields =>
      widgetCrd([widgetVersion('v1', list(stored), { served: false }), widgetVersion('v2', integer)])
    expect(predict(hiding(plain), hiding(objectSchema({})), widget([{}], 'v2'))).toBe('unknown')
  })

  it('reports unknown if the result depends on the stored version', () => {
    expect(
      predict({ ...crd(plain, plain), status: { storedVersions: ['v2', 'v1'] } }, crd(plain), object),
    ).toBe('unknown')
  })
})

describe('with a conversion webhook', () => {
  const converting = (...specs: Fields[]): Fields =>
    widgetCrd(versions(...specs), { conversion: { strategy: 'Webhook' } })
  const before = converting(plain, plain)

  it('needs no conversion for an unchanged version', () => {
    expect(predict(before, before, object)).toBe('')
    expect(predict(before, converting(limited, plain), object)).toBe('cannotRecreate spec.a')
  })

  it('checks a changed version only with the converted object', () => {
    const after = converting(plain, limited)
    expect(predict(before, after, object)).toBe('unknown')
    expect(predict(before, after, object, widget({ a: 1 }, 'v2'))).toBe('')
    expect(predict(before, after, object, widget({ a: 3 }, 'v2'))).toBe('cannotRecreate spec.a')
  })

  it('reports certain effects together with unknown', () => {
    expect(predict(before, converting(limited, plain, plain), object)).toBe('cannotRecreate spec.a, unknown')
  })

  it('does not trust converted objects if the webhook is new', () => {
    expect(predict(crd(plain, plain), before, object, widget({ a: 2 }, 'v2'))).toBe('unknown')
  })
})

/** Yields copies with one node replaced by a value of each type. */
function* corrupt(value: unknown): Generator<unknown> {
  yield* [null, 1, 2n ** 60n, '(', true, [], [null], {}, { toString: 1 }]
  if (Array.isArray(value))
    for (const [index, item] of value.entries())
      for (const copy of corrupt(item)) yield value.with(index, copy)
  else if (isMapping(value))
    for (const [name, field] of Object.entries(value))
      for (const copy of corrupt(field)) yield { ...value, [name]: copy }
}

it('does not throw on malformed CRDs or objects', () => {
  const valid = crd(
    list(
      objectSchema(
        { a: { ...withRule('self > 3'), maximum: 1, multipleOf: 2, default: 2, enum: [1] } },
        { required: ['a'] },
      ),
      'map',
    ),
    plain,
  )
  const sample = widget([{ a: 2 }], 'v1', [{ apiVersion: 'example.com/v2', fieldsV1: {} }])
  expect(() => {
    for (const malformed of [...corrupt(valid)].map(objectOf)) {
      classifyCrdChanges(valid, malformed)
      classifyCrdChanges(malformed, valid)
      predict(valid, malformed, sample)
      predict(malformed, valid, sample)
    }
    for (const malformed of corrupt(sample)) predict(valid, crd(list(limited)), objectOf(malformed))
  }).not.toThrow()
})
