/** Copies a diagram that is laid out in HTML to a standalone SVG document. Each text must be on one line. */
import { fitText, fontFamily } from './text.ts'

type Attributes = Readonly<Record<string, string | number>>

const transparent = 'rgba(0, 0, 0, 0)'

export function drawElement(root: HTMLElement, title: string): SVGSVGElement {
  const origin = root.getBoundingClientRect()
  const [width, height] = [Math.ceil(origin.width), Math.ceil(origin.height)]
  const svg = createNode('svg', {
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    'font-family': fontFamily,
  })
  svg.appendChild(createNode('title', {})).textContent = title
  const toBox = ({ left, top, width, height }: DOMRect): Attributes => ({
    x: left - origin.left,
    y: top - origin.top,
    width,
    height,
  })
  const visit = (element: Element, clipRight: number): void => {
    const box = element.getBoundingClientRect()
    const style = getComputedStyle(element)
    // Text for screen readers is one pixel in size.
    if (box.width * box.height <= 1) return
    if (element instanceof SVGSVGElement) {
      const icon = createNode('svg', {
        ...toBox(box),
        viewBox: element.getAttribute('viewBox') ?? '',
        fill: style.fill,
      })
      icon.append(...[...element.children].map(child => child.cloneNode(true)))
      svg.append(icon)
      return
    }
    const frame = getFrame(style)
    if (frame !== null) svg.append(createNode('rect', { ...toBox(box), ...frame }))
    const right = style.overflowX === 'visible' ? clipRight : Math.min(clipRight, box.right)
    for (const child of element.childNodes) {
      if (child instanceof Element) visit(child, right)
      else if (child instanceof Text) svg.append(...drawText(child, style, origin, right))
    }
  }
  visit(root, origin.right)
  return svg
}

function createNode<Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Attributes,
): SVGElementTagNameMap[Name] {
  const node = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, String(value))
  return node
}

function getFrame(style: CSSStyleDeclaration): Attributes | null {
  const hasBorder = Number.parseFloat(style.borderTopWidth) > 0
  const hasFill = style.backgroundColor !== transparent
  if (!hasBorder && !hasFill) return null
  return {
    rx: Number.parseFloat(style.borderTopLeftRadius),
    fill: hasFill ? style.backgroundColor : 'none',
    stroke: hasBorder ? style.borderTopColor : 'none',
    ...(style.borderTopStyle === 'dashed' && { 'stroke-dasharray': '4 3' }),
  }
}

function drawText(
  node: Text,
  style: CSSStyleDeclaration,
  origin: DOMRect,
  clipRight: number,
): readonly SVGElement[] {
  const range = document.createRange()
  range.selectNode(node)
  const { left, top, height } = range.getBoundingClientRect()
  const fontSize = Number.parseFloat(style.fontSize)
  // One pixel of slack, because the canvas measures text slightly differently.
  const text = fitText(node.data, `${style.fontWeight} ${fontSize}px ${fontFamily}`, clipRight - left + 1)
  if (text.trim() === '') return []
  const position = { x: left - origin.left, y: top - origin.top + height / 2 + fontSize * 0.36 }
  const element = createNode('text', {
    ...position,
    fill: style.color,
    'font-size': fontSize,
    'font-weight': style.fontWeight,
  })
  element.textContent = text
  return [element]
}
