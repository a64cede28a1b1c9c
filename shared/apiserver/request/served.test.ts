import { expect, it } from 'vitest'
import { isCustomGroup } from './served.ts'

it.each(['', 'apps', 'autoscaling', 'networking.k8s.io'])('treats the group %j as built in', group => {
  expect(isCustomGroup(group)).toBe(false)
})

it.each(['autoscaling.k8s.io', 'gateway.networking.k8s.io', 'example.com'])(
  'treats the group %j as custom',
  group => {
    expect(isCustomGroup(group)).toBe(true)
  },
)
