import { isReadOnlyContext } from '#main/cluster/kubeconfig/index.ts'
import type { SessionOptions } from './options.ts'

/** Rereads the settings file first. If it is unreadable (`readOnlyReason`), every context is read-only. */
export function isReadOnly({ settings, entry, aliases, requestLimit }: SessionOptions): boolean {
  settings.refresh()
  if (settings.readOnlyReason !== null || requestLimit !== undefined) return true
  return isReadOnlyContext(settings.value.get(), { ...entry, aliases: aliases?.() ?? [] })
}
