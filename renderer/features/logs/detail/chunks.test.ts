import { expect, it } from 'vitest'
import { splitIntoChunks } from './chunks.ts'

it('splits text losslessly without breaking surrogate pairs', () => {
  const text = `${'a'.repeat(1999)}${'👩'.repeat(3000)}`
  const chunks = splitIntoChunks(text)
  expect(chunks.join('')).toBe(text)
  expect(chunks.length).toBeGreaterThan(2)
  for (const chunk of chunks) expect(chunk.isWellFormed()).toBe(true)
  expect(splitIntoChunks('')).toEqual([])
})
