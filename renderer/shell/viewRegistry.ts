import type { LucideIcon } from 'lucide-react'
import type { FunctionComponent } from 'react'
import { type Address, urlFor } from '#renderer/routing/index.ts'
import type { ContextId, ResourceInfo } from '#shared/kube/index.ts'

export interface TabTitle {
  readonly title: string
  /** Shown after the title, such as an object's kind or a list's namespaces. */
  readonly detail: string
}

interface TitleData {
  readonly kinds: readonly ResourceInfo[]
  readonly drafts: readonly { readonly id: string; readonly title: string }[]
}

export interface BadgeProps {
  readonly context: ContextId
  readonly isCurrent: boolean
}

/** A sidebar entry. Views that share an entry are shown as its tabs, in the order of registration. */
export interface NavEntry {
  readonly group: 'top' | 'Policy' | 'Resources' | 'Tools'
  readonly title: string
  readonly icon: LucideIcon
  readonly badge?: FunctionComponent<BadgeProps>
  /** The entry folds away for a user who can list none of these kinds. */
  readonly kinds?: readonly string[]
}

interface AnyAddress {
  readonly view: string
}

interface ViewOptions<A> {
  readonly title: string
  /** Receives the fields of the address (the parsed route) as props. */
  readonly component: FunctionComponent<A>
  /** Adds the view to the sidebar and the palette. */
  readonly nav?: NavEntry
  /** Additional search terms for the command palette. */
  readonly keywords?: readonly string[]
  /** Marks an alternative route to another view. Aliases have no section tab or palette entry. */
  readonly isAlias?: boolean
  /** The view never opens in the preview tab. */
  readonly skipsPreviewTab?: boolean
  tabTitle?(address: A, data: TitleData): Partial<TabTitle>
}

export type View = ViewOptions<AnyAddress> & { readonly id: Address['view'] }

const views = new Map<string, View>()

/** Registers a route's component, tab title, sidebar entry and palette entry. See `views.tsx`. */
export function registerView<Id extends Address['view']>(
  id: Id,
  options: ViewOptions<Extract<Address, { readonly view: Id }>>,
): void {
  // The cast is safe because `viewOf` only returns a view for addresses of its own route.
  views.set(id, { ...options, id } as unknown as View)
}

export function viewOf(address: AnyAddress): View | undefined {
  return views.get(address.view)
}

/** The views of one sidebar entry, or of all entries. */
export function getNavViews(entry?: NavEntry): readonly View[] {
  return [...views.values()].filter(
    ({ nav, isAlias }) => nav !== undefined && !isAlias && (entry === undefined || nav === entry),
  )
}

/** The URL of a view without parameters. */
export function getDefaultUrl({ id }: View, context: ContextId): string {
  return urlFor.view(context, id)
}
