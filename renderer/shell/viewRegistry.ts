import type { LucideIcon } from 'lucide-react'
import { type FunctionComponent, lazy } from 'react'
import type { ContextId, ResourceInfo } from '../../shared/kube/index.ts'
import { addressOf, type Route, registerRoute } from '../routing/index.ts'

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
  readonly group: 'top' | 'Policy' | 'Tools'
  readonly title: string
  readonly icon: LucideIcon
  readonly badge?: FunctionComponent<BadgeProps>
}

interface AnyAddress {
  readonly view: string
}

interface ViewOptions<A> {
  readonly title: string
  /** Receives the fields of the address as props. */
  readonly component: FunctionComponent<A>
  /** Adds the view to the sidebar and the palette. */
  readonly nav?: NavEntry
  /** Other words that find the view in the palette. */
  readonly keywords?: readonly string[]
  /** The view never opens in the preview tab. */
  readonly keepsTab?: boolean
  tabTitle?(address: A, data: TitleData): Partial<TabTitle>
}

export type View = ViewOptions<AnyAddress> & { readonly route: Route<AnyAddress> }

const views = new Map<string, View>()

/** Adds a view with its route, tab title, sidebar entry and palette entry. See `views.tsx`. */
export function registerView<A extends AnyAddress>(route: Route<A>, options: ViewOptions<NoInfer<A>>): void {
  registerRoute(route)
  // `viewOf` pairs a view only with addresses of its own route.
  views.set(route.view, { ...options, route } as unknown as View)
}

/** Loads a component's code when it is first rendered. */
export function lazyView<Props>(load: () => Promise<FunctionComponent<Props>>): FunctionComponent<Props> {
  return lazy(async () => ({ default: await load() })) as FunctionComponent<Props>
}

export function viewOf(address: AnyAddress): View | undefined {
  return views.get(address.view)
}

/** The views of one sidebar entry, or of all entries. */
export function navViews(entry?: NavEntry): readonly View[] {
  return [...views.values()].filter(({ nav }) => nav !== undefined && (entry === undefined || nav === entry))
}

/** The address of a view without parameters. */
export function defaultAddress({ route }: View, context: ContextId): string {
  return addressOf.view(context, route.path)
}
