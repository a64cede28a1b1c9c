import { expect, it } from 'vitest'
import { parseRequestedIdentity } from './signingRequest.ts'

const der = Buffer.from(
  'MIH2MIGpAgEAMDQxIzAKBgNVBAoMA2RldjAVBgNVBAoMDnN5c3RlbTptYXN0ZXJzMQ0wCwYDVQQDDARqYW5lMCowBQYDK2Vw' +
    'AyEAsXA+4vayttsajddvTgx1gjdXIVKcVYWmwCGa1XwtJ2OgQjBABgkqhkiG9w0BCQ4xMzAxMC8GA1UdEQQoMCaCBmEudGVz' +
    'dIcECgAAAYYMc3BpZmZlOi8vYS9igQhqQGEudGVzdDAFBgMrZXADQQCxgUOXqNNdDt/jW4lBN2OAGEowPqczZnHtQDJkPqu+' +
    'HCzRJRPY5KUWRkEvT9JGp/A4kVQwm2bNcTSAuwfsCo8N',
  'base64',
)
const pem = (body: string): string =>
  `-----BEGIN CERTIFICATE REQUEST-----\n${body}\n-----END CERTIFICATE REQUEST-----\n`
const parseIdentity = (text: string): readonly string[] => parseRequestedIdentity(btoa(text))

it('lists every group, the user and the alternative names', () => {
  expect(parseIdentity(pem(der.toString('base64')))).toEqual([
    ...['O=dev', 'O=system:masters', 'CN=jane'],
    ...['DNS:a.test', 'IP:10.0.0.1', 'URI:spiffe://a/b', 'email:j@a.test'],
  ])
})

it('returns no identity for a request truncated at any byte', () => {
  for (let length = 0; length < der.length; length++)
    expect(parseIdentity(pem(der.toString('base64', 0, length))), `${length} bytes`).toEqual([])
})

it('returns no identity for several PEM blocks', () => {
  expect(parseIdentity(pem(der.toString('base64')).repeat(2))).toEqual([])
})

it.each(['MA==', 'MP8A', 'MIT/////MIA='])('returns no identity for the invalid DER %j', body => {
  expect(parseIdentity(pem(body))).toEqual([])
})
