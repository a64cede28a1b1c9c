import { describe, expect, it } from 'vitest'
import { canLoadUrl, isAppUrl, isPermitted, parseLoopbackPort } from './origin.ts'

it.each([
  ['app://gatehouse/index.html', true],
  ['app://gatehouse', true],
  ['app://gatehouse.evil/index.html', false],
  ['app://gatehouse@evil/', false],
  ['https://gatehouse/', false],
  ['file:///index.html', false],
  ['about:blank', false],
])('isAppUrl(%s) returns %s', (url, expected) => {
  expect(isAppUrl(url)).toBe(expected)
})

describe('resource loading', () => {
  it.each([
    ['app://gatehouse/assets/index.js', true],
    ['data:image/png;base64,AAAA', true],
    ['blob:app://gatehouse/1', true],
    ['https://example.org/x.js', false],
    ['http://127.0.0.1:6443/', false],
    ['ws://127.0.0.1/', false],
    ['file:///etc/passwd', false],
    ['app://evil/index.html', false],
    ['devtools://devtools/bundled/inspector.html', false],
  ])('canLoadUrl(%s) returns %s', (url, expected) => expect(canLoadUrl(url, false)).toBe(expected))

  it('allows devtools URLs when developer tools are enabled', () => {
    expect(canLoadUrl('devtools://devtools/bundled/inspector.html', true)).toBe(true)
    expect(canLoadUrl('https://example.org/', true)).toBe(false)
  })
})

it.each([
  'clipboard-read',
  'geolocation',
  'notifications',
  'media',
  'midi',
  'openExternal',
  'fileSystem',
  'unknown',
])('denies the %s permission', permission => expect(isPermitted(permission)).toBe(false))

it.each([
  ['http://127.0.0.1:8080/', 8080],
  ['https://[::1]:8443/', 8443],
  ['http://127.0.0.1:8080/delete?all', null],
  ['http://127.0.0.1:8080', null],
  ['http://127.0.0.1/', 80],
  ['https://127.0.0.1/', 443],
  ['http://127.0.0.1:8080@evil.example/', null],
  ['http://user@127.0.0.1:8080/', null],
  ['http://localhost.evil.example:8080/', null],
  ['file://127.0.0.1:8080/', null],
  ['http://127.0.0.1:08080/', null],
])('parses the loopback port of %s as %s', (url, port) => expect(parseLoopbackPort(url)).toBe(port))

it('allows writing to the clipboard', () => expect(isPermitted('clipboard-sanitized-write')).toBe(true))
