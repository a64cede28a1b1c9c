import { describe, expect, it } from 'vitest'
import { getBase64Error } from './index.ts'

describe('base64', () => {
  it.each(['', 'YQ==', 'YWI=', 'YWJj', 'YW\nJj\r\n', 'YQ=\n=\n', 'YR=='])('accepts %j', text => {
    expect(getBase64Error(text)).toBeNull()
  })

  it.each([
    ['!', 0],
    ['1', 0],
    ['YWJj1', 4],
    ['YW', 0],
    ['YW=', 3],
    ['YW=x', 2],
    ['=', 0],
    ['Y=', 1],
    ['YWJj!', 4],
    ['YWI=YQ==', 4],
    ['Y\n!', 2],
  ])('rejects %j at offset %d, as Go does', (text, offset) => {
    expect(getBase64Error(text)).toBe(`illegal base64 data at input byte ${offset}`)
  })
})
