import { type ReactNode, useMemo, useState } from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useSelectedNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { describeRules } from '#shared/admission/model/format.ts'
import type {
  CatalogBinding,
  CatalogPolicy,
  ParameterValues,
  PolicyCatalog,
} from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { Box, StatusLine } from '../detail/Box.tsx'
import { NamespaceLinks } from '../detail/NamespaceLinks.tsx'
import styles from './PolicyGraph.module.css'
import {
  type BindingPaths,
  buildPolicyPaths,
  formatBindingScope,
  type PathParameter,
  type PolicyPath,
} from './policyPaths.ts'
import { getRunScope, type PolicyAudit } from './usePolicyAudit.ts'

interface PolicyGraphProps extends ContextProps {
  readonly name: string
  readonly policy: CatalogPolicy
  readonly namespaces: PolicyCatalog['namespaces']
  readonly audit: PolicyAudit
}

const maxBranches = 4
const maxObjects = 3
const labelPrefixPattern = /[\w.-]+\//g

/** Draws a policy from its bindings to the namespaces, their parameter values and the results. */
export function PolicyGraph({ context, name, policy, namespaces, audit }: PolicyGraphProps): ReactNode {
  const hasObjects = policy.bindings.some(({ parameter }) => parameter !== null)
  const parameters = useStream(
    'admission.parameters',
    hasObjects ? { context, policy: policy.id } : null,
  ).value
  const scope = { context, policies: [policy.name, ''], policyKind: policy.kind, ...getRunScope(audit.run) }
  const summary = useStream('violations.summary', scope).value
  const branches = useMemo(() => {
    const isCurrent = summary?.run === audit.results.audit?.runId
    const isBehind = audit.results.audit !== null && !isCurrent
    const results = { ...audit.results, summary, ...(isBehind && { audit: null, isAuditing: true }) }
    return buildPolicyPaths({ policy, namespaces, parameters: parameters ?? [], results })
  }, [policy, namespaces, parameters, summary, audit.results])
  const hasParameters = hasObjects || policy.bindings.some(({ inlineValues }) => inlineValues)
  const isMissing = policy.ref === null && policy.resourceRules.length === 0
  const hasSelection = useSelectedNamespaces(context).length > 0
  const headings = [
    'Policy',
    policy.bindings[0]?.caption ?? '',
    // Unlike the table, the graph is not filtered by the top bar.
    hasSelection ? 'All namespaces' : 'Namespaces',
    ...(hasParameters ? ['Parameter'] : []),
    'Result',
  ]
  return (
    <section className={hasParameters ? styles.withParameters : styles.graph} aria-label="Policy graph">
      {headings.map(heading => (
        <span key={heading} className="section-title">
          {heading}
        </span>
      ))}
      <div className={styles.root}>
        <Box tone={isMissing ? 'unknown' : undefined}>
          <strong className="line-clamp">{isMissing ? 'Not available' : name}</strong>
          <span className="line-clamp secondary-text">{describeRules(policy.resourceRules)}</span>
        </Box>
      </div>
      <Branches className={styles.bindings} noun="binding">
        {branches.map(branch => (
          <Binding key={branch.binding.id} {...{ context, ...branch, hasParameters }} />
        ))}
      </Branches>
    </section>
  )
}

interface BranchesProps {
  readonly className: string | undefined
  readonly noun: string
  readonly children: readonly ReactNode[]
}

function Branches({ className, noun, children }: BranchesProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const hiddenCount = isExpanded || children.length <= maxBranches + 1 ? 0 : children.length - maxBranches
  return (
    <ul className={className}>
      {children.slice(0, children.length - hiddenCount)}
      {hiddenCount > 0 && (
        <li className={styles.branch}>
          <Button variant="quiet" onPress={() => setIsExpanded(true)}>
            {pluralize(hiddenCount, `more ${noun}`)}
          </Button>
        </li>
      )}
    </ul>
  )
}

type BindingProps = ContextProps & BindingPaths & { readonly hasParameters: boolean }

