import { Buffer } from 'node:buffer'
import type { Clock } from '#shared/async/index.ts'
import type { WatchConnection } from './watchConnection.ts'

/** Client-side timeout, because some servers ignore the request's one-second `timeoutSeconds`. */
const probeTimeoutMs = 2500
/** Time allowed for the same event to reach the main watch. */
const deliveryGraceMs = 400
/** How long a probe must stay open after an event, to rule out a proxy flushing on close. */
const minOpenMs = 100
const newline = 0x0a

/**
 * Reads a short-lived watch that starts at the main watch's resourceVersion. Returns true if it receives an
 * event or 410 Gone, which suggests that the main watch missed events.
 */
export async function detectMissedEvents(probe: WatchConnection, clock: Clock): Promise<boolean> {
  const timer = clock.after(probeTimeoutMs, () => probe.interrupt({ type: 'ended' }))
  try {
    for (;;) {
      const chunk = await probe.next()
      if (chunk.type !== 'bytes') return false
      const text = Buffer.from(chunk.bytes).toString('latin1')
      if (text.includes('"type":"ERROR"') && !text.includes('"code":410')) return false
      if (text.trim() === '') continue
      await new Promise<void>(resolve => clock.after(deliveryGraceMs, resolve))
      return true
    }
  } catch {
    // A failed probe is not evidence of a problem with the watch.
    return false
  } finally {
    timer.cancel()
    probe.close()
  }
}

/**
 * Returns true if the probe watch receives complete events and stays open. A buffering proxy fails this test,
 * because it stalls in the middle of a line.
 */
export async function deliversEvents(probe: WatchConnection, clock: Clock): Promise<boolean> {
  try {
    let chunk = await probe.next()
    while (chunk.type === 'bytes' && chunk.bytes.at(-1) !== newline) chunk = await probe.next()
    if (chunk.type !== 'bytes') return false
    clock.after(minOpenMs, () => probe.interrupt({ type: 'ended' }))
    while (chunk.type === 'bytes') chunk = await probe.next()
    return chunk.type === 'interrupted'
  } finally {
    probe.close()
  }
}
