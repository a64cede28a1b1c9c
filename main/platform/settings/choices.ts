import type { Clock } from '#shared/async/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { SettingsStore } from './store.ts'

/** Records when a context was opened, and that the user gave it permission to open. */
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
