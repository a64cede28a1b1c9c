import type { ReactNode } from 'react'
import { openEditor } from '#renderer/components/panels/review.ts'
import {
  announceError,
  Button,
  CodeBlock,
  copyText,
  ScrollRegion,
  StatusIcon,
  type Tone,
} from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { AccessCheckResult } from '#shared/ipc/index.ts'
import type { NearMissGrant } from '#shared/rbac/permissions.ts'
import { formatAccessRequest } from '#shared/rbac/subjects.ts'
import styles from './Access.module.css'
import { formatRuleTargets, formatRuleVerbs, GrantLinks } from './grants.tsx'
import type { TabProps } from './tab.ts'

const differenceLabels: Readonly<Record<NearMissGrant['differs'], string>> = {
  verb: 'Other verbs',
  namespace: 'Another namespace',
  name: 'Other objects',
  subresource: 'Not the subresource',
  group: 'Another API group',
}

/** The API server's access review takes precedence over the local RBAC result. */
function getVerdict(
  { isAllowed, review }: AccessCheckResult,
  isIncomplete: boolean,
): { readonly title: string; readonly tone: Tone; readonly note: string } {
  if (review.state === 'pending') return { title: 'Checking', tone: 'unknown', note: '' }
  if (review.state === 'allowed') {
    const source = isIncomplete
      ? 'a binding that could not be read, or another authorizer'
      : 'another authorizer'
    const note = isAllowed
      ? 'Confirmed by an access review.'
      : `The API server allows it through ${source}. ${review.reason}`
    return { title: 'Allowed', tone: 'good', note }
  }
  if (review.state === 'denied')
    return {
      title: 'Forbidden',
      tone: 'bad',
      note: `${isAllowed ? 'RBAC allows it, but another authorizer denies it.' : 'Confirmed by an access review.'} ${review.reason}`,
    }
  const note =
    review.state === 'failed'
      ? `Could not confirm this with an access review: ${review.reason}`
      : 'Based on RBAC only.'
  if (isAllowed) return { title: 'Allowed by RBAC', tone: 'unknown', note }
  return isIncomplete
    ? { title: 'Unknown', tone: 'unknown', note }
    : { title: 'Forbidden by RBAC', tone: 'bad', note }
}

/** Shows whether a subject can make a request. If not, lists similar grants and suggests a role. */
export function RequestCheck({ context, result, onChange, gaps }: TabProps<AccessCheckResult>): ReactNode {
  const { identity, request, isAllowed, grant, review, nearestGrants, draft } = result
  const { title, tone, note } = getVerdict(result, gaps.length > 0)
  const isSnapshot = useContextEntry(context)?.origin === 'snapshot'
  const openDraft = (): void => {
    const choices = { name: 'create', fieldValidation: 'Strict', namespace: request.namespace } as const
    openEditor({ context, ref: null, text: draft, choices, title: 'New role and binding' }).catch(
      announceError,
    )
  }
  return (
    <ScrollRegion className={styles.page} aria-label="Answer">
      <h2 className={styles.verdict} aria-live="polite">
        <StatusIcon tone={tone} />
        {`${title}: ${formatAccessRequest(request)}`}
      </h2>
      <p className="hint-text">
        {`As ${identity.username || 'any member'}, with groups ${identity.groups.join(', ')}. ${note}`}
      </p>
      {result.note !== '' && <p className="hint-text">{result.note}</p>}
      {tone === 'bad' && identity.username !== '' && identity.groups.join() === 'system:authenticated' && (
        <p>
          The user may belong to other groups, which Gatehouse cannot see. A binding to one of them could
          allow the request. Select <strong>Show who can</strong> to list the groups that are allowed.
        </p>
      )}
      {grant !== null && (
        <p>
          Granted by <GrantLinks context={context} grant={grant} />
        </p>
      )}
      {!isAllowed && review.state !== 'allowed' && review.state !== 'pending' && (
        <>
          <h3>Nearest grants</h3>
          {nearestGrants.length === 0 && (
            <p className="hint-text">
              {gaps.length > 0 ? 'None among the readable roles.' : 'The subject has no similar permission.'}
            </p>
          )}
          <ul className={styles.list}>
            {nearestGrants.map(nearGrant => (
              <li key={JSON.stringify(nearGrant)}>
                {`${differenceLabels[nearGrant.differs]}: ${formatRuleVerbs(nearGrant.rule)} on ${formatRuleTargets(nearGrant.rule)}`}
                <div className="hint-text">
                  <GrantLinks context={context} grant={nearGrant} />
                </div>
              </li>
            ))}
          </ul>
          <h3>Minimal role and binding</h3>
          <div className={styles.actions}>
            {!isSnapshot && (
              <Button variant="primary" onPress={openDraft}>
                Open as draft
              </Button>
            )}
            <Button onPress={() => void copyText(draft, 'the YAML')}>Copy YAML</Button>
            <Button onPress={() => onChange({ tab: '', verb: request.verb })}>Show who can</Button>
          </div>
          <CodeBlock label="Role and binding">{draft}</CodeBlock>
        </>
      )}
    </ScrollRegion>
  )
}
