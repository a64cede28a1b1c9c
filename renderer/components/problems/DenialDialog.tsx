import type { ReactNode } from 'react'
import { type DenialRequest, showDenial } from '#renderer/components/panels/denial.ts'
import { Button, buildDefinitions, DefinitionList, Dialog } from '#renderer/components/ui/index.ts'
import { formatAddress, urlFor } from '#renderer/routing/index.ts'
import { describeNextStep, summarizeDenial } from '#shared/admission/trace/denialSummary.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { PlatformTeamButton } from './PlatformTeamButton.tsx'

/** Explains a denial from its text, so it needs no permission. */
export function DenialDialog({ context, denial, text, url }: DenialRequest): ReactNode {
  const summary = summarizeDenial(denial, text)
  const close = (): void => showDenial(null)
  const items = buildDefinitions({
    Message: summary.message && <strong>{summary.message}</strong>,
    Rule: summary.rule,
    Request: summary.request,
    'Next step': describeNextStep(denial, summary),
  })
  return (
    <Dialog
      title={denial.isWarning ? 'Request allowed with a warning' : 'Request denied'}
      onClose={close}
      actions={
        <>
          <Button onPress={close}>Close</Button>
          <PlatformTeamButton
            context={context}
            summary={summary}
            url={url ?? getRuleUrl(context, denial)}
            variant="primary"
          />
        </>
      }
    >
      <DefinitionList items={items} />
    </Dialog>
  )
}

/** The view of the rule that the text names. Coverage lists all rules of a namespace. */
export function getRuleUrl(context: ContextId, { attribution, namespace }: Denial): string {
  const { phase, kind, name, webhook, binding } = attribution
  if (webhook !== undefined) return urlFor.webhooks(context, { webhook, configuration: '' })
  if (!kind.endsWith('AdmissionPolicy')) return formatAddress({ view: 'coverage', context, namespace })
  const type = phase === 'mutatingPolicy' ? 'mutating' : 'validating'
  return urlFor.policies(context, {
    policy: `${type}/${name}`,
    binding: binding ? `${type}/${binding}` : '',
    rules: [],
  })
}
