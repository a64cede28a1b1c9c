import type { ReactNode } from 'react'
import { Chip, CodeBlock, Section } from '#renderer/components/ui/index.ts'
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
      {rules.map(rule => (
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

interface RuleProps {
  readonly rule: CatalogRule
  readonly highlightLabel: string | undefined
}

function Rule({ rule, highlightLabel }: RuleProps): ReactNode {
  const { title, code, message, messageCode, note } = rule
  return (
    <div
      className={`stack gap-1 ${highlightLabel ? styles.marked : ''}`}
      aria-current={highlightLabel ? true : undefined}
      data-marked-rule={highlightLabel}
    >
      <div className="note-text">
        {title}
        {highlightLabel && <strong className="emphasis">{` · ${highlightLabel}`}</strong>}
      </div>
      {code !== null && <Code label={title} code={code} />}
      {message !== '' && (
        <div className="note-text">
          Message: <strong className="emphasis">{message}</strong>
        </div>
      )}
      {messageCode && (
        <>
          <div className="note-text">
            {message === '' ? 'Message expression' : 'Message expression (overrides the message)'}
          </div>
          <Code label={`Message expression of ${title}`} code={messageCode} />
        </>
      )}
      {note && <div className={styles.text}>{note}</div>}
    </div>
  )
}

function Code({ label, code }: { readonly label: string; readonly code: CatalogCode }): ReactNode {
  if (code.language !== 'cel') return <CodeBlock label={label}>{code.text}</CodeBlock>
  return <CelExpression label={label} expression={code.text} warnings={code.warnings} />
}
