import {
  ArrowDown,
  ArrowLeft,
  ArrowRight,
  ArrowUp,
  ArrowUpDown,
  Cable,
  Check,
  ChevronDown,
  ChevronRight,
  ChevronUp,
  Contrast,
  Copy,
  Ellipsis,
  House,
  Link,
  Lock,
  Logs,
  Pin,
  Plus,
  Search,
  Settings,
  Terminal,
  X,
} from 'lucide-react'
import { memo } from 'react'
import styles from './Icon.module.css'

const icons = {
  home: House,
  search: Search,
  close: X,
  chevronRight: ChevronRight,
  chevronDown: ChevronDown,
  chevronUp: ChevronUp,
  back: ArrowLeft,
  forward: ArrowRight,
  lock: Lock,
  settings: Settings,
  more: Ellipsis,
  plus: Plus,
  copy: Copy,
  pin: Pin,
  check: Check,
  arrowUp: ArrowUp,
  arrowDown: ArrowDown,
  link: Link,
  terminal: Terminal,
  lines: Logs,
  port: Cable,
  transfer: ArrowUpDown,
  theme: Contrast,
}
export type IconName = keyof typeof icons

/** A decorative icon. It needs text next to it, or a label on its button. */
export const Icon = memo(function Icon({ name }: { readonly name: IconName }) {
  const Lucide = icons[name]
  return <Lucide className={styles.icon} aria-hidden="true" />
})
