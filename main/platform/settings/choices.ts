import type { Clock } from '#shared/async/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { SettingsStore } from './store.ts'

/** Persists each context's last-opened time and the user's consent to open it. */
export function rememberedChoices(
  settings: SettingsStore,
  clock: Clock,
): {
  opened(context: ContextId): void
  agreed(context: ContextId): void
} {
  return {
    opened: context => {
      const { lastOpened } = settings.value.get()
      settings.change({ lastOpened: { ...lastOpened, [context]: clock.now() } })
    },
    agreed: context => {
      const { consents } = settings.value.get()
      settings.change({ consents: [...consents.filter(id => id !== context), context] })
    },
  }
}
