import { expect, test } from '../fixtures.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

const accessibleHtml = `<!doctype html><html lang="en" style="color-scheme: light dark"><title>Pods</title>
  <body style="background: white; color: black"><main><h1>Pods</h1>
  <div style="margin: 0"><p style="padding: 0">Running</p></div><button>Delete</button>
  <nav aria-label="Pages">First</nav></main>`

/** Each row is an axe rule, a piece of the HTML, and a replacement that violates the rule. */
const violations = [
  ['color-contrast', 'padding: 0', 'color: #777'],
  ['color-contrast', 'padding: 0', 'color: light-dark(black, silver)'],
  ['color-contrast', 'padding: 0', 'color: light-dark(silver, black)'],
  ['color-contrast', 'padding: 0', 'color: color-mix(in oklab, black 30%, transparent)'],
  ['color-contrast', 'margin: 0', 'background: rgb(0 0 0 / 80%)'],
  ['color-contrast', 'margin: 0', 'opacity: 0.3'],
  ['button-name', 'Delete', ''],
  ['landmark-unique', '</nav>', '</nav><nav aria-label="Pages">Last</nav>'],
] as const

test('detects violations added to a screen that previously passed', async ({ page }) => {
  await page.setContent(accessibleHtml)
  await expectAccessibleInBothThemes(page)
  for (const [rule, before, after] of violations) {
    await page.setContent(accessibleHtml.replace(before, after))
    await expect(expectAccessibleInBothThemes(page), after).rejects.toThrow(rule)
  }
})
