import { describe, expect, it } from 'vitest'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import {
  endpointSlice,
  loadedList,
  namespace,
  servedApis,
  service,
  webhooks,
} from '#test/support/admission/cluster.ts'
import { findWebhookEvents, indexEvents } from './events.ts'
import { getWebhookHealth } from './health.ts'
import { AdmissionMetrics, findQuantileBucket, formatLatency, resolveCanceledCalls } from './metrics.ts'
import { checkServingCertificate, matchesHostname } from './servingCertificate.ts'
import type { CallHistory, Observation, ServingCertificate, WebhookHealth } from './types.ts'

const metricsText = `
# HELP apiserver_admission_webhook_admission_duration_seconds [STABLE] Admission webhook latency histogram
apiserver_admission_webhook_admission_duration_seconds_bucket{name="a.acme.io",operation="CREATE",rejected="false",type="admit",le="0.005"} 60
apiserver_admission_webhook_admission_duration_seconds_bucket{name="a.acme.io",operation="CREATE",rejected="false",type="admit",le="0.1"} 98
apiserver_admission_webhook_admission_duration_seconds_bucket{name="a.acme.io",operation="CREATE",rejected="false",type="admit",le="1"} 100
apiserver_admission_webhook_admission_duration_seconds_bucket{name="a.acme.io",operation="CREATE",rejected="false",type="admit",le="+Inf"} 100
apiserver_admission_webhook_admission_duration_seconds_count{name="a.acme.io",operation="CREATE",rejected="false",type="admit"} 100
apiserver_admission_webhook_admission_duration_seconds_bucket{name="slow.acme.io",operation="CREATE",rejected="false",type="validating",le="1"} 0
apiserver_admission_webhook_admission_duration_seconds_bucket{name="slow.acme.io",operation="CREATE",rejected="false",type="validating",le="+Inf"} 4
apiserver_admission_webhook_rejection_count{error_type="calling_webhook_error",name="a.acme.io",operation="CREATE",rejection_code="0",type="admit"} 3
apiserver_admission_webhook_rejection_count{error_type="no_error",name="a.acme.io",operation="CREATE",rejection_code="403",type="admit"} 2
apiserver_admission_webhook_fail_open_count{name="a.acme.io",type="admit"} 7
apiserver_admission_webhook_request_total{code="200",name="a.acme.io",operation="CREATE",rejected="false",type="admit"} 90
apiserver_admission_webhook_request_total{code="500",name="a.acme.io",operation="CREATE",rejected="true",type="admit"} 12
apiserver_validating_admission_policy_check_total{enforcement_action="deny",error_type="no_error",policy="p",policy_binding="b"} 5
apiserver_validating_admission_policy_check_total{enforcement_action="allow",error_type="no_error",policy="p",policy_binding="b"} 11
apiserver_validating_admission_policy_check_duration_seconds_bucket{enforcement_action="allow",error_type="no_error",policy="p",policy_binding="b",le="5e-07"} 0
apiserver_validating_admission_policy_check_duration_seconds_bucket{enforcement_action="allow",error_type="no_error",policy="p",policy_binding="b",le="0.001"} 16
apiserver_validating_admission_policy_check_duration_seconds_bucket{enforcement_action="allow",error_type="no_error",policy="p",policy_binding="b",le="+Inf"} 16
apiserver_mutating_admission_policy_check_total{error_type="no_error",policy="m",policy_binding="b"} 3
apiserver_mutating_admission_policy_check_total{error_type="invalid_error",policy="m",policy_binding="b"} 1
apiserver_crd_conversion_webhook_duration_seconds_count{crd_name="a.b.c",from_version="v1",succeeded="false",to_version="v2"} 2
apiserver_request_total{code="200"} 99
`

function parseMetrics(text: string): AdmissionMetrics {
  const metrics = new AdmissionMetrics()
  for (const line of text.split('\n')) metrics.addLine(line)
  return metrics
}

