import { expect, it } from 'vitest'
import { splitName } from './BreakableName.tsx'

it.each([
  ['vault.hashicorp.com', 'vault. hashicorp. com'],
  ['NamespaceLifecycle', 'Namespace Lifecycle'],
  ['shop/deployer', 'shop/ deployer'],
  ['a--b', 'a-- b'],
  ['HTTPRoute', 'HTTPRoute'],
  ['', ''],
])('splits %s into “%s”', (name, parts) => expect(splitName(name).join(' ')).toBe(parts))

it('limits the number of parts without truncating a very long name', () => {
  const name = 'a.'.repeat(5000)
  expect(splitName(name)).toHaveLength(61)
  expect(splitName(name).join('')).toBe(name)
})
