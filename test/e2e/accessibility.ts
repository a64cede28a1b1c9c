import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import AxeBuilder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

const axePackage = createRequire(import.meta.url).resolve('@axe-core/playwright')
const axeSource = readFileSync(createRequire(axePackage).resolve('axe-core/axe.min.js'), 'utf8')

/** The screens that this worker has scanned without finding a violation. */
const passed = new Set<string>()

/** Expects no accessibility violations. A screen that differs from an earlier one only in its text is skipped. */
export async function expectAccessible(page: Page): Promise<void> {
  const { screen, hasAxe } = await page.evaluate(describeScreen)
  if (passed.has(screen)) return
  // AxeBuilder would compile axe twice for every scan.
  if (!hasAxe) await page.evaluate(`${axeSource};undefined`)
  // There are no frames, so one pass suffices. Describing the passed checks would take most of the time.
  const { violations } = await new AxeBuilder({ page, axeSource: 'undefined' })
    .setLegacyMode(true)
    .options({ resultTypes: ['violations'] })
    .analyze()
  const found = violations.map(
    ({ id, nodes }) => `${id}: ${nodes.map(node => node.html.slice(0, 160)).join(' | ')}`,
  )
  expect(found).toEqual([])
  passed.add(screen)
}

/** Runs in the page. A screen is its size, colors, and each distinct element with its parent and state. */
function describeScreen(): { screen: string; hasAxe: boolean } {
  const isState = (name: string, value: string): boolean =>
    /^(class|role|tabindex|type)$/.test(name) || (/^(aria|data)-/.test(name) && /^[a-z]{0,12}$/.test(value))
  const describe = (element: Element | null): string =>
    [
      element?.tagName,
      element?.textContent === '',
      ...[...(element?.attributes ?? [])].map(({ name, value }) =>
        isState(name, value) ? name + value : name,
      ),
    ].join()
  const elements = [...document.querySelectorAll('body *')].map(
    element => `${describe(element.parentElement)} > ${describe(element)}`,
  )
  const { color } = getComputedStyle(document.body)
  return {
    screen: [innerWidth, innerHeight, color, ...[...new Set(elements)].sort()].join('\n'),
    hasAxe: 'axe' in window,
  }
}
