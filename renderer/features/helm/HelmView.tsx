import type { ReactNode } from 'react'
import { ReleaseList } from './ReleaseList.tsx'
import { ReleasePage, type ReleasePageProps } from './ReleasePage.tsx'

export function HelmView(props: ReleasePageProps): ReactNode {
  const { context, namespace, name } = props
  if (name === '' || namespace === '') return <ReleaseList context={context} />
  // Remount for each release so that revealed values do not carry over.
  return <ReleasePage key={`${context} ${namespace} ${name}`} {...props} />
}
