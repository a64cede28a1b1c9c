import type { Clock } from '#shared/async/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { SettingsStore } from './store.ts'

/** Persists each context's last-opened time and the user's consent to open it. */
export function createContextUsage(
  settings: SettingsStore,
  clock: Clock,
): {
  onOpen(context: ContextId): void
  onConsent(context: ContextId): void
} {
  return {
    onOpen: context => {
      const { lastOpened } = settings.value.get()
      settings.change({ lastOpened: { ...lastOpened, [context]: clock.now() } })
    },
    onConsent: context => {
      const { consents } = settings.value.get()
      settings.change({ consents: [...consents.filter(id => id !== context), context] })
    },
  }
}
