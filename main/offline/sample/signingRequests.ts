import { domain, type SampleBuilder } from './builder.ts'
import { makeObject, minuteMs } from './objects.ts'

/**
 * Generated with `openssl req` for `/O=shop/CN=ada` and `/O=system:masters/CN=ci-runner`. The keys were
 * discarded.
 */
const requests = {
  ada: 'MIGcMFACAQAwHTENMAsGA1UECgwEc2hvcDEMMAoGA1UEAwwDYWRhMCowBQYDK2VwAyEAoP6agxloTf2DYyVdslF8miyQIV9T/xAlWXLdSDLOP9WgADAFBgMrZXADQQDrwOHlHngtWLvg7cCyvUnC0Wz9vPRuYSSetNddo2Q+0xauuqui20yy7HfRuFtBnxpVBrPW3gbN+aZIxBPlZGkM',
  'ci-runner':
    'MIGsMGACAQAwLTEXMBUGA1UECgwOc3lzdGVtOm1hc3RlcnMxEjAQBgNVBAMMCWNpLXJ1bm5lcjAqMAUGAytlcAMhABFxMPgYmow7i9YcS++dk5XratqTYb0Dph1hvXBn7JoZoAAwBQYDK2VwA0EA2eUc/mY9tSOcyUXrrVR+HOU4/5SZasmtkPy7CYfEjuqiraHBcsyvSCirY5DuHDMsaeUdgRRw0PXZYMU7FIScAw==',
}

/** Adds two CSRs: an ordinary one, and one that requests `system:masters`. */
export function addSigningRequests(builder: SampleBuilder): void {
  const created = builder.ago(20 * minuteMs)
  for (const [name, body] of Object.entries(requests)) {
    const spec = {
      request: btoa(`-----BEGIN CERTIFICATE REQUEST-----\n${body}\n-----END CERTIFICATE REQUEST-----\n`),
      signerName: `${domain}/clients`,
      usages: ['client auth'],
      username: `${name}@${domain}`,
      groups: ['system:authenticated'],
    }
    builder.apply(makeObject('CertificateSigningRequest', '', name, created, { spec, status: {} }), {
      manager: 'kubectl',
    })
  }
}
