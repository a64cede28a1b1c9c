import { describe, expect, it } from 'vitest'
import { encode, FrameDecoder, maxFrameLength } from './codec.ts'
import type { Reply } from './message.ts'

const roundTrip = (value: unknown): unknown => {
  const decoder = new FrameDecoder()
  let decoded: unknown
  for (const frame of encode({ type: 'result', id: 1, value })) {
    const message = decoder.push(frame)
    if (message !== null) decoded = (message as Extract<Reply, { type: 'result' }>).value
  }
  return decoded
}

describe('codec', () => {
  it.each([
    ['text', 'a "quoted" line\n\u2028'],
    ['a 64-bit integer', 9223372036854775807n],
    ['a long string', '"😀\r\n'.repeat(30_001)],
    ['an empty byte array', { bytes: new Uint8Array() }],
    ['a string that contains a tag name', 'a key like "$int64" or \\"$bytes\\"'],
    ['bytes', new Uint8Array([0, 255, 128, 10])],
    ['nested tagged values', { list: [1n, { bytes: new Uint8Array([1]) }] }],
    ['an object that looks like a tagged integer', { $int64: '5' }],
    ['an object that looks like tagged bytes', { $bytes: 'AAAA', other: { $bytes: 'AA==' } }],
    ['an object that looks like a literal', { $literal: [['a', 1]] }],
    ['a literal inside a literal', { $literal: [['$literal', { $int64: '1' }]] }],
    ['a key named __proto__', JSON.parse('{"a":{"__proto__":{"polluted":true}}}')],
  ])('round-trips %s', (_name, value) => {
    expect(roundTrip(value)).toEqual(value)
    expect(({} as Record<string, unknown>).polluted).toBeUndefined()
  })

  it('splits a long message into frames and reassembles it', () => {
    const value = { text: 'ü"\\'.repeat(200_000), n: 1n }
    const frames = encode({ type: 'result', id: 7, value })
    expect(frames.length).toBeGreaterThan(5)
    // Escaping can double a frame's size; the protocol limit is 256 KB.
    for (const frame of frames) expect(Buffer.byteLength(frame)).toBeLessThan(256 * 1024)
    expect(roundTrip(value)).toEqual(value)
    expect(maxFrameLength).toBeLessThan(64 * 1024)
  })

  it.each([
    ['invalid JSON', '{'],
    ['a number', '4'],
    ['null', 'null'],
    ['a part without its predecessors', JSON.stringify({ part: 1, total: 2, messageId: 1, text: 'x' })],
    ['a part beyond the end', JSON.stringify({ part: 0, total: 0, messageId: 1, text: 'x' })],
  ])('rejects %s', (_name, frame) => {
    expect(() => new FrameDecoder().push(frame)).toThrow()
  })

  it('rejects an oversized message before it is complete', () => {
    const decoder = new FrameDecoder(100_000)
    const push = (part: number) =>
      decoder.push(JSON.stringify({ part, total: 1000, messageId: 1, text: 'x'.repeat(maxFrameLength) }))
    expect(() => {
      for (let part = 0; part < 10; part++) push(part)
    }).toThrow('limit')
  })
})