describe('AdmissionMetrics', () => {
  const { series } = parseMetrics(metricsText)

  it('separates failed calls from denials', () => {
    expect(series.get('mutating/a.acme.io')).toMatchObject({ calls: 100, failed: 10, denied: 2 })
    expect(series.has('validating/a.acme.io')).toBe(false)
    expect(series.get('conversion/a.b.c')).toEqual({ calls: 2, failed: 2 })
  })

  it.each([
    ['mutating/a.acme.io', 0.5, '≤ 5 ms'],
    ['mutating/a.acme.io', 0.99, '0.1–1 s'],
    ['validating/slow.acme.io', 0.5, '> 1 s'],
    ['policy/validating/p', 0.5, '0.0005–1 ms'],
  ])('reports the latency of %s at quantile %d as %s', (key, fraction, expected) => {
    const range = findQuantileBucket(series.get(key) ?? {}, fraction)
    expect(range && formatLatency(range)).toBe(expected)
  })

  it.each([
    ['hanging calls as failed', { 'le0.5': 2 }, { calls: 10, failed: 8 }],
    ['calls that were canceled at once as no calls', { 'le0.5': 10 }, { calls: 2, failed: 0 }],
    ['denials with code 503 as successful', { deniedWith503: 8 }, { calls: 10, failed: 0 }],
    ['connection errors once', { failed: 8 }, { calls: 10, failed: 8 }],
  ])('counts %s', (_, counts, expected) => {
    expect(resolveCanceledCalls({ calls: 10, failed: 0, callsWith503: 8, ...counts })).toMatchObject(expected)
  })

  it('does not count successful policy checks as errors', () => {
    expect(series.get('policy/validating/p')).toMatchObject({ deny: 5, succeeded: 11 })
    expect(series.get('policy/mutating/m')).toEqual({ succeeded: 3, errors: 1 })
  })

  it.each([
    'apiserver_admission_webhook_request_total',
    'apiserver_admission_webhook_request_total{name="x"',
    'apiserver_admission_webhook_request_total{name="x",type="admit"} not-a-number',
    'apiserver_admission_webhook_request_total{name="x",type="admit"} -1',
    'apiserver_admission_webhook_admission_duration_seconds_bucket{name="x\\"y",type="admit",le="invalid"} 1',
    '}{',
  ])('skips the malformed line %s', line => {
    expect(() => parseMetrics(line)).not.toThrow()
    expect(parseMetrics(line).series.get('mutating/x')).toBeUndefined()
  })

  it('handles label values such as constructor and __proto__', () => {
    const line =
      'apiserver_admission_webhook_rejection_count{error_type="constructor",name="__proto__",type="admit"} 1'
    expect(parseMetrics(line).series.get('mutating/__proto__')).toEqual({ failed: 1 })
  })
})

const certificate = {
  subject: 'CN=hook',
  issuer: 'CN=ca',
  notBefore: 0,
  notAfter: 1e13,
  isCertificateAuthority: false,
  names: ['hook.acme.svc', '*.acme.svc.cluster.local'],
  serial: '',
  fingerprint: '',
}

describe('serving certificates', () => {
  it.each([
    ['hook.acme.svc', 'hook.acme.svc', true],
    ['HOOK.acme.svc', 'hook.acme.svc', true],
    ['*.acme.svc', 'hook.acme.svc', true],
    ['*.svc', 'hook.acme.svc', false],
    ['acme.svc', 'hook.acme.svc', false],
  ])('matchesHostname(%j, %j) returns %s', (pattern, name, expected) => {
    expect(matchesHostname(pattern, name)).toBe(expected)
  })

  it.each([
    ['hook.acme.svc', true, []],
    ['hook.acme.svc', false, ['untrusted']],
    ['other.acme.svc', false, ['untrusted', 'name']],
  ] as const)('checks hostname %s with trusted=%s and reports %j', (name, isTrusted, errors) => {
    expect(checkServingCertificate(certificate, name, isTrusted).map(({ type }) => type)).toEqual(errors)
  })
})

function entryWithEndpoints(ready: readonly boolean[]) {
  const inventory = buildWebhookInventory({
    configurations: {
      mutating: loadedList(),
      validating: loadedList(webhooks('Validating', 'c', { name: 'a.acme.io' })),
    },
    namespaces: loadedList(namespace('acme')),
    servedApis,
    services: () => loadedList(service('acme', 'hook')),
    slices: () => loadedList(endpointSlice('acme', 'hook', ready)),
    decodeCaBundle: () => ({
      certificates: [{ ...certificate, isCertificateAuthority: true }],
      invalidCount: 0,
      failure: '',
    }),
    now: 1e12,
  })
  const [entry] = inventory.webhooks
  if (entry === undefined) throw new Error('The inventory has no webhooks')
  return entry
}

