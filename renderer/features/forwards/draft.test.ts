import { expect, it } from 'vitest'
import { createDraft, isDraftValid, toPortRequests, validateDraft } from './draft.ts'

const port = (requested: string, local: number, protocol = 'TCP') => ({
  requested,
  remote: 8080,
  name: '',
  protocol,
  container: '',
  scheme: '' as const,
  local,
})
const draft = createDraft({ ports: [port('53', 0, 'UDP'), port('80', 8080), port('443', 8443)] })

it('preselects the first TCP port', () => {
  expect(isDraftValid(validateDraft(draft))).toBe(true)
  expect(toPortRequests(draft)).toEqual([{ asked: '80', local: 8080 }])
})

it('forwards several ports, including a custom one, and defaults to any free local port', () => {
  const multiPortDraft = {
    ports: draft.ports.map(item => ({ ...item, isSelected: item.requested !== '53' })),
    custom: { remote: ' 9229 ', local: '' },
  }
  expect(toPortRequests(multiPortDraft)).toEqual([
    { asked: '80', local: 8080 },
    { asked: '443', local: 8443 },
    { asked: '9229', local: 0 },
  ])
})

it.each([
  ['no port is selected', { local: '1', isSelected: false }, { remote: '', local: '' }],
  ['a local port is not a number', { local: 'x', isSelected: true }, { remote: '', local: '' }],
  ['a local port is too large', { local: '65536', isSelected: true }, { remote: '', local: '' }],
  ['a local port is used twice', { local: '80', isSelected: true }, { remote: '9', local: '80' }],
  ['the custom Pod port is not a number', { local: '80', isSelected: true }, { remote: 'http', local: '' }],
])('rejects a draft if %s', (_name, portDraft, custom) => {
  const problems = validateDraft({ ports: [{ requested: '80', ...portDraft }], custom })
  expect(isDraftValid(problems)).toBe(false)
})

it('ignores errors in ports that are not selected', () => {
  const ports = [
    { requested: '80', local: '80', isSelected: true },
    { requested: '443', local: 'x', isSelected: false },
  ]
  expect(isDraftValid(validateDraft({ ports, custom: { remote: '', local: 'x' } }))).toBe(true)
})
