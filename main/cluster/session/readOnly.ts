import { isReadOnlyContext } from '#main/cluster/kubeconfig/index.ts'
import type { SessionOptions } from './options.ts'

/** Whether the context is read-only according to the settings file as it is on disk now. */
export function isReadOnly({ settings, entry, aliases }: SessionOptions): boolean {
  settings.refresh()
  if (settings.writeBlock !== null) return true
  return isReadOnlyContext(settings.value.get(), { ...entry, aliases: aliases?.() ?? [] })
}
