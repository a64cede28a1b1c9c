import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, type Page } from '@playwright/test'
import type * as Axe from 'axe-core'

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** Missing from axe's own types. */
interface RuleAccess {
  readonly utils: { getRule(id: string): { matches(element: Element, ...rest: unknown[]): boolean } }
}

/** Hashes of the parts of screens in which this worker found no violation. */
const passed = new Set<number>()

/** Expects no accessibility violations. Parts that differ from a scanned one only in their text are skipped. */
export async function expectAccessible(page: Page): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(`${axeSource};undefined`)
  const { violations, scanned } = await page.evaluate(scanNewParts, [...passed].join())
  expect(violations).toEqual([])
  for (const hash of scanned) passed.add(hash)
}

/** Runs in the page. A part's hash covers its elements, attributes and colors, and those of its ancestors. */
async function scanNewParts(passedHashes: string): Promise<{ violations: string[]; scanned: number[] }> {
  const known = new Set(passedHashes.split(',').map(Number))
  const scanned: number[] = []
  const skipped = new Set<Element>()
  const hashOf = (text: string): number => {
    let hash = 0
    for (let index = 0; index < text.length; index++)
      hash = (hash * 8191 + text.charCodeAt(index)) % 1_000_000_000_039
    return hash
  }
  const summaryOf = (element: Element): string => {
    const { color, backgroundColor, opacity, visibility } = getComputedStyle(element)
    // Names, IDs and numbers vary with the content. States such as `true` or `page` do not.
    const attributes = [...element.attributes].map(({ name, value }) =>
      name === 'class' || name === 'tabindex' || /^(role|type|aria-(?!label))/.test(name)
        ? name + value.replace(/.*[\d:_].*/, name.startsWith('aria') ? '' : '$&')
        : name + (value === ''),
    )
    const state = [
      element.textContent === '',
      element.checkVisibility(),
      element.scrollHeight > element.clientHeight,
    ]
    return [element.tagName, color, backgroundColor, opacity, visibility, ...state, ...attributes].join()
  }
  // Some rules compare landmarks, headings and live regions across the page, so those are always scanned.
  const pageWide =
    'h1,h2,h3,h4,main,nav,aside,header,footer,section,[role=region],[role=dialog],[role=alertdialog]'
  const visit = (element: Element, ancestors: number): { hash: number; isRequired: boolean } => {
    const own = hashOf(ancestors + summaryOf(element))
    const children = [...element.children].map(child => visit(child, own))
    const hash = hashOf([own, ...new Set(children.map(child => child.hash))].join())
    const isRequired = element.matches(pageWide) || children.some(child => child.isRequired)
    if (known.has(hash) && !isRequired) skipped.add(element)
    else scanned.push(hash)
    known.add(hash)
    return { hash, isRequired }
  }
  visit(document.body, innerWidth)
  const { axe } = window as unknown as { axe: typeof Axe & RuleAccess }
  // axe's `exclude` option compares every element with every excluded one, which takes a third of a scan.
  const rules = axe.getRules().map(({ ruleId }) => axe.utils.getRule(ruleId))
  const restores = rules.map(rule => {
    const { matches } = rule
    rule.matches = (element, ...rest) => !skipped.has(element) && matches.call(rule, element, ...rest)
    return () => Object.assign(rule, { matches })
  })
  // Describing the passed checks would take most of the time.
  const { violations } = await axe.run({ resultTypes: ['violations'] })
  for (const restore of restores) restore()
  return {
    scanned,
    violations: violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(node => node.html.slice(0, 160)).join(' | ')}`,
    ),
  }
}
