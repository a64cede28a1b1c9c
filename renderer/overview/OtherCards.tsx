import { namesInWords } from '../../shared/admission/index.ts'
import type { Overview, TerminatingNamespace } from '../../shared/ipc/index.ts'
import { type ContextId, visibleText } from '../../shared/kube/index.ts'
import { addressOf } from '../routing/index.ts'
import { Age, MeaningMark } from '../ui/index.ts'
import styles from './Overview.module.css'
import { Absent, AppLink, Card, isAbsent, listOf, numberText, Remark } from './parts.tsx'
import type { Unreadable } from './sources.ts'
import { KindLine } from './WorkloadsCard.tsx'

/** Namespaces that are being deleted and volumes that are waited for. */
export function StorageCard({
  context,
  overview,
}: {
  readonly context: ContextId
  readonly overview: Overview
}) {
  const { namespaces, claims } = overview
  return (
    <Card title="Namespaces and volumes" sources={[namespaces.source, claims.source]}>
      <table className={styles.table}>
        <caption className="visually-hidden">Namespaces and PVCs by status</caption>
        <thead className="visually-hidden">
          <tr>
            <th scope="col">Kind</th>
            <th scope="col">Total</th>
            <th scope="col">Status</th>
          </tr>
        </thead>
        <tbody>
          <NamespaceLine context={context} namespaces={namespaces} />
          <KindLine context={context} kind={claims} />
        </tbody>
      </table>
    </Card>
  )
}

function NamespaceLine({
  context,
  namespaces,
}: {
  readonly context: ContextId
  readonly namespaces: Overview['namespaces']
}) {
  const { source, total, terminating } = namespaces
  const to = listOf(context, source)
  const stuck = listOf(context, source, { filter: 'status=Terminating' })
  return (
    <tr>
      <th scope="row">{to === null ? 'Namespaces' : <AppLink to={to}>Namespaces</AppLink>}</th>
      <td className={styles.number}>{isAbsent(source) ? '–' : numberText(total)}</td>
      <td>
        {isAbsent(source) || source.state === 'loading' ? (
          <Absent source={source} what="namespaces" />
        ) : terminating.length === 0 ? null : (
          <>
            {stuck !== null && (
              <AppLink to={stuck}>{`${numberText(terminating.length)} Terminating`}</AppLink>
            )}
            <ul>
              {terminating.map(namespace => (
                <Terminating key={namespace.name} context={context} source={source} namespace={namespace} />
              ))}
            </ul>
          </>
        )}
      </td>
    </tr>
  )
}

/** Controllers are done with a namespace within this time as a rule. */
const usual = 300_000

function Terminating({
  context,
  source,
  namespace,
}: {
  readonly context: ContextId
  readonly source: Overview['namespaces']['source']
  readonly namespace: TerminatingNamespace
}) {
  const { name, since, reasons } = namespace
  const isStuck = since > 0 && Date.now() - since > usual
  return (
    <li>
      <span className={styles.line}>
        <MeaningMark meaning={isStuck ? 'bad' : 'warning'} />
        {source.resource !== null && (
          <AppLink to={addressOf.object(context, { resource: source.resource, namespace: '', name })}>
            {visibleText(name)}
          </AppLink>
        )}
        {since > 0 && (
          <span className={styles.quiet}>
            {isStuck ? 'stuck for ' : 'for '}
            <Age since={since} />
          </span>
        )}
      </span>
      {reasons.map(reason => (
        <p key={reason} className={styles.message}>
          {visibleText(reason)}
        </p>
      ))}
    </li>
  )
}

/** Explains missing data. Forbidden requests are normal under RBAC, so they are collapsed and kept apart from errors. */
export function UnreadableCard({
  unreadable,
  isDump,
}: {
  readonly unreadable: readonly Unreadable[]
  readonly isDump: boolean
}) {
  const forbidden = unreadable.filter(({ isDenied, isAway }) => isDenied && !isAway)
  const failed = unreadable.filter(each => !forbidden.includes(each))
  const namespaces = [...new Set(forbidden.flatMap(each => each.namespaces))].map(visibleText)
  return (
    <>
      {failed.length > 0 && (
        <Card title={isDump ? 'Not in snapshot' : 'Could not load'} aside={numberText(failed.length)}>
          <Unread items={failed} />
        </Card>
      )}
      {forbidden.length > 0 && (
        <Card title="Limited access">
          <details>
            <summary className={styles.quiet}>
              {namespaces.length > 0
                ? `Your access is limited to ${namesInWords(namespaces, 6)}.`
                : 'You do not have permission to read some resources.'}
            </summary>
            <Unread items={forbidden} />
          </details>
        </Card>
      )}
    </>
  )
}

function Unread({ items }: { readonly items: readonly Unreadable[] }) {
  const away = items.filter(({ isAway }) => isAway)
  const unreadable = items.filter(({ isAway }) => !isAway)
  return (
    <>
      {away.length > 0 && (
        <Remark meaning="unknown">
          {`The snapshot is missing some or all objects of these kinds: ${away.map(({ what }) => visibleText(what)).join(', ')}.`}
        </Remark>
      )}
      {unreadable.length > 0 && (
        <ul className={styles.problems}>
          {unreadable.map(({ what, why, namespaces, isDenied }) => (
            <li key={what} className={styles.problem}>
              <MeaningMark meaning="unknown" />
              <span className={styles.problemText}>
                <span>
                  <strong>{visibleText(what)}</strong>
                  <span className={styles.quiet}>{isDenied ? ' forbidden' : ' failed'}</span>
                </span>
                <span className={styles.quiet}>{visibleText(why)}</span>
                {namespaces.length > 0 && (
                  <span>{`Showing only these namespaces: ${namespaces.map(visibleText).join(', ')}.`}</span>
                )}
              </span>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
