import { expect, test } from '../fixtures.ts'
import { openPods } from '../navigation.ts'

test('does not capture Option or Control in macOS text fields, and supports Cyrillic layouts', async ({
  page,
  open,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }))
  await open()
  await openPods(page)
  const filter = page.getByRole('textbox', { name: 'Filter Pods' })
  await filter.fill('web')
  const capturedKeyCodes = await page.evaluateHandle(() => {
    const codes: string[] = []
    addEventListener('keydown', event => event.defaultPrevented && codes.push(event.code))
    return codes
  })
  for (const keys of ['Alt+ArrowRight', 'Alt+KeyW', 'Control+KeyK']) await page.keyboard.press(keys)
  expect(await capturedKeyCodes.jsonValue()).toEqual([])
  await filter.dispatchEvent('keydown', { key: 'л', code: 'KeyK', metaKey: true })
  await expect(page.getByRole('dialog', { name: 'Command palette' })).toBeVisible()
})
