import { type ComponentType, lazy } from 'react'

/** `React.lazy` for a component that is not a default export. */
export function lazyNamed<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  return lazy(async () => ({ default: await load() }))
}
