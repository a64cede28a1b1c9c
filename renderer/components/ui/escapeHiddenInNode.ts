import { Children, type ReactNode } from 'react'
import { escapeHidden } from '#shared/kube/index.ts'

/** Makes invisible characters visible in string children. Element children are unchanged. */
export function escapeHiddenInNode(node: ReactNode): ReactNode {
  if (typeof node === 'string') return escapeHidden(node)
  if (!Array.isArray(node)) return node
  return Children.map(node, child => (typeof child === 'string' ? escapeHidden(child) : child))
}
