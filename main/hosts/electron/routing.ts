import type { RunningSignIn } from '#shared/ipc/index.ts'
import type { HostRequestInput } from './requests.ts'

export interface RoutedWindow {
  /** The context that the window shows. */
  readonly context: { readonly id: string; readonly name: string } | null
}

/**
 * Routes a link to a window that shows its context. Other requests go to the front window.
 * @param windows most recently focused first
 */
export function findTargetWindow<W extends RoutedWindow>(
  request: HostRequestInput,
  windows: readonly W[],
): W | undefined {
  const segment = request.type === 'link' ? /^#\/c\/([^/?]+)/.exec(request.route)?.[1] : undefined
  if (segment === undefined) return windows[0]
  const linkContext = decodeURIComponent(segment)
  return (
    windows.find(({ context }) => context?.id === linkContext || context?.name === linkContext) ?? windows[0]
  )
}

/**
 * Shows each sign-in prompt in the window that was in front when the exec plugin started, and in all windows
 * that show its context. The prompt does not move when focus changes.
 */
export class SignInRouter<W extends RoutedWindow> {
  #owners = new Map<number, W | undefined>()

  /**
   * Returns the prompts for each window. Call whenever the sign-ins or windows change.
   * @param windows most recently focused first
   */
  route(signIns: readonly RunningSignIn[], windows: readonly W[]): ReadonlyMap<W, readonly RunningSignIn[]> {
    const owners = new Map(
      signIns.map(({ id }) => [id, windows.find(window => window === this.#owners.get(id)) ?? windows[0]]),
    )
    this.#owners = owners
    return new Map(
      windows.map(window => [
        window,
        signIns.filter(({ id, context }) => owners.get(id) === window || context === window.context?.id),
      ]),
    )
  }
}
