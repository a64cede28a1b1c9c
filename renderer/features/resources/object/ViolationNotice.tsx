import type { ReactNode } from 'react'
import { Banner } from '#renderer/components/ui/index.ts'
import type { PodSecurityViolation } from '#shared/ipc/index.ts'

/** The Pod Security checks from the error that led to this Namespace. */
export function ViolationNotice({ violation }: { readonly violation: PodSecurityViolation }): ReactNode {
  return (
    <Banner tone="warning">
      <strong>{`The error reports violations of Pod Security ${violation.level}`}</strong>
      <ul aria-label="Violated checks">
        {[...new Set(violation.checks)].map(check => (
          <li key={check}>{check}</li>
        ))}
      </ul>
    </Banner>
  )
}
