import { Fragment, type ReactNode } from 'react'
import { EmptyState, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { NetworkProblem } from '#shared/network/checks.ts'
import { refId } from '#shared/network/refs.ts'
import styles from './Network.module.css'
import { RefLink } from './RefLink.tsx'

interface ProblemsProps extends ContextProps {
  readonly problems: readonly NetworkProblem[]
  readonly isIncomplete: boolean
}

const maxListedWorkloads = 5

export function Problems({ context, problems, isIncomplete }: ProblemsProps): ReactNode {
  if (problems.length === 0)
    return (
      <EmptyState
        title={isIncomplete ? 'No problems found in what could be checked' : 'No problems found'}
        detail="Gatehouse checks for policies that are malformed, select no Pods, block DNS, confuse a Service’s port with its target port, or block an admission webhook whose configuration you can read."
      />
    )
  const sortRank = ({ check }: NetworkProblem): number => Number(check === 'selectsNothing')
  return (
    <ul className={styles.problems} aria-label="Network policy problems">
      {problems
        .toSorted((a, b) => sortRank(a) - sortRank(b))
        .map(({ policy, message, workloads }) => (
          <li key={`${refId(policy)} ${message}`}>
            <StatusIcon tone="warning" />
            <div>
              {policy.kind} <RefLink context={context} target={policy} />: {message}
              {workloads.length > 0 && (
                <div className="secondary-text">
                  {workloads.slice(0, maxListedWorkloads).map((workload, index) => (
                    <Fragment key={refId(workload)}>
                      {index === 0 ? 'Affects ' : ', '}
                      <RefLink context={context} target={workload} />
                    </Fragment>
                  ))}
                  {workloads.length > maxListedWorkloads &&
                    ` and ${workloads.length - maxListedWorkloads} more`}
                </div>
              )}
            </div>
          </li>
        ))}
    </ul>
  )
}
