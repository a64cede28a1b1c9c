import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, type Page } from '@playwright/test'
import type * as Axe from 'axe-core'
import { isSoak } from '../support/soak.ts'

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

interface Color {
  readonly alpha: number
  parseString(css: string): Color
}

/** The page's axe instance, including members missing from its type definitions. */
declare const axe: typeof Axe & {
  readonly utils: {
    getRule(id: string): { selector: string; excludeHidden: boolean; gather(): readonly Axe.VirtualNode[] }
    getNodeFromTree(element: Element): Axe.VirtualNode | undefined
  }
  readonly commons: {
    readonly dom: { isVisibleToScreenReaders(node: Axe.VirtualNode): boolean }
    readonly color: {
      readonly Color: new () => Color
      flattenColors(top: Color, bottom: Color): Color
      getContrast(background: Color, text: Color): number
    }
  }
}

interface UncheckedSubtrees {
  readonly elements: ReadonlySet<Element>
  readonly hashes: readonly number[]
}

interface ScanResult {
  readonly violations: readonly string[]
  readonly hashes: readonly number[]
}

/** Hashes of the DOM subtrees that have already passed in this worker. */
const passedSubtreeHashes = new Set<number>()

/** Expects no accessibility violations. Skips subtrees that already passed, except in soak runs. */
export async function expectAccessible(page: Page): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(`${axeSource};window.a11y = { contrastCache: new Map(),
      scan: ${scan}, findUncheckedSubtrees: ${findUncheckedSubtrees}, findContrastCandidates: ${findContrastCandidates} };undefined`)
  const scope = isSoak
    ? ''
    : `a11y.findUncheckedSubtrees('${[...passedSubtreeHashes]}'), a11y.findContrastCandidates(a11y.contrastCache)`
  const { violations, hashes } = await page.evaluate<ScanResult>(`a11y.scan(${scope})`)
  expect(violations).toEqual([])
  for (const hash of hashes) passedSubtreeHashes.add(hash)
}

/** Runs in the page. Checks contrast on `textElements` and other rules on `subtrees` (default: all). */
async function scan(subtrees?: UncheckedSubtrees, textElements?: ReadonlySet<Element>): Promise<ScanResult> {
  if (subtrees?.elements.size === 0 && textElements?.size === 0) return { violations: [], hashes: [] }
  // axe's own `include` and `exclude` options cost more time than they save.
  for (const { ruleId } of axe.getRules()) {
    const scope = ruleId === 'color-contrast' ? textElements : subtrees?.elements
    if (scope === undefined) continue
    const rule = axe.utils.getRule(ruleId)
    rule.gather = () =>
      [...document.querySelectorAll(rule.selector)]
        .flatMap(element => (scope.has(element) && axe.utils.getNodeFromTree(element)) || [])
        .filter(node => !rule.excludeHidden || axe.commons.dom.isVisibleToScreenReaders(node))
  }
  // Describing the passed checks would take most of the time.
  const { violations } = await axe.run({ resultTypes: ['violations'] })
  return {
    hashes: subtrees?.hashes ?? [],
    violations: violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(node => node.html.slice(0, 160)).join(' | ')}`,
    ),
  }
}

/** Runs in the page. A subtree's hash covers its own and its ancestors' tags and attributes, not text. */
function findUncheckedSubtrees(passedHashes: string): UncheckedSubtrees {
  const seenHashes = new Set(passedHashes.split(',').map(Number))
  const hashes: number[] = []
  const elements = new Set([document.documentElement, ...document.head.children])
  const hashOf = (text: string): number => {
    let hash = 0
    for (let index = 0; index < text.length; index++)
      hash = (hash * 8191 + text.charCodeAt(index)) % 1_000_000_000_039
    return hash
  }
  const summaryOf = (element: Element): string => {
    // Names, IDs and numbers vary with the content. States such as `true` or `page` do not.
    const attributes = element.getAttributeNames().map(name => {
      const value = element.getAttribute(name) ?? ''
      if (!/^(class|tabindex|role|type|aria-(?!label))/.test(name)) return name + (value === '')
      return name.startsWith('aria') && /[\d:_]/.test(value) ? name : name + value
    })
    const state = [
      element.textContent === '',
      element.checkVisibility({ visibilityProperty: true }),
      element.scrollHeight > element.clientHeight,
    ]
    return [element.tagName, ...state, ...attributes].join()
  }
  // Some rules compare landmarks, headings and live regions across the page, so every scan includes those.
  const pageWideSelector =
    'h1,h2,h3,h4,main,nav,aside,header,footer,section,[role=region],[role=dialog],[role=alertdialog]'
  const visit = (element: Element, ancestorHash: number): { hash: number; isRequired: boolean } => {
    const elementHash = hashOf(ancestorHash + summaryOf(element))
    const children = [...element.children].map(child => visit(child, elementHash))
    // A repeated row adds nothing, but a repeated landmark can be a violation.
    const landmarkCount = children.filter(child => child.isRequired).length
    const hash = hashOf([elementHash, landmarkCount, ...new Set(children.map(child => child.hash))].join())
    const isRequired = landmarkCount > 0 || element.matches(pageWideSelector)
    if (!seenHashes.has(hash)) hashes.push(hash)
    if (!seenHashes.has(hash) || isRequired) elements.add(element)
    seenHashes.add(hash)
    return { hash, isRequired }
  }
  visit(document.body, innerWidth)
  return { hashes, elements: hashes.length === 0 ? new Set() : elements }
}

/**
 * Runs in the page. Finds text that does not clearly contrast with the backgrounds of its ancestors. axe also
 * finds backgrounds that only overlap the text, but that takes half of a scan.
 */
function findContrastCandidates(contrastCache: Map<string, boolean>): ReadonlySet<Element> {
  const { Color, flattenColors, getContrast } = axe.commons.color
  /** `layers` lists the colors from the bottom to the text. */
  const isReadable = (layers: string): boolean => {
    const colors = layers.split(';').map(css => new Color().parseString(css))
    const text = colors.pop() as Color
    const background = colors.reduce((bottom, top) => flattenColors(top, bottom))
    return background.alpha === 1 && getContrast(background, text) >= 4.5
  }
  const candidates = new Set<Element>()
  const hasText = (element: Element): boolean =>
    element.matches('input,select,textarea') ||
    [...element.childNodes].some(node => node instanceof Text && node.data.trim() !== '')
  // axe ignores disabled controls, and the invisible select inside each dropdown.
  const exemptSelector = ':disabled,[aria-disabled=true],[aria-hidden=true] select'
  const transparent = 'rgba(0, 0, 0, 0)'
  const visit = (element: Element, parentBackgrounds: string, isParentFaded: boolean): void => {
    const { color, backgroundColor, opacity, display } = getComputedStyle(element)
    if (display === 'none' || opacity === '0') return
    const backgrounds =
      backgroundColor === transparent ? parentBackgrounds : `${parentBackgrounds};${backgroundColor}`
    const isFaded = isParentFaded || opacity !== '1'
    const layers = `${backgrounds};${color}`
    if (!contrastCache.has(layers)) contrastCache.set(layers, isReadable(layers))
    const hasGoodContrast = contrastCache.get(layers) && !isFaded
    if (!hasGoodContrast && hasText(element) && element.closest(exemptSelector) === null)
      candidates.add(element)
    for (const child of element.children) visit(child, backgrounds, isFaded)
  }
  visit(document.documentElement, transparent, false)
  return candidates
}
