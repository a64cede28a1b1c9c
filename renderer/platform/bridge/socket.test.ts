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
    keyStore: {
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
    onReady: () => events.push('ready'),
    onFrame: text => events.push(`frame ${text}`),
    onDisconnect: () => events.push('lost'),
    onRejected: () => events.push('rejected'),
  })
  return { transport, sockets, events, delays, runNextTimer: () => timers.shift()?.(), key: () => key }
}

describe('createSocketTransport', () => {
  it('sends the token once and reconnects with the session key', () => {
    const fixture = setUp('t0k', null)
    fixture.sockets[0]!.onopen?.()
    expect(fixture.sockets[0]!.sent).toEqual(['{"token":"t0k"}'])
    fixture.sockets[0]!.onmessage?.({ data: '{"session":"key"}' })
    fixture.sockets[0]!.onmessage?.({ data: 'x' })
    expect(fixture.events).toEqual(['ready', 'frame x'])
    fixture.sockets[0]!.onclose?.({ code: 1006 })
    fixture.runNextTimer()
    fixture.sockets[1]!.onopen?.()
    expect(fixture.sockets[1]!.sent).toEqual(['{"session":"key"}'])
  })

  it('sends nothing before it is authenticated', () => {
    const fixture = setUp('t', null)
    fixture.transport.send('early')
    expect(fixture.sockets[0]!.sent).toEqual([])
  })

  it('increases the delay after each failure and resets it after a success', () => {
    const fixture = setUp(null, 'key')
    for (const _ of [1, 2, 3]) {
      fixture.sockets.at(-1)?.onclose?.({ code: 1006 })
      fixture.runNextTimer()
    }
    expect(fixture.delays[0]).toBe(250)
    expect(fixture.delays[2]).toBeGreaterThan(fixture.delays[1]!)
    fixture.sockets.at(-1)?.onmessage?.({ data: '{"session":"key"}' })
    fixture.sockets.at(-1)?.onclose?.({ code: 1006 })
    expect(fixture.delays.at(-1)).toBe(250)
  })

  it('does not retry after an authentication failure', () => {
    const fixture = setUp('used', null)
    fixture.sockets[0]!.onclose?.({ code: 4401 })
    expect(fixture.events).toEqual(['rejected'])
    expect(fixture.delays).toEqual([])
  })

  it('falls back to the stored session key if the token was already used', () => {
    const fixture = setUp('used', 'key')
    fixture.sockets[0]!.onclose?.({ code: 4401 })
    fixture.sockets[1]!.onopen?.()
    expect(fixture.sockets[1]!.sent).toEqual(['{"session":"key"}'])
  })

  it('does not connect without a token or session key', () => {
    const fixture = setUp(null, null)
    expect(fixture.events).toEqual(['rejected'])
    expect(fixture.sockets).toEqual([])
  })
})
