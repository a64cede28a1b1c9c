import { expect, it } from 'vitest'
import type { Fix } from '#shared/ipc/index.ts'
import { formatAdvice } from './advice.ts'

it.each([
  ['DB_PASSWORD', false],
  ['MODE', true],
])('prints the patch that sets %s only if it is not a credential', (name, isPrinted) => {
  const text = `env:\n- name: ${name}\n  value: hunter2\n`
  const commit = { manager: 'Flux', sources: [], format: 'fields', instruction: '', text, notes: [] }
  const fix = { title: 'Roll back', command: '', action: { type: 'patch' }, commit } as unknown as Fix
  const lines = formatAdvice({ fixes: [fix], change: null, differences: [] })
  expect(lines.join('\n').includes('hunter2')).toBe(isPrinted)
})
