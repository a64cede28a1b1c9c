import { describe, expect, it } from 'vitest'
import { createSocketTransport, type SocketLike } from './socket.ts'

function setUp(token: string | null, storedKey: string | null) {
  const sockets: (SocketLike & { sent: string[] })[] = []
  const events: string[] = []
  const delays: number[] = []
  const timers: (() => void)[] = []
  let key = storedKey
  const transport = createSocketTransport({
    connect: () => {
      const sent: string[] = []
      const socket = {
        sent,
        send: (text: string) => sent.push(text),
        close: () => undefined,
        onopen: null,
        onmessage: null,
        onclose: null,
      } as SocketLike & { sent: string[] }
      sockets.push(socket)
      return socket
    },
    token,
    session: {
      read: () => key,
      write: value => {
        key = value
      },
    },
    clock: {
      now: () => 0,
      elapsed: () => 0,
      after: (milliseconds, run) => {
        delays.push(milliseconds)
        timers.push(run)
        return { cancel: () => undefined }
      },
    },
    random: () => 1,
  })
  transport.start({
    ready: () => events.push('ready'),
    frame: text => events.push(`frame ${text}`),
    lost: () => events.push('lost'),
    rejected: () => events.push('rejected'),
  })
  return { transport, sockets, events, delays, runNextTimer: () => timers.shift()?.(), key: () => key }
}

describe('createSocketTransport', () => {
  it('sends the token once and reconnects with the session key', () => {
    const page = setUp('t0k', null)
    page.sockets[0]!.onopen?.()
    expect(page.sockets[0]!.sent).toEqual(['{"token":"t0k"}'])
    page.sockets[0]!.onmessage?.({ data: '{"session":"key"}' })
    page.sockets[0]!.onmessage?.({ data: 'x' })
    expect(page.events).toEqual(['ready', 'frame x'])
    page.sockets[0]!.onclose?.({ code: 1006 })
    page.runNextTimer()
    page.sockets[1]!.onopen?.()
    expect(page.sockets[1]!.sent).toEqual(['{"session":"key"}'])
  })

  it('sends nothing before it is authenticated', () => {
    const page = setUp('t', null)
    page.transport.send('early')
    expect(page.sockets[0]!.sent).toEqual([])
  })

  it('increases the delay after each failure and resets it after a success', () => {
    const page = setUp(null, 'key')
    for (const _ of [1, 2, 3]) {
      page.sockets.at(-1)?.onclose?.({ code: 1006 })
      page.runNextTimer()
    }
    expect(page.delays[0]).toBe(250)
    expect(page.delays[2]).toBeGreaterThan(page.delays[1]!)
    page.sockets.at(-1)?.onmessage?.({ data: '{"session":"key"}' })
    page.sockets.at(-1)?.onclose?.({ code: 1006 })
    expect(page.delays.at(-1)).toBe(250)
  })

  it('does not retry after an authentication failure', () => {
    const page = setUp('used', null)
    page.sockets[0]!.onclose?.({ code: 4401 })
    expect(page.events).toEqual(['rejected'])
    expect(page.delays).toEqual([])
  })

  it('falls back to the stored session key if the token was already used', () => {
    const page = setUp('used', 'key')
    page.sockets[0]!.onclose?.({ code: 4401 })
    page.sockets[1]!.onopen?.()
    expect(page.sockets[1]!.sent).toEqual(['{"session":"key"}'])
  })

  it('does not connect without a token or session key', () => {
    const page = setUp(null, null)
    expect(page.events).toEqual(['rejected'])
    expect(page.sockets).toEqual([])
  })
})
