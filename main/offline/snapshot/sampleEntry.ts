import type { ContextEntry } from '#shared/ipc/index.ts'

/** The sample cluster's context, which is listed even without a kubeconfig. */
export const sampleEntry: ContextEntry = {
  id: 'sample',
  name: 'Sample cluster',
  label: 'Sample cluster',
  source: 'sample',
  origin: 'sample',
  cluster: 'sample',
  server: 'in memory',
  user: 'sample-user',
  signIn: { type: 'none' },
  namespace: 'shop',
  isCurrent: false,
  isReadOnly: false,
  color: 7,
  mergeNotes: [],
  needsConsent: false,
}
