import type { Resource } from '#shared/kube/index.ts'
import { hasLogs } from '../streamActions.ts'

const objectTabs = [
  { id: 'summary', title: 'Summary' },
  { id: 'yaml', title: 'YAML' },
  { id: 'tree', title: 'Map' },
  { id: 'admission', title: 'Admission' },
  { id: 'history', title: 'History' },
  { id: 'fields', title: 'Fields' },
  { id: 'events', title: 'Events' },
  { id: 'logs', title: 'Logs' },
] as const
export type ObjectTab = (typeof objectTabs)[number]['id']

/** Returns a kind's tabs. Only kinds that have Pods get a Logs tab. */
export function getObjectTabs(resource: Resource): readonly (typeof objectTabs)[number][] {
  return hasLogs(resource) ? objectTabs : objectTabs.filter(({ id }) => id !== 'logs')
}

/** Parses a tab ID from a URL, falling back to Summary if the kind has no such tab. */
export function parseObjectTab(name: string, resource: Resource): ObjectTab {
  return getObjectTabs(resource).find(tab => tab.id === name)?.id ?? 'summary'
}

/** The tab for a number key or an action ID. Tab IDs are also action IDs. */
export function getTabForKey(key: string, resource: Resource): ObjectTab | null {
  const tabs = getObjectTabs(resource)
  const tabNumber = Number(key)
  if (Number.isInteger(tabNumber) && tabNumber > 0) return tabs[tabNumber - 1]?.id ?? null
  return tabs.find(tab => tab.id === key)?.id ?? null
}
