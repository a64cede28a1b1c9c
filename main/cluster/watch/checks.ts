import { Buffer } from 'node:buffer'
import type { Clock } from '#shared/async/index.ts'
import type { Connection } from './connection.ts'

/** A check asks the server to end it after one second, but not every server does. */
const checkLimitMs = 2500
/** Time for an event to arrive on the checked watch too. */
const checkGraceMs = 400
/** A proxy flushes its buffer when a response ends, so a probe must stay open this long after its event. */
const stillOpenMs = 100
const newline = 0x0a

/** Reads and closes a check. True if it delivered an event, or if the version is too old to tell. */
export async function detectMissedEvents(check: Connection, clock: Clock): Promise<boolean> {
  const limit = clock.after(checkLimitMs, () => check.interrupt({ type: 'ended' }))
  try {
    for (;;) {
      const chunk = await check.next()
      if (chunk.type !== 'bytes') return false
      const text = Buffer.from(chunk.bytes).toString('latin1')
      if (text.includes('"type":"ERROR"') && !text.includes('"code":410')) return false
      if (text.trim() === '') continue
      await new Promise<void>(resolve => clock.after(checkGraceMs, resolve))
      return true
    }
  } catch {
    // A failed check is not evidence of a problem with the watch.
    return false
  } finally {
    limit.cancel()
    check.close()
  }
}

/**
 * Reads and closes a probe. True if it delivered whole events and stayed open. A proxy that
 * forwards only full buffers stops in the middle of a line.
 */
export async function deliversEvents(probe: Connection, clock: Clock): Promise<boolean> {
  try {
    let chunk = await probe.next()
    while (chunk.type === 'bytes' && chunk.bytes.at(-1) !== newline) chunk = await probe.next()
    if (chunk.type !== 'bytes') return false
    clock.after(stillOpenMs, () => probe.interrupt({ type: 'ended' }))
    while (chunk.type === 'bytes') chunk = await probe.next()
    return chunk.type === 'interrupted'
  } finally {
    probe.close()
  }
}
