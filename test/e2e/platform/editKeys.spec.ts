import { openByName } from '../navigation.ts'
import { expect, test } from '../platform.ts'
import { view } from '../trace.ts'

test('Edit keys opens on the key that Summary shows, and masks only a Secret', async ({
  page,
  platform,
  openOverview,
}) => {
  const kubectl = (command: string) => platform.cluster.kubectl([...command.split(' '), '-n', 'mesh'])
  const dialog = page.getByRole('dialog', { name: /^Keys of / })
  const value = dialog.getByRole('textbox', { name: 'Value of mode' })
  const editMode = async (name: string): Promise<void> => {
    await openByName(page, name, new RegExp(name))
    await view(page).getByRole('option', { name: /^mode/ }).click()
    await view(page).getByRole('button', { name: 'Edit keys…' }).click()
  }
  const literals = '--from-literal=level=info --from-literal=mode=turbo'
  await kubectl(`create configmap plain-keys ${literals}`)
  await kubectl(`create secret generic masked-keys ${literals}`)
  try {
    await openOverview()
    await editMode('plain-keys')
    await expect(value).toBeFocused()
    await expect(value).toHaveValue('turbo')
    await value.fill('eco')
    await dialog.getByRole('button', { name: 'Revert mode' }).click()
    await expect(value).toHaveValue('turbo')
    await dialog.getByRole('listbox').press('ArrowUp')
    await expect(dialog.getByRole('textbox', { name: 'Value of level' })).toHaveValue('info')
    await expect(dialog.getByRole('listbox')).toBeFocused()
    await dialog.getByRole('button', { name: 'Cancel' }).click()

    await editMode('masked-keys')
    await expect(dialog.getByRole('button', { name: 'Reveal and edit' })).toBeFocused()
    await expect(value).toHaveCount(0)
    await page.keyboard.press('Enter')
    await expect(value).toBeFocused()
    await expect(value).toHaveValue('turbo')
  } finally {
    await kubectl('delete configmap/plain-keys secret/masked-keys')
  }
})
