/** Option lists, kept separate so that the renderer can import them without the schemas. */
export const logLevels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'] as const
export type LogLevelName = (typeof logLevels)[number]

export const historyRanges = ['1h', '6h', '24h', '7d'] as const
export type HistoryRange = (typeof historyRanges)[number]

/** What an empty or short timeline does not rule out. */
export const timelineLimits =
  'Deletions and removed fields are recorded only for admission policies, webhooks, CRDs, RBAC and namespaces. Scaling is listed only for Deployments.'
