import type { ReactNode } from 'react'
import { ReleaseList } from './ReleaseList.tsx'
import { ReleasePage, type ReleasePageProps } from './ReleasePage.tsx'

export function HelmView(props: ReleasePageProps): ReactNode {
  const { context, namespace, name } = props
  if (name === '' || namespace === '') return <ReleaseList context={context} />
  // The key hides revealed values again when the tab shows another release.
  return <ReleasePage key={`${context} ${namespace} ${name}`} {...props} />
}
