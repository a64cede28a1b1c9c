import type { ComponentProps, MouseEvent } from 'react'
import { navigate } from '#renderer/routing/index.ts'
/** An in-app link. Clicks with a modifier key use the browser's default behavior. */
export function AppLink({ to, ...props }: ComponentProps<'a'> & { readonly to: string }) {
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    navigate(to)
  }
  return <a {...props} href={to} onClick={onClick} />
}
