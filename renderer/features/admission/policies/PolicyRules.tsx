import type { ReactNode } from 'react'
import { Chip, CodeBlock, Section } from '#renderer/components/ui/index.ts'
import { getMessage } from '#shared/policy/catalog/summary.ts'
import type { CatalogCode, CatalogPolicy, CatalogRule } from '#shared/policy/catalog/types.ts'
import { CelExpression } from '../detail/CelExpression.tsx'
import styles from '../detail/Detail.module.css'

interface PolicyRulesProps {
  readonly policy: CatalogPolicy
  /** Paths of the rules that match an admission error, such as `validations[1]`. */
  readonly highlightedPaths: readonly string[]
}

export function PolicyRules({ policy: { rules, check }, highlightedPaths }: PolicyRulesProps): ReactNode {
  if (rules.length === 0) return null
  const highlightLabel =
    highlightedPaths.length === 1
      ? 'Matches the error'
      : `One of ${highlightedPaths.length} rules that match the error`
  return (
    <Section title="Rules" subtitle={check && <Chip tone={check.tone}>{check.label}</Chip>}>
      {rules
        .toSorted((a, b) => Number(isVariable(a)) - Number(isVariable(b)))
        .map(rule => (
          <Rule
            key={rule.path}
            rule={rule}
            highlightLabel={highlightedPaths.includes(rule.path) ? highlightLabel : undefined}
          />
        ))}
      {check?.detail && <p className="note-text">{check.detail}</p>}
    </Section>
  )
}

/** Variables come after the rules that use them. */
const isVariable = ({ path }: CatalogRule): boolean => path.includes('variables[')

interface RuleProps {
  readonly rule: CatalogRule
  readonly highlightLabel: string | undefined
}

function Rule({ rule, highlightLabel }: RuleProps): ReactNode {
  const { title, code, message, messageCode, note } = rule
  const heading = message || getMessage(rule)
  return (
    <div
      className={`stack gap-1 ${highlightLabel ? styles.marked : ''}`}
      aria-current={highlightLabel ? true : undefined}
      data-marked-rule={highlightLabel}
    >
      <div className="note-text">
        {heading !== '' && <strong className="emphasis">{`${heading} `}</strong>}
        {title}
        {highlightLabel && <strong className="emphasis">{` · ${highlightLabel}`}</strong>}
      </div>
      {code !== null && <Code label={title} code={code} />}
      {messageCode && (
        <details open={messageCode.warnings.length > 0}>
          <summary className="note-text">
            {message === '' ? 'Message expression' : 'Message expression (overrides the message)'}
          </summary>
          <Code label={`Message expression of ${title}`} code={messageCode} />
        </details>
      )}
      {note && <div className={styles.text}>{note}</div>}
    </div>
  )
}

function Code({ label, code }: { readonly label: string; readonly code: CatalogCode }): ReactNode {
  if (code.language !== 'cel') return <CodeBlock label={label}>{code.text}</CodeBlock>
  return <CelExpression label={label} expression={code.text} warnings={code.warnings} />
}
