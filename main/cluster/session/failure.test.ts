import { expect, it } from 'vitest'
import { toNetworkError } from './failure.ts'

const destination = {
  context: 'lab',
  server: 'https://lab.example',
  proxyUrl: '',
  clusterLabel: '',
  tlsServerName: '',
}

it.each([
  ['darwin', 'EHOSTUNREACH', true],
  ['darwin', 'ECONNREFUSED', false],
  ['linux', 'EHOSTUNREACH', false],
] as const)(
  'mentions the Local Network permission only for an unreachable host on macOS (%s, %s)',
  (platform, code, isMentioned) => {
    const { message } = toNetworkError(
      Object.assign(new Error(code), { code }),
      destination,
      'list pods',
      platform,
    )
    expect(message).toContain('https://lab.example')
    expect(message.includes('Privacy & Security › Local Network')).toBe(isMentioned)
  },
)
