import { useMemo } from 'react'
import { changeSettings, currentSettings, useSettings } from '#renderer/platform/live/index.ts'
import { type Overlooked, overlookedIn } from '#shared/diff/index.ts'
import { defaultSettings } from '#shared/ipc/index.ts'

export const useRules = () => useSettings()?.compare ?? defaultSettings.compare

/** Returns the ignore options for a kind. An empty kind returns those that apply to all kinds. */
export function useOverlooked(kind: string): Overlooked {
  const rules = useRules()
  return useMemo(() => overlookedIn(rules, kind), [rules, kind])
}

type Choices = Pick<Overlooked, 'serverFields' | 'defaults'>

/** @throws AppError when the settings cannot be written */
export function choose(part: Partial<Choices>): Promise<unknown> {
  const present = currentSettings()?.compare ?? defaultSettings.compare
  return changeSettings({ compare: { ...present, ...part } })
}

/** @throws AppError when the settings cannot be written */
export function setPaths(kind: string, paths: readonly string[]): Promise<unknown> {
  const present = currentSettings()?.compare ?? defaultSettings.compare
  const { [kind]: _old, ...others } = present.paths
  return changeSettings({
    compare: { ...present, paths: paths.length === 0 ? others : { ...others, [kind]: [...new Set(paths)] } },
  })
}
