import { Button, Chip, copyText, Section, Select } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ReviewCrdButton } from '#renderer/components/view/ReviewCrdButton.tsx'
import { formatAddress, navigate, urlFor } from '#renderer/routing/index.ts'
import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import type { FindingObject, FindingRow } from '#shared/admission/findings/types.ts'
import { CodeText } from '../detail/CodeText.tsx'
import { FindingFix } from './FindingFix.tsx'
import styles from './Findings.module.css'
import { getFindingTargetName, getSeverityTone, severityLabels } from './findingsModel.ts'

export interface FindingDetailProps extends ContextProps {
  readonly row: FindingRow
  /** The key of the finding to show, since a row can group several similar findings. */
  readonly selectedKey: string
}

/** Shows a finding's evidence, objects, impact and fix. */
export function FindingDetail({ context, row, selectedKey }: FindingDetailProps) {
  const finding = row.members.find(({ key }) => key === selectedKey) ?? row
  const { id, severity, title, evidence, objects, impact } = finding
  const checkText = Object.hasOwn(checkTexts, id) ? checkTexts[id] : null
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
    <article className={styles.detail} aria-label={`Finding: ${title}`} tabIndex={0}>
      <header className="baseline-row">
        <Chip tone={getSeverityTone(severity)}>{severityLabels[severity].toLowerCase()}</Chip>
        <h2 className={styles.title}>{title}</h2>
      </header>
      {row.members.length > 1 && (
        <Select
          label={`Finding ${row.members.findIndex(({ key }) => key === finding.key) + 1} of ${row.members.length}:`}
          options={row.members.map(member => ({
            id: member.key,
            label: getFindingTargetName(member),
            detail: member.objects[0]?.field ?? '',
          }))}
          value={finding.key}
          onChange={key => navigate(urlFor.findings(context, key), { replace: true })}
        />
      )}
      <Section title="Evidence">
        <ul className={styles.evidence}>
          {evidence.map(sentence => (
            <li key={sentence}>
              <CodeText>{sentence}</CodeText>
            </li>
          ))}
        </ul>
      </Section>
      <Section title="Objects" subtitle={objects.length > 1 ? objects.length : undefined}>
        <ul className={styles.objects}>
          {objects.map(object => (
            <ObjectLine
              key={`${object.kind} ${object.ref.namespace}/${object.ref.name} ${object.field}`}
              context={context}
              object={object}
            />
          ))}
        </ul>
      </Section>
      <Section title="Why it matters">
        <p className={styles.paragraph}>
          <CodeText>{impact}</CodeText>
        </p>
      </Section>
      <Section title="How to fix" actions={<ReviewCrdButton context={context} finding={finding} />}>
        <FindingFix key={finding.key} context={context} finding={finding} />
      </Section>
      <Section
        title="About this check"
        actions={
          <Button variant="quiet" onPress={() => void copyText(id, 'the check ID')}>
            Copy ID
          </Button>
        }
      >
        <p className={styles.paragraph}>
          <code className="break-anywhere">{id}</code>
          {checkText !== null && <CodeText>{` · ${checkText.title}. ${checkText.description}`}</CodeText>}
        </p>
      </Section>
    </article>
  )
}

const policyKinds = new Set(['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy'])

interface ObjectLineProps extends ContextProps {
  readonly object: FindingObject
}

function ObjectLine({ context, object: { kind, ref, field } }: ObjectLineProps) {
  const policyId = `${kind.startsWith('Mutating') ? 'mutating' : 'validating'}/${ref.name}`
  return (
    <li className="text-line small">
      <span className="secondary-text">{kind}</span>
      <ObjectLink context={context} target={ref} />
      {field !== undefined && <code className="secondary-text break-anywhere">{field}</code>}
      {kind === 'CustomResourceDefinition' && (
        <a href={formatAddress({ view: 'apis', context, name: ref.name })}>Open in APIs</a>
      )}
      {policyKinds.has(kind) && (
        <a href={urlFor.playground(context, { type: 'policy', from: policyId })}>Open in Playground</a>
      )}
    </li>
  )
}