describe('webhook status', () => {
  const now = 1e12
  const secondsAgo = (seconds: number): number => now - seconds * 1000
  const entry = entryWithEndpoints([true])
  const metricsInterval = (
    startSecondsAgo: number,
    calls: number,
    failed: number,
    buckets = {},
  ): Observation => ({
    source: 'metrics',
    from: secondsAgo(startSecondsAgo),
    at: secondsAgo(startSecondsAgo - 45),
    counts: { calls, failed, ...buckets },
  })
  const totals = (calls: number, failed: number): Observation => ({
    source: 'totals',
    from: 0,
    at: secondsAgo(100),
    counts: { calls, failed },
  })
  const failedCall = (seconds: number): Observation => ({
    source: 'error',
    from: secondsAgo(seconds),
    at: secondsAgo(seconds),
    counts: { calls: 1, failed: 1 },
    error: `Internal error occurred: failed calling webhook "a.acme.io": failed to call webhook: Post "${entry.path.address}?timeout=10s": tls: failed to verify certificate: x509: certificate signed by unknown authority`,
  })
  const podWarning = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: 'not-ready', namespace: 'acme' },
    involvedObject: { kind: 'Pod', name: 'hook-0' },
    message: 'Node is not ready',
    lastTimestamp: new Date(secondsAgo(60)).toISOString(),
  }
  const getHealth = (
    evidence: Partial<CallHistory>,
    webhook = entry,
    allEntries = [webhook],
    serving: object = { state: 'notChecked' },
  ): WebhookHealth =>
    getWebhookHealth(webhook, allEntries, {
      now,
      services: () => loadedList(),
      slices: () => loadedList(),
      getServingCertificate: () => serving as ServingCertificate,
      calls: {
        events: indexEvents([podWarning]),
        getEvidence: () => ({ observations: [], changedAt: 0, isChangeObserved: false, ...evidence }),
      },
    })
  const getStatusText = (...args: Parameters<typeof getHealth>): string => {
    const { status, reason } = getHealth(...args)
    return `${status}: ${reason}`
  }

  it.each([
    [1, 100_000, 60, false],
    [30, 100_000, 9000, false],
    [30, 100_000, 200, true],
    [6, 70, 9000, true],
    [1, 1, 9000, true],
  ])('with %d of %d calls failed and a change %d s ago, needsTest is %s', (failed, calls, age, expected) => {
    const health = getHealth({ observations: [totals(calls, failed)], changedAt: secondsAgo(age) })
    expect(health.needsTest).toBe(expected)
  })

  it('needs a test whichever API server is scraped last', () => {
    const failing: Observation = { ...totals(100, 40), from: secondsAgo(600) }
    const healthy: Observation = { ...totals(1000, 0), from: secondsAgo(9000) }
    for (const observations of [
      [failing, healthy],
      [healthy, failing],
    ])
      expect(getHealth({ observations })).toMatchObject({ needsTest: true, counts: { failed: 40 } })
  })

  it('drops a warning from before the recovery', () => {
    expect(getHealth({ changedAt: secondsAgo(90) }).events).toHaveLength(1)
    expect(getHealth({ changedAt: secondsAgo(30) }, entryWithEndpoints([false])).events).toHaveLength(1)
    expect(getHealth({ changedAt: secondsAgo(30) }).events).toEqual([])
  })

  it.each([
    ['notVerified: no calls observed', []],
    ['failing: 6 of 7 calls failed since the API server started', [totals(7, 6)]],
    ['failedEarlier: 1 of 1 call failed since the API server started', [totals(1, 1)]],
    ['failedEarlier: 6 of 70 calls failed since the API server started', [totals(70, 6)]],
    ['working: 7 calls succeeded since the API server started', [totals(7, 0)]],
    ['working: 1 latest call succeeded', [totals(7, 6), failedCall(200), metricsInterval(90, 1, 0)]],
    ['failing: 6 of 7 recent calls failed', [metricsInterval(9000, 7, 6)]],
    ['notVerified: no calls observed in the last hour', [metricsInterval(9000, 7, 0)]],
    ['failing: certificate signed by unknown authority', [totals(70, 1), failedCall(200)]],
    ['failing: certificate signed by unknown authority', [failedCall(200), metricsInterval(90, 2, 2)]],
    [
      'slow: median latency is 2.5–10 s, and the timeout is 10 s',
      [metricsInterval(90, 2, 0, { 'le2.5': 0, le10: 2, 'le+Inf': 2 })],
    ],
  ])('reports "%s"', (expected, observations) => {
    expect(getStatusText({ observations })).toBe(expected)
  })

  it('ignores calls that may predate a configuration change', () => {
    const change = { changedAt: secondsAgo(70), isChangeObserved: true }
    const observations = [totals(7, 6), failedCall(80), metricsInterval(90, 3, 3)]
    expect(getStatusText({ ...change, observations })).toMatch(/^notVerified/)
    expect(getStatusText({ ...change, observations: [...observations, metricsInterval(45, 1, 1)] })).toMatch(
      /^failing/,
    )
  })

  it('uses only failing totals after an unobserved change, unless the last error predates it', () => {
    expect(
      getStatusText({ changedAt: secondsAgo(200), observations: [totals(7, 6), failedCall(300)] }),
    ).toMatch(/^notVerified/)
    expect(getStatusText({ changedAt: secondsAgo(200), observations: [totals(7, 6)] })).toMatch(/^failing/)
    expect(getStatusText({ changedAt: secondsAgo(200), observations: [totals(7, 0)] })).toMatch(
      /^notVerified/,
    )
  })

  it('attributes errors by address and ignores metrics if webhooks share a name', () => {
    const duplicate = { ...entry, path: { ...entry.path, address: 'https://other.acme.svc:443' } }
    const observations = [metricsInterval(90, 3, 3), failedCall(80)]
    expect(getStatusText({ observations }, entry, [entry, duplicate])).toMatch(/^failing/)
    expect(getStatusText({ observations }, duplicate, [entry, duplicate])).toMatch(/^notVerified.*same name/)
  })

  it('is failing if no endpoint is ready or the certificate has the wrong DNS name', () => {
    expect(getStatusText({ observations: [metricsInterval(90, 3, 0)] }, entryWithEndpoints([false]))).toBe(
      'failing: Service has no ready endpoints',
    )
    expect(getStatusText({}, entry, [], { state: 'known', certificate, errors: [{ type: 'name' }] })).toMatch(
      /^failing.*wrong DNS name/,
    )
  })
})

