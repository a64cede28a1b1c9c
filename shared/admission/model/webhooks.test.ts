import { describe, expect, it } from 'vitest'
import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import { getWebhookUrl, readWebhooks, sortByCallOrder } from './webhooks.ts'

const configuration = (
  kind: string,
  name: string,
  webhooks: unknown,
  apiVersion = 'admissionregistration.k8s.io/v1',
) => ({
  apiVersion,
  kind,
  metadata: { name },
  webhooks,
})
const mutating = (name: string, ...webhooks: unknown[]) =>
  configuration('MutatingWebhookConfiguration', name, webhooks)
const validating = (name: string, ...webhooks: unknown[]) =>
  configuration('ValidatingWebhookConfiguration', name, webhooks)

describe('call order', () => {
  it('sorts by phase, configuration name and list position', () => {
    const webhooks = [
      validating('a', { name: 'v' }),
      mutating('b', { name: '1' }, { name: '0' }),
      mutating('B', { name: 'upper' }),
      mutating('a-b', { name: 'dash' }),
      mutating('a.b', { name: 'dot' }),
    ].flatMap(readWebhooks)
    const ordered = sortByCallOrder(webhooks).map(webhook => webhook.name)
    expect(ordered).toEqual(['upper', 'dash', 'dot', '1', '0', 'v'])
  })

  it('compares by code point, which matches UTF-8 byte order', () => {
    expect(compareUtf8('\u{1F600}', '\uFFFD')).toBeGreaterThan(0)
    expect(compareUtf8('a', 'ab')).toBeLessThan(0)
    expect(compareUtf8('a', 'a')).toBe(0)
  })
})

describe('defaults', () => {
  it('are applied and flagged as implicit', () => {
    const [webhook] = readWebhooks(
      mutating('m', { name: 'w', clientConfig: { service: { name: 's', namespace: 'n' } } }),
    )
    expect(webhook).toMatchObject({
      failurePolicy: { value: 'Fail', isExplicit: false },
      matchPolicy: { value: 'Equivalent', isExplicit: false },
      timeoutSeconds: { value: 10, isExplicit: false },
      reinvocationPolicy: { value: 'Never', isExplicit: false },
      sideEffects: { value: '', isExplicit: false },
      client: { type: 'service', service: { port: { value: 443, isExplicit: false } } },
    })
  })

  it('differ in v1beta1', () => {
    const [webhook] = readWebhooks(
      configuration(
        'ValidatingWebhookConfiguration',
        'v',
        [{ name: 'w' }],
        'admissionregistration.k8s.io/v1beta1',
      ),
    )
    expect(webhook).toMatchObject({
      failurePolicy: { value: 'Ignore', isExplicit: false },
      matchPolicy: { value: 'Exact' },
      timeoutSeconds: { value: 30 },
      sideEffects: { value: 'Unknown' },
      reviewVersions: { value: ['v1beta1'] },
      reinvocationPolicy: null,
    })
  })

  it('do not override explicit values', () => {
    const [webhook] = readWebhooks(mutating('m', { failurePolicy: 'Fail', timeoutSeconds: 7 }))
    expect(webhook).toMatchObject({
      failurePolicy: { value: 'Fail', isExplicit: true },
      timeoutSeconds: { value: 7, isExplicit: true },
    })
  })
})

describe('clientConfig', () => {
  const service = { name: 's', namespace: 'n' }
  it.each([
    [{ service }, 'service', 'https://s.n.svc:443'],
    [{ service: { ...service, port: 8443, path: '/x' } }, 'service', 'https://s.n.svc:8443/x'],
    [{ service: { ...service, path: 'x' } }, 'service', 'https://s.n.svc:443/x'],
    [{ url: 'https://example.test/y' }, 'url', 'https://example.test/y'],
    [{ url: null }, 'neither', ''],
    [{ url: 'https://e.test', service }, 'both', 'https://e.test'],
    [undefined, 'neither', ''],
    ['not an object', 'neither', ''],
  ])('parses %j as type %s', (clientConfig, type, url) => {
    const [webhook] = readWebhooks(mutating('m', { clientConfig }))
    expect(webhook?.client.type).toBe(type)
    expect(webhook === undefined ? '' : getWebhookUrl(webhook)).toBe(url)
  })
})

it.each([null, 'x', [null], [7], [{ clientConfig: [], rules: {}, namespaceSelector: [] }]])(
  'does not throw if the webhooks field is %j',
  webhooks => {
    expect(() => readWebhooks(configuration('MutatingWebhookConfiguration', 'm', webhooks))).not.toThrow()
  },
)
