import { expect, it, vi } from 'vitest'
import type { Known } from '../../shared/kube/index.ts'
import { AccessModel, accessRequest, minimalGrant, userSubject } from '../../shared/rbac/index.ts'
import type { FollowSetup, Sources } from '../live/index.ts'
import { RiskReader } from './risks.ts'

const followed = vi.hoisted(() => ({ pods: [] as readonly object[] }))

vi.mock('../live/index.ts', () => ({
  factStores: () => null,
  FollowedKind: class {
    get facts() {
      return followed.pods
    }
    look = () => undefined
    source = () => ({ state: 'live', error: null })
  },
}))

const objects = [
  ...minimalGrant(userSubject('system:serviceaccount:ops:admin'), accessRequest('*', '*.*')),
  ...minimalGrant(userSubject('ada'), accessRequest('create', 'pods/exec', 'ops')),
]
const none = { state: 'known', items: [], staleSince: null } as const

const rbac = { notes: [], gaps: [], objects, model: new AccessModel(objects) }

function stepsOfAda(pods: Known, reader = new RiskReader({} as FollowSetup, true)) {
  const sources = { readKind: (_group, kind) => (kind === 'Pod' ? pods : none) } as Sources
  const { answer } = reader.read(sources, rbac)
  return answer?.paths.find(({ subject }) => subject.name === 'ada')?.steps
}

it('assumes a Pod if the snapshot may lack Pods', () => {
  expect(stepsOfAda(none)).toBeUndefined()
  expect(stepsOfAda({ ...none, partial: { kind: 'gone', message: 'Pods may be missing.' } })).toMatchObject([
    { rule: 'enter-pod', isAssumed: true },
  ])
})

it('searches again only when a Pod of an account with a path changes', () => {
  const reader = new RiskReader({} as FollowSetup, false)
  const stepsWith = (...accounts: readonly string[]) => {
    followed.pods = accounts.map(name => ({ namespace: 'ops', name, serviceAccount: name }))
    return stepsOfAda(none, reader)
  }
  expect(stepsWith('web')).toBeUndefined()
  const steps = stepsWith('web', 'admin')
  expect(steps).toMatchObject([{ rule: 'enter-pod', isAssumed: false }])
  expect(stepsWith('admin')).toBe(steps)
  expect(stepsWith()).toBeUndefined()
})
