import { Children, type ReactNode } from 'react'
import { visibleText } from '#shared/kube/index.ts'

/** Makes invisible characters visible in string children. Element children are unchanged. */
export function visibleNode(node: ReactNode): ReactNode {
  if (typeof node === 'string') return visibleText(node)
  if (!Array.isArray(node)) return node
  return Children.map(node, child => (typeof child === 'string' ? visibleText(child) : child))
}
