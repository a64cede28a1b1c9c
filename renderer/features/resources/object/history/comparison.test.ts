import { describe, expect, it } from 'vitest'
import { unknownSchema } from '#shared/diff/index.ts'
import type { Revision } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { compareRevisions } from './comparison.ts'

const revision = (part: Revision['part']): Revision => ({
  id: 'x',
  origin: part === 'template' ? 'stored' : 'observed',
  part,
  label: '',
  timestamp: 0,
  managers: [],
  isStatusOnly: false,
})
const options = { withoutServerFields: true, withoutDefaults: true, schema: unknownSchema }
const deployment = (image: string, replicas: number, extra = {}): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', resourceVersion: String(replicas) },
  spec: {
    replicas,
    template: { metadata: { creationTimestamp: null }, spec: { containers: [{ name: 'web', image }] } },
  },
  ...extra,
})
const templateOnly: KubeObject = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { template: { metadata: {}, spec: { containers: [{ name: 'web', image: 'a:1' }] } } },
}

describe('compareRevisions', () => {
  it('compares only the templates if one revision is a template', () => {
    const result = compareRevisions(
      { revision: revision('template'), object: templateOnly },
      { revision: revision('object'), object: deployment('a:2', 7) },
      options,
    )
    expect(result.changeCount).toBe(1)
    expect(result.rows.filter(row => row.kind === 'changed')).toHaveLength(1)
  })

  it('ignores the status only if withoutServerFields is set', () => {
    const pair = [
      { revision: revision('object'), object: deployment('a:1', 1, { status: { replicas: 0 } }) },
      { revision: revision('object'), object: deployment('a:1', 1, { status: { replicas: 1 } }) },
    ] as const
    expect(compareRevisions(...pair, options).changeCount).toBe(0)
    expect(compareRevisions(...pair, { ...options, withoutServerFields: false }).changeCount).toBe(1)
  })
})
