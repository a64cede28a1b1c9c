/** Locators and actions for the resource map. */
import { expect, type Locator, type Page } from '@playwright/test'

export const graph = (page: Page): Locator => page.getByRole('application', { name: 'Resource map' })
export const outline = (page: Page): Locator => page.getByRole('tree', { name: 'Resource map' })
export const detailsPane = (page: Page): Locator => page.getByRole('region', { name: 'Details' })

/** A node or a group of the graph. */
export const graphItem = (page: Page, name: RegExp): Locator => graph(page).getByRole('button', { name })
export const selectedItem = (page: Page): Locator => graph(page).locator('[aria-current=true]')

export async function expectMapPainted(page: Page): Promise<void> {
  await expect(page.locator('[data-view-active] [data-map-complete=true]')).toBeVisible()
}

/** The on-screen `[x, y, height]` of each node and group, by ID. */
export function screenBoxes(page: Page): Promise<Record<string, readonly number[]>> {
  return graph(page)
    .locator('[data-item]')
    .evaluateAll(elements =>
      Object.fromEntries(
        elements.map(element => {
          const { x, y, height } = element.getBoundingClientRect()
          return [element.getAttribute('data-item'), [x, y, height].map(Math.round)]
        }),
      ),
    )
}
