import { describe, expect, it } from 'vitest'
import { type Finding, groupFindings } from '#shared/admission/findings/types.ts'
import type { FindingsView } from '#shared/ipc/index.ts'
import {
  countBySeverity,
  filterFindings,
  formatExtraChecks,
  formatLoadErrors,
  formatProgress,
  noFilter,
} from './findingsModel.ts'

const webhookConfiguration = (name: string, version = 'v1') => ({
  kind: 'ValidatingWebhookConfiguration',
  ref: {
    resource: { group: 'admissionregistration.k8s.io', version, resource: 'validatingwebhookconfigurations' },
    namespace: '',
    name,
  },
})

const finding = (key: string, severity: Finding['severity'], name: string): Finding => ({
  id: 'service-missing',
  key,
  severity,
  title: 'Service not found',
  objects: [webhookConfiguration(name)],
  evidence: [`Service platform/${name} was not found.`],
  impact: '',
  fix: { description: '' },
  docs: '',
})

const view: FindingsView = {
  readSecrets: false,
  probeServers: false,
  findings: [finding('a', 'high', 'kyverno'), finding('b', 'low', 'images'), finding('c', 'high', 'images')],
  omitted: 0,
  sources: [],
  notes: [],
  pendingCount: 0,
  sampleRuns: { done: 0, total: 0 },
  engines: [
    {
      id: 'kyverno',
      name: 'Kyverno',
      purpose: '',
      recognizedBy: '',
      objects: [webhookConfiguration('kyverno', 'v1beta1')],
      sources: [],
    },
  ],
  webhooks: [],
  policies: [],
  metrics: { state: 'notRead', reason: '' },
}

const getMatchingKeys = (filter: Partial<typeof noFilter>) =>
  filterFindings(view, { ...noFilter, ...filter }).map(({ key }) => key)

describe('findings', () => {
  it.each([
    [{}, ['a', 'b', 'c']],
    [{ severity: 'high' as const }, ['a', 'c']],
    [{ text: 'IMAGES  found' }, ['b', 'c']],
    [{ text: 'images unmatched' }, []],
    [{ engine: 'kyverno' }, ['a']],
    [{ engine: 'unknown-engine' }, []],
  ])('filter %j matches findings %j', (filter, expected) => expect(getMatchingKeys(filter)).toEqual(expected))

  it('groups by title and severity but counts each finding', () => {
    const duplicates = view.findings.map(item => ({ ...item, id: 'service-missing' as const, title: 'Same' }))
    expect(groupFindings(duplicates).map(({ severity, members }) => [severity, members.length])).toEqual([
      ['high', 2],
      ['low', 1],
    ])
    expect(countBySeverity(view.findings)).toEqual({ high: 2, medium: 0, low: 1, info: 0 })
  })

  it('formats the check progress', () => {
    expect(formatProgress(view)).toBe('')
    expect(formatProgress({ ...view, pendingCount: 3 })).toBe('Loading 3 more resources…')
    expect(formatProgress({ ...view, sampleRuns: { done: 4, total: 9 } })).toContain('4 of 9')
  })

  it('lists the additional checks and reports unavailable metrics', () => {
    const denied = { state: 'unreadable', error: { kind: 'denied', message: 'Forbidden.' } } as const
    const text = formatExtraChecks({ ...view, metrics: denied, readSecrets: true })
    expect(text).toMatch(/last hour and serving certificates\. Metrics unavailable: Forbidden\.$/)
  })
})

it('lists forbidden kinds on one line and other errors separately', () => {
  const unreadableSource = (kind: string, error: 'denied' | 'serverFault') =>
    ({ kind, state: 'unreadable', error: { kind: error, message: 'm' } }) as const
  const sources = [
    unreadableSource('A', 'denied'),
    unreadableSource('B', 'serverFault'),
    unreadableSource('C', 'denied'),
  ]
  expect(formatLoadErrors({ ...view, sources })).toEqual(['No permission to list A, C.', 'B: m'])
})
