import { useMemo } from 'react'
import { changeSettings, currentSettings, useSettings } from '#renderer/platform/live/index.ts'
import { getIgnoreOptions, type IgnoreOptions } from '#shared/diff/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'

export const useIgnoreRules = () => useSettings()?.compare ?? defaultSettings.compare

/** Returns the ignore options for a kind. An empty kind returns those that apply to all kinds. */
export function useIgnoreOptions(kind: string): IgnoreOptions {
  const rules = useIgnoreRules()
  return useMemo(() => getIgnoreOptions(rules, kind), [rules, kind])
}

type IgnoreToggles = Pick<IgnoreOptions, 'serverFields' | 'defaults'>

/** @throws AppError when the settings cannot be written */
export function setIgnoreToggles(patch: Partial<IgnoreToggles>): Promise<unknown> {
  const current = currentSettings()?.compare ?? defaultSettings.compare
  return changeSettings({ compare: { ...current, ...patch } })
}

/** @throws AppError when the settings cannot be written */
export function setIgnoredPaths(kind: string, paths: readonly string[]): Promise<unknown> {
  const current = currentSettings()?.compare ?? defaultSettings.compare
  const { [kind]: _old, ...others } = current.paths
  return changeSettings({
    compare: { ...current, paths: paths.length === 0 ? others : { ...others, [kind]: [...new Set(paths)] } },
  })
}
