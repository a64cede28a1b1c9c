import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createTestContext, TestCa, TestClock } from '#test/support/session/index.ts'
import { SignIns } from './signIns.ts'
import { Transport } from './transport.ts'

test('causes no unhandled rejection when closed while opening, then reopened with a changed CA file', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'link-'))
  const cas = [new TestCa('one'), new TestCa('two')] as const
  const caFile = path.join(folder, 'ca.crt')
  const unhandled: unknown[] = []
  const onUnhandled = (error: unknown): unknown => unhandled.push(error)
  process.on('unhandledRejection', onUnhandled)
  writeFileSync(caFile, cas[0].pair.cert)
  const clock = new TestClock()
  const tls = {
    ca: { type: 'file', path: caFile, rawPath: caFile },
    serverName: '',
    insecure: false,
  } as const
  const resolved = createTestContext('https://127.0.0.1:1', { tls })
  const transport = new Transport(
    'a',
    { type: 'kubeconfig', resolved },
    {
      clock,
      env: {},
      signIns: new SignIns(),
      pluginPath: async () => '',
      warn: () => undefined,
    },
  )
  const opening = transport.open()
  transport.close()
  await opening
  writeFileSync(caFile, cas[1].pair.cert)
  clock.advance(60_000)
  await transport.open()
  await new Promise(resolve => setTimeout(resolve, 20))
  transport.close()
  process.off('unhandledRejection', onUnhandled)
  expect(unhandled).toEqual([])
  rmSync(folder, { recursive: true })
})
