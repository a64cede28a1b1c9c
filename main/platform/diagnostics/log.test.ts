import { expect, it } from 'vitest'
import { createLog } from './log.ts'

it('writes only errors after it is closed', () => {
  const messages: string[] = []
  const log = createLog({ write: line => void messages.push(JSON.parse(line).msg) })
  log.warn('before')
  log.close()
  log.warn('canceled request')
  log.error('uncaught exception')
  expect(messages).toEqual(['before', 'uncaught exception'])
})
