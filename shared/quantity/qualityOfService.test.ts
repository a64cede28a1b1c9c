import { expect, it } from 'vitest'
import { qualityOfService } from './qualityOfService.ts'

const cpuAndMemory = { cpu: '1', memory: '1Gi' }

it.each([
  ['BestEffort', { containers: [{}] }],
  ['BestEffort', { containers: [{ resources: { requests: { cpu: '0' } } }] }],
  ['Burstable', { containers: [{ resources: { requests: { cpu: '1' } } }] }],
  ['Guaranteed', { containers: [{ resources: { requests: cpuAndMemory, limits: cpuAndMemory } }] }],
  ['Burstable', { containers: [{ resources: { requests: cpuAndMemory, limits: cpuAndMemory } }, {}] }],
  ['Guaranteed', { resources: { requests: cpuAndMemory, limits: cpuAndMemory }, containers: [{}] }],
  ['BestEffort', { containers: 'not-a-list' }],
])('returns %s for the Pod spec %j', (qosClass, spec) => {
  expect(qualityOfService({ spec })).toBe(qosClass)
})
