/** CSS custom properties for chart lines, in assignment order. Charts reuse the context color palette. */
const lineColorTokens = [0, 1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 6].map(colorIndex => `--context-${colorIndex}`)

export function lineColorToken(index: number): string {
  return lineColorTokens[index % lineColorTokens.length] ?? '--accent'
}

/** Resolves a token to its computed color, because a canvas cannot use CSS custom properties. */
export function resolveColor(element: HTMLElement, token: string): string {
  const probe = document.createElement('span')
  probe.style.color = `var(${token})`
  element.append(probe)
  const { color } = getComputedStyle(probe)
  probe.remove()
  return color
}

/** Subscribes to app and system theme changes. Returns a function that unsubscribes. */
export function onThemeChange(listener: () => void): () => void {
  const darkSchemeQuery = matchMedia('(prefers-color-scheme: dark)')
  const observer = new MutationObserver(listener)
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  darkSchemeQuery.addEventListener('change', listener)
  return () => {
    observer.disconnect()
    darkSchemeQuery.removeEventListener('change', listener)
  }
}
