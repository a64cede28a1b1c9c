import type { MapOptions } from '#shared/ipc/index.ts'

export const defaultMapOptions: MapOptions = {
  groupBy: 'application',
  expanded: [],
  collapsed: [],
  find: '',
  problemsOnly: false,
  group: '',
}
