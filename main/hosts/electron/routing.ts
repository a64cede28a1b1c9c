import type { RunningSignIn } from '#shared/ipc/index.ts'
import type { NewRequest } from './requests.ts'

export interface RoutedWindow {
  /** The context that the window shows. */
  readonly context: { readonly id: string; readonly name: string } | null
}

/**
 * A link goes to a window that already shows its context, and everything else to the front window.
 * @param windows the most recently focused first
 */
export function windowFor<W extends RoutedWindow>(request: NewRequest, windows: readonly W[]): W | undefined {
  const segment = request.type === 'link' ? /^#\/c\/([^/?]+)/.exec(request.address)?.[1] : undefined
  if (segment === undefined) return windows[0]
  const wanted = decodeURIComponent(segment)
  return windows.find(({ context }) => context?.id === wanted || context?.name === wanted) ?? windows[0]
}

/**
 * A sign-in prompt appears in the window that was in front when the plugin started, so that it is never missed,
 * and in the windows that show its context. It does not follow the user to another cluster's window.
 */
export class SignInRouter<W extends RoutedWindow> {
  #owners = new Map<number, W | undefined>()

  /**
   * The prompts of each window. Call after every change of the sign-ins or the windows.
   * @param windows the most recently focused first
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
