import { describe, expect, it } from 'vitest'
import { TestCa } from '#test/support/session/index.ts'
import { createBundleDecoder, decodeBundle } from './bundle.ts'

const acme = new TestCa('/O=Acme/CN=acme-ca')
const pem = {
  ca: acme.pair.cert,
  leaf: acme.issue('DNS:hook.acme.svc,IP:10.0.0.1', { subject: '/CN=hook.acme.svc' }).cert,
  expired: acme.issue('', { isExpired: true }).cert,
}
const base64 = (text: string) => Buffer.from(text).toString('base64')

const dayMs = 86_400_000

describe('decodeBundle', () => {
  it('decodes the subject, issuer, validity and CA flag', () => {
    const { certificates, invalidCount, failure } = decodeBundle(base64(pem.ca))
    expect({ invalidCount, failure }).toEqual({ invalidCount: 0, failure: '' })
    expect(certificates).toMatchObject([
      {
        subject: 'CN=acme-ca, O=Acme',
        issuer: 'CN=acme-ca, O=Acme',
        isCertificateAuthority: true,
        names: [],
      },
    ])
    const [ca] = certificates
    expect((ca?.notAfter ?? 0) - Date.now()).toBeGreaterThan(29 * dayMs)
    expect(ca?.fingerprint).toMatch(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/)
  })

  it('preserves certificate order', () => {
    const { certificates } = decodeBundle(base64(`# comment\n${pem.leaf}\n${pem.ca}`))
    expect(certificates.map(certificate => certificate.subject)).toEqual([
      'CN=hook.acme.svc',
      'CN=acme-ca, O=Acme',
    ])
    expect(certificates[0]).toMatchObject({
      issuer: 'CN=acme-ca, O=Acme',
      isCertificateAuthority: false,
      names: ['hook.acme.svc', '10.0.0.1'],
    })
  })

  it('decodes an expired certificate', () => {
    const [expired] = decodeBundle(base64(pem.expired)).certificates
    expect(expired?.notAfter).toBeLessThan(Date.now())
  })

  it('keeps valid certificates and counts invalid blocks', () => {
    const garbage = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n'
    const key = '-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n'
    const bundle = decodeBundle(base64(garbage + key + pem.ca))
    expect(bundle.certificates).toHaveLength(1)
    expect(bundle.invalidCount).toBe(2)
    expect(decodeBundle(base64(garbage))).toMatchObject({ invalidCount: 1, failure: 'noCertificate' })
  })

  it('accepts line-wrapped base64', () => {
    const wrapped = base64(pem.ca).replaceAll(/(.{64})/g, '$1\n')
    expect(decodeBundle(wrapped).certificates).toHaveLength(1)
  })

  it.each([
    ['<base64-encoded-CA-bundle>', 'notBase64'],
    ['', 'notBase64'],
    ['Cg==', 'notPem'],
    ['Ag==', 'notPem'],
    [Buffer.from('-----BEGIN CERTIFICATE-----\nAAAA').toString('base64'), 'notPem'],
  ])('rejects %j with the reason %s', (text, failure) => {
    expect(decodeBundle(text)).toEqual({ certificates: [], invalidCount: 0, failure })
  })

  it('caches decoded bundles', () => {
    const decode = createBundleDecoder()
    const text = base64(pem.ca)
    expect(decode(text)).toBe(decode(text))
  })
})
