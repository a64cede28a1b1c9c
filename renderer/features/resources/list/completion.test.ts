import { describe, expect, it } from 'vitest'
import { completeSelector, getFieldKeys } from './completion.ts'

const knownLabels = [
  { key: 'app', values: ['web', 'api', 'web-admin'] },
  { key: 'app.kubernetes.io/name', values: ['cart'] },
  { key: 'tier', values: ['front', 'back'] },
]

/** `|` marks the caret. */
function complete(input: string): readonly string[] | null {
  const caret = input.indexOf('|')
  return completeSelector(input.replace('|', ''), caret, knownLabels)?.options.map(({ text }) => text) ?? null
}

describe('completeSelector', () => {
  it.each([
    ['|', ['app', 'app.kubernetes.io/name', 'tier']],
    ['ti|', ['tier']],
    ['name|', ['app.kubernetes.io/name']],
    ['app=|', ['web', 'api', 'web-admin']],
    ['app=w|', ['web', 'web-admin']],
    ['app!=a|', ['api', 'web-admin']],
    ['app == we|', ['web', 'web-admin']],
    ['app=web,|', ['app', 'app.kubernetes.io/name', 'tier']],
    ['app=web,tier=|', ['front', 'back']],
    ['tier in (|', ['front', 'back']],
    ['tier in (front, b|', ['back']],
    ['app notin (w|', ['web', 'web-admin']],
    ['!ti|', ['tier']],
    ['app=|,tier=front', ['web', 'api', 'web-admin']],
  ] as const)('completes %s with %j', (input, options) => {
    expect(complete(input)).toEqual(options)
  })

  it.each(['tier|', 'unknown=|', 'tier in (front) |', 'xyz|'])('offers no completions for %s', input => {
    expect(complete(input)).toBeNull()
  })

  it('replaces the typed prefix up to the caret', () => {
    expect(completeSelector('app=we,tier=x', 6, knownLabels)).toMatchObject({ from: 4, to: 6 })
  })
})

describe('field selector suggestions', () => {
  const getValues = (column: string) => (column === 'Node' ? ['node-1'] : [])

  it("lists the kind's fields before the common ones", () => {
    const fields = getFieldKeys({ group: '', resource: 'pods' }, true, getValues)
    expect(fields[0]).toMatchObject({ key: 'status.phase' })
    expect(fields.find(({ key }) => key === 'spec.nodeName')?.values).toEqual(['node-1'])
    expect(fields.slice(-2).map(({ key }) => key)).toEqual(['metadata.name', 'metadata.namespace'])
  })

  it('omits the namespace for a cluster-scoped kind', () => {
    const fields = getFieldKeys({ group: 'example.com', resource: 'widgets' }, false, getValues)
    expect(fields.map(({ key }) => key)).toEqual(['metadata.name'])
  })
})
