import { type ReactNode, useMemo } from 'react'
import { showDenial } from '#renderer/components/panels/denial.ts'
import { Button } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import type { CauseTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './CauseNotice.module.css'
import { useIsAdmissionHidden } from './forbiddenKinds.ts'

interface LinkedMessageProps {
  readonly context: ContextId
  /** The namespace of the object that reports the message. */
  readonly namespace: string
  readonly text: string
  /** Called when the user follows a link. */
  readonly onNavigate?: () => void
}

/** Matches errors from workload controllers, which create objects only in their own namespace. */
const workloadErrorPattern =
  /^(Error creating|create (Pod|Claim) |pods |\w+ quota: |violates |\[?m(in|ax)imum )/i

/** Renders a condition or event message, linking any policy, binding, webhook or quota in it. */
export function LinkedMessage({ context, namespace, text, onNavigate }: LinkedMessageProps): ReactNode {
  const denials = useMemo(() => findDenials(text), [text])
  const params = { contexts: [context], text, namespace: workloadErrorPattern.test(text) ? namespace : '' }
  const causes = useStream('admission.causes', denials.length > 0 ? params : null).value?.[0]?.causes
  const parts: ReactNode[] = []
  let position = 0
  for (const [index, { spans }] of denials.entries()) {
    const [target, ...others] = causes?.[index]?.targets ?? []
    if (target === undefined || target.type === 'access' || others.length > 0) continue
    for (const [spanIndex, { start, end }] of spans.entries()) {
      const href = urlFor.cause(context, getSpanTarget(target, spanIndex))
      parts.push(
        text.slice(position, start),
        <a key={start} className={styles.link} href={href} onClick={onNavigate}>
          {text.slice(start, end)}
        </a>,
      )
      position = end
    }
  }
  const index = denials.findIndex(({ isWarning, attribution }) => !isWarning && !attribution.failure)
  const denial = denials[index]
  const { state, targets: [target] = [] } = causes?.[index] ?? {}
  const needsExplanation = useIsAdmissionHidden(context) || state === 'unknown'
  const explain = (): void => {
    if (denial === undefined) return
    const url = target && urlFor.cause(context, target)
    showDenial({ context, text, url, denial: { ...denial, namespace: denial.namespace || params.namespace } })
  }
  // Return a fragment, not an array: overly long text is truncated only in JSX children.
  return (
    <>
      {[...parts, text.slice(position)]}
      {denial && needsExplanation && (
        <>
          {' '}
          <Button onPress={explain}>Explain denial</Button>
        </>
      )}
    </>
  )
}

/** A policy denial message mentions the policy first and its binding second. */
function getSpanTarget(target: CauseTarget, spanIndex: number): CauseTarget {
  if (target.type !== 'policy' || spanIndex === 0) return target
  return { ...target, selection: { policy: '', binding: target.selection.binding, rules: [] } }
}
