// biome-ignore-all lint/a11y/noNoninteractiveTabindex: scrolling with the keyboard requires focus
import type { ComponentProps } from 'react'

/** A landmark that can be scrolled with the keyboard. */
export function ScrollRegion(props: ComponentProps<'section'>) {
  return <section {...props} tabIndex={0} />
}

/** Like `ScrollRegion`, but not a landmark. */
export function ScrollGroup(props: ComponentProps<'div'>) {
  // biome-ignore lint/a11y/useSemanticElements: this is a scroll container, not a fieldset
  return <div {...props} role="group" tabIndex={0} />
}
