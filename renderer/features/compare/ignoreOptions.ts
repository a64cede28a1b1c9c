import { useMemo } from 'react'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { currentSettings, useSettings } from '#renderer/platform/live/index.ts'
import { getIgnoreOptions, type IgnoreOptions } from '#shared/diff/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'

export const useIgnoreRules = () => useSettings()?.compare ?? defaultSettings.compare

/** Returns the ignore options for a kind. An empty kind returns those that apply to all kinds. */
export function useIgnoreOptions(kind: string): IgnoreOptions {
  const rules = useIgnoreRules()
  return useMemo(() => getIgnoreOptions(rules, kind), [rules, kind])
}

type IgnoreToggles = Pick<IgnoreOptions, 'serverFields' | 'defaults'>

export function setIgnoreToggles(patch: Partial<IgnoreToggles>): void {
  const current = currentSettings()?.compare ?? defaultSettings.compare
  saveSettings({ compare: { ...current, ...patch } })
}

export function setIgnoredPaths(kind: string, paths: readonly string[]): void {
  const current = currentSettings()?.compare ?? defaultSettings.compare
  const { [kind]: _old, ...others } = current.paths
  saveSettings({
    compare: { ...current, paths: paths.length === 0 ? others : { ...others, [kind]: [...new Set(paths)] } },
  })
}
