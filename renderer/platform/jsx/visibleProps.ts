import { hasHidden, visibleText } from '#shared/kube/index.ts'

/** Props that are displayed or read by screen readers. `value` is excluded to preserve user input. */
const shown = [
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
const mostText = 50_000
/** The limit for tooltips and screen reader text. */
const mostShown = 2000

function drawn(text: string, most: number): string {
  if (text.length <= most) return hasHidden(text) ? visibleText(text) : text
  const rest = (text.length - most).toLocaleString('en')
  return `${visibleText(text.slice(0, most))}⟨${rest} more characters⟩`
}

/**
 * Marks invisible characters and truncates long text in props. Returns the same object if nothing changes.
 */
export function visibleProps(props: unknown): unknown {
  if (typeof props !== 'object' || props === null) return props
  const given = props as Readonly<Record<string, unknown>>
  let changed: Record<string, unknown> | null = null
  for (const name of shown) {
    const value = given[name]
    if (typeof value !== 'string') continue
    const text = drawn(value, mostShown)
    if (text === value) continue
    changed ??= { ...given }
    changed[name] = text
  }
  const children = visibleChildren(given.children)
  if (children !== given.children) {
    changed ??= { ...given }
    changed.children = children
  }
  return changed ?? props
}

/** Sanitizes string children. Child elements were already sanitized when they were created. */
function visibleChildren(children: unknown): unknown {
  if (typeof children === 'string') return drawn(children, mostText)
  if (!Array.isArray(children)) return children
  let changed: unknown[] | null = null
  for (const [index, child] of children.entries()) {
    if (typeof child !== 'string' && !Array.isArray(child)) continue
    const visible = visibleChildren(child)
    if (visible === child) continue
    changed ??= [...children]
    changed[index] = visible
  }
  return changed ?? children
}
