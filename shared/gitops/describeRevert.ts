import { textAt } from '#shared/kube/index.ts'
import { containsValues, formatManager, formatSources, locateSources, type Manager } from './manager.ts'
import type { Revert, RevertTime } from './predictRevert.ts'

const maxListedFields = 3

export function formatFields(fields: readonly string[]): string {
  const more = fields.length > maxListedFields ? ` and ${fields.length - maxListedFields} more` : ''
  return `${fields.slice(0, maxListedFields).join(', ')}${more}`
}

/** Names the manager, what it does with the change, and where to make the change instead. */
export function describeRevert(revert: Revert, manager: Manager): string {
  const { outcome, keptFields } = revert
  return [
    `Managed by ${formatManager(manager)}.`,
    describeOutcome(revert, manager),
    outcome !== 'stays' && keptFields.length > 0 && `The change to ${formatFields(keptFields)} stays.`,
    describeSource(revert, manager),
  ]
    .filter(Boolean)
    .join(' ')
}

function describeOutcome(revert: Revert, manager: Manager): string {
  const { kind } = manager
  const fields = formatFields(revert.fields)
  if (revert.outcome !== 'reverted')
    return {
      undeclared: `This change stays, because the source does not set ${fields}.`,
      ignored: `This change stays, because the ${kind} ignores ${fields}.`,
      optedOut: 'This change stays, because a label or annotation tells Flux not to update the object.',
      notInSource: `This change stays, because the object is not in the ${kind}’s inventory.`,
      unreadable: `Whether this change will be reverted is unknown, because the ${kind} could not be read. ${usualBehavior[kind]}`,
      notFound: `Whether this change will be reverted is unknown, because the ${kind} was not found. It may have been deleted, or be in another cluster.`,
      notListed: `Whether this change will be reverted is unknown, because the ${kind} does not list the object as part of its source.`,
      noPreview: 'Whether this change will be reverted is unknown, because it could not be previewed.',
      jqExpression: `Whether this change will be reverted is unknown, because a jq expression in ignoreDifferences may match ${fields}.`,
    }[revert.reason]
  const time = describeTime(revert.when, manager)
  if (fields === '')
    return revert.isCertain
      ? `The object will be recreated ${time}.`
      : `The object will be recreated ${time}, unless its manifest also turns off reconciliation.`
  return revert.isCertain
    ? `The change to ${fields} will be reverted ${time}.`
    : `The change to ${fields} will be reverted ${time}, if the source sets another value.`
}

const usualBehavior: Readonly<Record<Manager['kind'], string>> = {
  Kustomization: 'Unless it is suspended, it restores what its source declares at each interval.',
  HelmRelease: 'It restores what its chart declares at the next upgrade, or sooner with drift detection.',
  Application: 'It restores what its source declares at the next sync, or sooner with self-heal.',
  release: '',
}

function describeTime(when: RevertTime, { kind, object }: Manager): string {
  const interval = textAt(object, 'spec', 'interval').replace(/(?<=[hm])(0m)?0s$/, '')
  return {
    promptly: 'by self-heal, usually within seconds',
    interval: interval === '' ? 'at the next reconciliation' : `within about ${interval}`,
    recovered: `when the failing ${kind} recovers`,
    resumed: `when the suspended ${kind} is resumed`,
    nextSync: 'at the next sync',
    nextUpgrade: 'at the next Helm upgrade',
  }[when]
}

function describeSource({ outcome }: Revert, manager: Manager): string {
  const sources = formatSources(locateSources(manager))
  if (outcome === 'stays') return sources && `The source is ${sources}.`
  if (manager.kind === 'release') return 'Change the chart or its values instead.'
  if (!containsValues(manager)) return sources && `Edit ${sources} instead.`
  return sources === ''
    ? `Change the ${manager.kind}’s values instead.`
    : `Change the ${manager.kind}’s values under ${sources} instead.`
}
