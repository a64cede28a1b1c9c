/**
 * Paints the output of `drawSvg` or `drawElement` on a canvas. The content security policy does not let the page load an
 * SVG from a blob or data URL, which is the usual way to rasterize one.
 */
import { fontFamily } from './text.ts'

/** Large graphs are scaled down to stay within the canvas and IPC message size limits. */
const maxPixels = 24_000_000
const maxSide = 30_000

export async function drawPng(svg: SVGSVGElement): Promise<Blob> {
  const width = svg.width.baseVal.value
  const height = svg.height.baseVal.value
  const scale = Math.min(2, Math.sqrt(maxPixels / (width * height)), maxSide / Math.max(width, height))
  const canvas = new OffscreenCanvas(Math.round(width * scale), Math.round(height * scale))
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('Could not create a canvas. Export as SVG instead.')
  context.scale(scale, scale)
  for (const child of svg.children) paint(context, child, { fill: 'none', stroke: 'none' })
  return canvas.convertToBlob({ type: 'image/png' })
}

function paint(
  context: OffscreenCanvasRenderingContext2D,
  element: Element,
  inherited: { readonly fill: string; readonly stroke: string },
): void {
  const attr = (name: string) => element.getAttribute(name)
  const numAttr = (name: string) => Number(attr(name))
  const fill = attr('fill') ?? inherited.fill
  const stroke = attr('stroke') ?? inherited.stroke
  context.save()
  if (element instanceof SVGGElement) context.translate(...offsetOf(element))
  if (element instanceof SVGSVGElement) {
    // Nested SVG elements are icons.
    const scale = numAttr('width') / element.viewBox.baseVal.width
    context.transform(scale, 0, 0, scale, numAttr('x'), numAttr('y'))
    Object.assign(context, { lineWidth: numAttr('stroke-width'), lineCap: 'round', lineJoin: 'round' })
  }
  context.fillStyle = fill
  context.strokeStyle = stroke
  context.setLineDash(attr('stroke-dasharray')?.split(' ').map(Number) ?? [])
  if (element instanceof SVGTextElement) {
    context.font = `${attr('font-weight')} ${attr('font-size')}px ${fontFamily}`
    context.fillText(element.textContent ?? '', numAttr('x'), numAttr('y'))
  } else if (element instanceof SVGGeometryElement) {
    const path = toPath(element)
    if (fill !== 'none') context.fill(path)
    if (stroke !== 'none') context.stroke(path)
  }
  for (const child of element.children) paint(context, child, { fill, stroke })
  context.restore()
}

function offsetOf(group: SVGGElement): [x: number, y: number] {
  const { e = 0, f = 0 } = group.transform.baseVal.consolidate()?.matrix ?? {}
  return [e, f]
}

function toPath(element: Element): Path2D {
  const numAttr = (name: string) => Number(element.getAttribute(name))
  const path = new Path2D(element.getAttribute('d') ?? '')
  const { localName } = element
  if (localName === 'rect')
    path.roundRect(numAttr('x'), numAttr('y'), numAttr('width'), numAttr('height'), numAttr('rx'))
  else if (localName === 'line') return new Path2D(`M${['x1', 'y1', 'x2', 'y2'].map(numAttr).join(' ')}`)
  else if (localName === 'polyline') return new Path2D(`M${element.getAttribute('points')}`)
  else if (localName === 'polygon') return new Path2D(`M${element.getAttribute('points')}Z`)
  else if (localName !== 'path') {
    const radiusX = numAttr('r') || numAttr('rx')
    const radiusY = numAttr('r') || numAttr('ry')
    path.ellipse(numAttr('cx'), numAttr('cy'), radiusX, radiusY, 0, 0, 2 * Math.PI)
  }
  return path
}
