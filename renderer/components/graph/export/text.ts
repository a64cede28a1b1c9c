import { escapeHidden } from '#shared/kube/index.ts'

export const fontFamily = '"Inter Variable", Inter, system-ui, sans-serif'

/** Ends the text with an ellipsis if it is wider than `width`. */
export function fitText(text: string, font: string, width: number): string {
  // XML cannot contain lone surrogates or these two noncharacters.
  const safeText = escapeHidden(text.slice(0, 300))
    .toWellFormed()
    .replace(/[\ufffe\uffff]/g, '\ufffd')
  if (measureText(safeText, font) <= width) return safeText
  const characters = [...safeText]
  while (characters.length > 0 && measureText(`${characters.join('')}…`, font) > width) characters.pop()
  return characters.length === 0 ? '' : `${characters.join('')}…`
}

let measureContext: OffscreenCanvasRenderingContext2D | null = null

export function measureText(text: string, font: string): number {
  measureContext ??= new OffscreenCanvas(1, 1).getContext('2d')
  if (measureContext === null) return text.length * 7
  measureContext.font = font
  return measureContext.measureText(text).width
}
