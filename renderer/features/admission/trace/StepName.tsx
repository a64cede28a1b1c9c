import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { visibleText } from '#shared/kube/index.ts'
import { getStepTitle, isPolicyOrWebhook } from './steps.ts'
import { getStepUrl, type StepLinks } from './stepTarget.ts'

interface StepNameProps {
  readonly step: TraceStep
  readonly links: StepLinks
  readonly tabIndex?: number
}

/** A step's name as a link. A built-in step is followed by a link to its role, quota or namespace. */
export function StepName({ step, links, tabIndex }: StepNameProps) {
  const href = getStepUrl(step, links)
  const title = visibleText(getStepTitle(step))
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
