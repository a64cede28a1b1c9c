import { Fragment, type ReactNode } from 'react'
import { StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { formatPorts } from '#shared/network/ports.ts'
import {
  type Decision,
  describeDecision,
  type NetworkPath,
  type NetworkVerdict,
  type ReachabilityResult,
} from '#shared/network/reachability.ts'
import styles from './Network.module.css'
import { RefLink } from './RefLink.tsx'

interface ConnectionResultProps extends ContextProps {
  readonly result: ReachabilityResult | string // A string is an error message.
  readonly isIncomplete: boolean
}

const verdicts: Readonly<Record<NetworkVerdict, { readonly title: string; readonly tone: Tone }>> = {
  allowed: { title: 'Allowed', tone: 'good' },
  denied: { title: 'Denied', tone: 'bad' },
  partial: { title: 'Partly allowed', tone: 'warning' },
  unknown: { title: 'Unknown', tone: 'unknown' },
}

const maxPaths = 20

export function ConnectionResult({ context, result, isIncomplete }: ConnectionResultProps): ReactNode {
  if (typeof result === 'string') return <p>{result}</p>
  const { verdict, paths } = result
  const { title, tone } = verdicts[verdict]
  const [singlePath] = paths.length === 1 ? paths : []
  const headline =
    verdict === 'partial' && singlePath?.ports.length
      ? `Allowed only on ${formatPorts(singlePath.ports)}`
      : title
  return (
    <>
      <h2 className={styles.verdict}>
        <StatusIcon tone={isIncomplete ? 'unknown' : tone} />
        {isIncomplete ? 'Unknown: not all policies could be evaluated' : headline}
      </h2>
      {paths.slice(0, maxPaths).map(path => (
        <PathDetails
          key={JSON.stringify(path)}
          context={context}
          path={path}
          showVerdict={singlePath === undefined && !isIncomplete}
          isIncomplete={isIncomplete}
        />
      ))}
      {paths.length > maxPaths && (
        <p>{`${paths.length - maxPaths} more paths. Choose a narrower source or destination.`}</p>
      )}
    </>
  )
}

interface PathProps extends ContextProps {
  readonly path: NetworkPath
  readonly showVerdict: boolean
  readonly isIncomplete: boolean
}

function PathDetails({ context, path, showVerdict, isIncomplete }: PathProps): ReactNode {
  return (
    <dl className={styles.path}>
      {(['egress', 'ingress'] as const).map(direction => (
        <Fragment key={direction}>
          <dt className="secondary-text">
            {direction === 'egress' ? 'Egress from ' : 'Ingress to '}
            <RefLink context={context} target={direction === 'egress' ? path.from : path.to} />
          </dt>
          <dd>
            {path[direction].map(decision => (
              <DecisionLine
                key={JSON.stringify(decision)}
                context={context}
                decision={decision}
                isIncomplete={isIncomplete}
                isCatchAll={path[direction].length > 1 && decision.field === '' && decision.ports.length > 2}
              />
            ))}
            {(direction === 'ingress' || path.egress.length === 0) && path.exemption}
          </dd>
        </Fragment>
      ))}
      {showVerdict && (
        <>
          <dt className="secondary-text">Result</dt>
          <dd>
            {path.verdict === 'partial' && path.ports.length > 0
              ? formatPorts(path.ports)
              : verdicts[path.verdict].title}
          </dd>
        </>
      )}
    </dl>
  )
}

interface DecisionLineProps extends ContextProps {
  readonly decision: Decision
  readonly isCatchAll: boolean
  readonly isIncomplete: boolean
}

function DecisionLine({ context, decision, isCatchAll, isIncomplete }: DecisionLineProps): ReactNode {
  const { ports, policies, field, ruleName, uncertainty } = decision
  return (
    <div>
      {isCatchAll && uncertainty === '' ? 'Other ports' : formatPorts(ports)}:{' '}
      {uncertainty === '' ? '' : 'possibly '}
      {describeDecision(decision, isIncomplete)}
      {policies.map((policy, index) => (
        <Fragment key={policy.name}>
          {index === 0 ? ` ${policy.kind} ` : ', '}
          <RefLink context={context} target={policy} />
        </Fragment>
      ))}
      <span className="secondary-text">
        {' '}
        {[field, ruleName && `(${ruleName})`, uncertainty].filter(Boolean).join(' ')}
      </span>
    </div>
  )
}
