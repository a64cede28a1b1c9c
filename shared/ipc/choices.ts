/** Option lists, kept separate so that the renderer can import them without the schemas. */
export const logLevels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'] as const
export type LogLevelName = (typeof logLevels)[number]

export const historyRanges = ['1h', '6h', '24h', '7d'] as const
export type HistoryRange = (typeof historyRanges)[number]