function Binding({ context, binding, paths, hasParameters }: BindingProps): ReactNode {
  const title = binding.actions.join(', ') || 'No action'
  const isInactive = binding.outcomeOverride?.state === 'inactive'
  const unused = (
    <li key="" className={styles.branch}>
      <span className={styles.unused}>
        {isInactive ? binding.outcomeOverride?.reason : 'No namespace matches.'}
      </span>
    </li>
  )
  return (
    <li
      className={styles.branch}
      aria-label={`${binding.caption} ${binding.name}`}
      data-failing={paths[0]?.result.tone === 'bad' || undefined}
    >
      <div
        className={styles.node}
        title={[binding.name, formatBindingScope(binding), ...binding.restrictions].join('\n')}
      >
        <Box>
          <strong>
            {binding.ref ? <a href={urlFor.object(context, binding.ref)}>{title}</a> : title}
            {binding.restrictions.length > 0 && (
              <span className="regular secondary-text"> · some requests</span>
            )}
          </strong>
          <span className="line-clamp secondary-text">
            <BreakableName
              name={
                binding.ref === null
                  ? binding.name
                  : formatBindingScope(binding).replace(labelPrefixPattern, '')
              }
            />
          </span>
        </Box>
      </div>
      <Branches className={styles.paths} noun="group">
        {paths.length === 0
          ? [unused]
          : paths.map(path => (
              <Path key={path.namespaces?.[0] ?? ''} {...{ context, binding, path, hasParameters }} />
            ))}
      </Branches>
    </li>
  )
}

function Path({
  context,
  binding,
  path,
  hasParameters,
}: Omit<BindingProps, 'paths'> & { readonly path: PolicyPath }): ReactNode {
  const { namespaces, parameter, result } = path
  return (
    <li className={styles.branch} data-failing={result.tone === 'bad' || undefined}>
      <div className={styles.step}>
        <Box>
          <span className="strong">
            {namespaces === null ? 'Unknown' : <NamespaceLinks context={context} names={namespaces} />}
          </span>
        </Box>
      </div>
      {hasParameters && (
        <div className={styles.step}>
          <Box tone={parameter?.state === 'missing' ? result.tone : undefined}>
            {parameter === null ? 'None' : <Parameter {...{ context, binding, parameter }} />}
          </Box>
        </div>
      )}
      <Box tone={result.tone}>
        <StatusLine tone={result.tone}>
          <strong>{result.text}</strong>
        </StatusLine>
      </Box>
    </li>
  )
}

interface ParameterProps extends ContextProps {
  readonly binding: CatalogBinding
  readonly parameter: PathParameter
}

function Parameter({ context, binding, parameter: { state, values, refs } }: ParameterProps): ReactNode {
  const label = `${binding.parameter?.kind} ${binding.parameter?.name}`
  if (state !== 'found')
    return (
      <>
        <strong>{state === 'missing' ? 'Missing' : 'Unknown'}</strong>
        <span className="line-clamp secondary-text">{label}</span>
      </>
    )
  return (
    <>
      {values.slice(0, maxObjects).map((item, index) => {
        const ref = refs[index]
        const content = item?.fields.length ? renderValues(item) : label
        return ref ? (
          <a key={ref.name} className={styles.values} href={urlFor.object(context, ref)} title={label}>
            {content}
          </a>
        ) : (
          <span key="inline">{item?.fields.length ? content : 'None'}</span>
        )
      })}
      {values.length > maxObjects && (
        <span className="secondary-text">{`and ${values.length - maxObjects} more objects`}</span>
      )}
    </>
  )
}

function renderValues({ fields, omittedCount }: ParameterValues): ReactNode {
  return fields.map(({ label, text }, index) => (
    <span key={`${label} ${text}`} className="block">
      <span className="secondary-text">{label}:</span> <strong>{text}</strong>
      {omittedCount > 0 && index === fields.length - 1 && (
        <span className="secondary-text">{` · ${pluralize(omittedCount, 'more field')}`}</span>
      )}
    </span>
  ))
}