describe('findWebhookEvents', () => {
  const event = (overrides: object) =>
    ({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'e', namespace: 'acme' },
      type: 'Warning',
      ...overrides,
    }) as never
  const eventFor = (kind: string, name: string, overrides: object = {}) =>
    event({ involvedObject: { kind, namespace: 'acme', name, apiVersion: 'v1' }, ...overrides })

  it('returns events about the webhook, its Service and its Pods, newest first', () => {
    const events = [
      eventFor('Pod', 'hook-0', { reason: 'BackOff', lastTimestamp: '2026-01-01T00:00:00Z' }),
      eventFor('Pod', 'other', { reason: 'BackOff' }),
      eventFor('ReplicaSet', 'web', {
        reason: 'FailedCreate',
        message: 'failed calling webhook "a.acme.io": refused',
        lastTimestamp: '2026-01-02T00:00:00Z',
        count: 4,
      }),
      event({
        regarding: { kind: 'Service', namespace: 'acme', name: 'hook' },
        note: 'x',
        eventTime: '2025-01-01T00:00:00Z',
      }),
      event({}),
    ]
    expect(
      findWebhookEvents(entryWithEndpoints([true]), indexEvents(events)).map(item => [
        item.involvedObject.kind,
        item.reason,
      ]),
    ).toEqual([
      ['ReplicaSet', 'FailedCreate'],
      ['Pod', 'BackOff'],
      ['Service', ''],
    ])
  })
})
