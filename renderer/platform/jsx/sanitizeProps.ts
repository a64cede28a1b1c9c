import { escapeHidden, hasHiddenCharacters } from '#shared/kube/index.ts'

/** Props that are displayed or read by screen readers. `value` is excluded to preserve user input. */
const textProps = [
  'title',
  'aria-label',
  'aria-description',
  'aria-valuetext',
  'aria-roledescription',
  'placeholder',
  'alt',
  'textValue',
] as const

/**
 * Laying out a megabyte of unbroken text freezes the page for half a minute. The YAML view is virtualized, so
 * it still shows the full text.
 */
const maxTextLength = 50_000
/** The limit for tooltips and screen reader text. */
const maxAttributeLength = 2000

function sanitizeText(text: string, maxLength: number): string {
  const truncated = text.slice(0, maxLength)
  const visible = hasHiddenCharacters(truncated) ? escapeHidden(truncated) : truncated
  // Markers are longer than the characters that they replace, so the limit applies again.
  if (visible.length > maxLength) return `${visible.slice(0, maxLength)}⟨truncated⟩`
  const omittedCount = text.length - truncated.length
  return omittedCount === 0 ? visible : `${visible}⟨${omittedCount.toLocaleString('en')} more characters⟩`
}

/**
 * Marks invisible characters and truncates long text in props. Returns the same object if nothing changes.
 */
export function sanitizeProps(props: unknown): unknown {
  if (typeof props !== 'object' || props === null) return props
  const original = props as Readonly<Record<string, unknown>>
  let copy: Record<string, unknown> | null = null
  for (const name of textProps) {
    const value = original[name]
    if (typeof value !== 'string') continue
    const text = sanitizeText(value, maxAttributeLength)
    if (text === value) continue
    copy ??= { ...original }
    copy[name] = text
  }
  const children = sanitizeChildren(original.children)
  if (children !== original.children) {
    copy ??= { ...original }
    copy.children = children
  }
  return copy ?? props
}

/** Sanitizes string children. Child elements were already sanitized when they were created. */
function sanitizeChildren(children: unknown): unknown {
  if (typeof children === 'string') return sanitizeText(children, maxTextLength)
  if (!Array.isArray(children)) return children
  let copy: unknown[] | null = null
  for (const [index, child] of children.entries()) {
    if (typeof child !== 'string' && !Array.isArray(child)) continue
    const sanitized = sanitizeChildren(child)
    if (sanitized === child) continue
    copy ??= [...children]
    copy[index] = sanitized
  }
  return copy ?? children
}
