import type { Contract } from '#shared/ipc/index.ts'

/** Streams that need no test with incomplete cluster data, grouped by the reason. */
export const exemptStreams: Readonly<Record<string, readonly (keyof Contract)[]>> = {
  'shows the state of the app, not of a cluster': [
    'contexts.list',
    'contexts.sessions',
    'diagnostics.connectionStats',
    'diagnostics.log',
    'diagnostics.timings',
    'forwards.list',
    'host.window',
    'host.requests',
    'settings.get',
    'settings.problem',
    'settings.storageWarnings',
    'signIns.running',
    'snapshots.list',
    'terminals.list',
    'transfers.list',
    'writes.drafts',
    'writes.draft',
    'writes.runs',
    'writes.run',
    'writes.historyVersion',
  ],
  'relays responses or their errors, without a verdict': [
    'drift.sides',
    'explorer.catalog',
    'explorer.stream',
    'explorer.channel',
    'logs.follow',
    'terminals.output',
    'tables.yaml',
  ],
  'an empty result only hides a label or an optional control': [
    'access.flowSchemaName',
    'admission.parameters',
    'usage.prometheus',
  ],
}
