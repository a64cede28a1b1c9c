import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { getStepTitle, isPolicyOrWebhook } from './steps.ts'
import { getStepUrl, type StepUrlOptions } from './stepTarget.ts'

interface StepNameProps {
  readonly step: TraceStep
  readonly links: StepUrlOptions
  readonly tabIndex?: number
}

/** A step's name as a link. A built-in step is followed by a link to its role, quota or namespace. */
export function StepName({ step, links, tabIndex }: StepNameProps) {
  const href = getStepUrl(step, links)
  const title = escapeHidden(getStepTitle(step))
  if (href === undefined) return title
  const isTitleLinked = isPolicyOrWebhook(step)
  return (
    <>
      {!isTitleLinked && `${title} `}
      <a href={href} tabIndex={tabIndex}>
        {isTitleLinked ? title : step.name}
      </a>
    </>
  )
}
