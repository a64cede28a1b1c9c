/** Finds overlapping controls, sideways scrolling and stray characters on the current screen. */
import type { Page } from '@playwright/test'
import { invisibleCharPattern } from '#shared/kube/index.ts'

/** Control characters and their placeholders. The Enter key's ↵ is allowed in key hints. */
const strayCharacterPattern = `${invisibleCharPattern.source}|[\u2400-\u2426\u23ce\u21b5\ufffd]|⟨U\\+[0-9A-F]+⟩`

export async function findLayoutProblems(page: Page): Promise<readonly string[]> {
  const problems = await Promise.all([
    page.evaluate(findOverlaps),
    page.evaluate(findHorizontalScrolling),
    page.evaluate(findStrayCharacters, strayCharacterPattern),
  ])
  return [...new Set(problems.flat())]
}

function findOverlaps(): string[] {
  type Box = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>
  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  })
  // Neighbors may share a border.
  const hasArea = ({ left, right, top, bottom }: Box) => right - left > 2 && bottom - top > 2
  const clips = new Map<Element, Box>()
  const clipOf = (element: Element | null): Box => {
    if (element === null) return new DOMRect(0, 0, innerWidth, innerHeight)
    const box =
      clips.get(element) ??
      (getComputedStyle(element).overflow === 'visible'
        ? clipOf(element.parentElement)
        : intersect(clipOf(element.parentElement), element.getBoundingClientRect()))
    clips.set(element, box)
    return box
  }
  /** Includes text that overflows the control. */
  const boxesOf = (control: Element): Box[] => {
    const boxes = [...control.getClientRects()].map(box => intersect(box, clipOf(control.parentElement)))
    if (!boxes.some(hasArea)) return []
    const walker = document.createTreeWalker(control, NodeFilter.SHOW_TEXT)
    const range = new Range()
    while (walker.nextNode()) {
      range.selectNode(walker.currentNode)
      for (const box of range.getClientRects())
        boxes.push(intersect(box, clipOf(walker.currentNode.parentElement)))
    }
    return boxes.filter(hasArea)
  }
  const selector =
    'a[href], button, input, select, textarea, summary, [role=button], [role=tab], [role=checkbox], [role=radio], [role=switch], [role=option]'
  const controls = [...document.querySelectorAll(selector)]
    .filter(control => control.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
    .map(element => ({ element, boxes: boxesOf(element) }))
    .filter(({ boxes }) => boxes.length > 0)
  const nameOf = (control: Element) =>
    (control.ariaLabel || control.textContent || control.localName).slice(0, 50)
  return controls.flatMap((a, index) =>
    controls
      .slice(index + 1)
      .filter(
        b =>
          !a.element.contains(b.element) &&
          a.boxes.some(box => b.boxes.some(other => hasArea(intersect(box, other)))),
      )
      .map(b => `"${nameOf(a.element)}" overlaps "${nameOf(b.element)}"`),
  )
}

/** Data grids, code, logs and the strip of open tabs scroll by design. A page that clips its content fails too. */
function findHorizontalScrolling(): string[] {
  const scrollableSelector =
    '[role=grid], [role=treegrid], [role=log], pre, textarea, .cm-editor, [aria-label="Editor preview"], nav[aria-label=Tabs]'
  const view = document.querySelector('[data-view-active]')
  return [...document.querySelectorAll('*')].flatMap(element => {
    const overflowPx = element.scrollWidth - element.clientWidth
    if (
      overflowPx <= 1 ||
      element.closest(scrollableSelector) ||
      element.querySelector(':scope > [role=grid]:only-child')
    )
      return []
    const isPage = element === document.documentElement || element.contains(view)
    return isPage || /auto|scroll/.test(getComputedStyle(element).overflowX)
      ? `${element.localName}.${element.className} scrolls sideways by ${overflowPx} px`
      : []
  })
}

function findStrayCharacters(source: string): string[] {
  const pattern = new RegExp(source, 'u')
  const problems: string[] = []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) {
    const { parentElement, data } = walker.currentNode as Text
    const text = parentElement?.closest('kbd, [aria-hidden=true]') ? data.replace('\u21b5', '') : data
    if (pattern.test(text) && parentElement?.checkVisibility())
      problems.push(`stray character in ${JSON.stringify(text.slice(0, 80))}`)
  }
  return problems
}
