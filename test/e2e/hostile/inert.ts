import { expect, type Page } from '@playwright/test'

/**
 * Finds text nodes, tooltips and accessible labels that contain invisible characters other than tabs and line
 * breaks.
 */
export function findInvisibleCharacters(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const invisiblePattern =
      // biome-ignore lint/suspicious/noMisleadingCharacterClass: characters are matched individually
      /[\u{0}-\u{8}\u{b}\u{c}\u{e}-\u{1f}\u{7f}-\u{9f}\u{ad}\u{61c}\u{115f}\u{1160}\u{180e}\u{200b}\u{200e}\u{200f}\u{2028}-\u{202e}\u{2060}-\u{206f}\u{3164}\u{feff}\u{ffa0}\u{fff9}-\u{fffb}\u{e0000}-\u{e007f}\u{e0100}-\u{e01ef}]/u
    const attributes = ['title', 'aria-label', 'aria-description', 'aria-valuetext', 'alt', 'placeholder']
    const matches: string[] = []
    const report = (element: Element | null, source: string, text: string): void => {
      const escaped = JSON.stringify(text.slice(0, 80)).replace(
        /[^ -~]/g,
        c => `\\u${c.charCodeAt(0).toString(16)}`,
      )
      const path = [element?.parentElement, element].map(
        item => `${item?.tagName.toLowerCase()}.${item?.className}`,
      )
      matches.push(`${source} of ${path.join(' > ')}: ${escaped}`)
    }
    if (invisiblePattern.test(document.title)) report(null, 'title', document.title)
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode())
      if (invisiblePattern.test(node.nodeValue ?? ''))
        report(node.parentElement, 'text', node.nodeValue ?? '')
    for (const element of document.querySelectorAll('*'))
      for (const name of attributes) {
        const value = element.getAttribute(name)
        if (value !== null && invisiblePattern.test(value)) report(element, name, value)
      }
    return [...new Set(matches)].slice(0, 20)
  })
}

/** Laying out longer text would freeze the page. */
const maxTextLength = 60_000

function getMaxTextLength(page: Page): Promise<number> {
  return page.evaluate(() => {
    let longest = 0
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode())
      longest = Math.max(longest, node.nodeValue?.length ?? 0)
    return longest
  })
}

/** Finds elements that could exist only if cluster content had been rendered as HTML. */
export function findInjectedElements(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const isSameOrigin = (url: string): boolean =>
      url.startsWith('#') || new URL(url, location.href).origin === location.origin
    const matches = [
      // CodeMirror inserts empty images next to widgets for cursor positioning.
      ...document.querySelectorAll(
        'iframe, object, embed, base, form[action], body script, img:not(.cm-widgetBuffer)',
      ),
      ...[...document.querySelectorAll('*')].filter(element =>
        element.getAttributeNames().some(name => {
          if (/^on/.test(name)) return true
          return (
            /^(href|src|xlink:href|action)$/.test(name) && !isSameOrigin(element.getAttribute(name) ?? '')
          )
        }),
      ),
    ]
    return [...new Set(matches)].map(element => element.outerHTML.slice(0, 160))
  })
}

/** Asserts that cluster content is rendered as visible plain text and has had no side effects. */
export async function expectSafeRendering(page: Page, label: string): Promise<void> {
  expect.soft(await page.evaluate(() => 'attacked' in window), `${label}: code ran`).toBe(false)
  expect.soft(await findInjectedElements(page), `${label}: markup`).toEqual([])
  expect.soft(await findInvisibleCharacters(page), `${label}: hidden characters`).toEqual([])
  expect.soft(await getMaxTextLength(page), `${label}: longest text`).toBeLessThan(maxTextLength)
  const pollutedKeys = await page.evaluate(() =>
    Object.keys(Object.prototype).concat(Object.keys(Array.prototype)),
  )
  expect.soft(pollutedKeys, `${label}: prototype`).toEqual([])
}
