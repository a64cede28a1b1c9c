import type { Command } from 'commander'
import { AppError, errorMessage } from '#shared/errors/index.ts'
import type { AccessQuery, AllowedSubject } from '#shared/ipc/index.ts'
import { getSourceWarnings, type ResourceInfo } from '#shared/kube/index.ts'
import { virtualResources } from '#shared/rbac/scope.ts'
import { accessRequest, formatAccessRequest, formatAccessResource, rbacLabel } from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'
import { ExitError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { findKind } from './kinds.ts'
import { readStream } from './readStream.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { oneLine } from './terminal.ts'

interface WhoCanOptions extends SourceOptions {
  readonly subresource?: string
  readonly namespace?: string
  readonly allNamespaces?: boolean
  readonly showDefaults?: boolean
  readonly output: 'text' | 'json'
}

export function addWhoCan(program: Command): void {
  const command = addSourceCommand(program, 'who-can')
    .description('list the subjects that RBAC allows to make a request')
    .argument('<verb>', 'a verb, or several separated by commas, such as get,list,watch')
    .argument('<resource>', 'RESOURCE[.GROUP], or a non-resource URL such as /metrics')
    .argument('[name]', 'the name of one object')
    .option('--subresource <name>', 'a subresource, such as exec or log')
    .option('-n, --namespace <namespace>', "namespace of the request (default: the context's)")
    .option('-A, --all-namespaces', 'include subjects that are allowed in any namespace')
    .option('--show-defaults', 'include Kubernetes components in the text output')
    .addOption(outputOption('text', 'json'))
    .action(async (verb: string, resource: string, name: string | undefined, options: WhoCanOptions) => {
      if (resource.startsWith('/') && (name || options.subresource))
        command.error('error: A non-resource URL has no name or subresource.', { exitCode: 2 })
      const code = await withSource(options, source => {
        const target = resource.startsWith('/')
          ? { resource, name: '' }
          : resolveTarget(source, resource, name ?? '', options.subresource)
        // Queries about Namespace objects do not default to the context's namespace.
        const defaultNamespace = /^namespaces(\/|$)/.test(target.resource)
          ? ''
          : source.entry.namespace || 'default'
        const namespace = options.allNamespaces ? '' : options.namespace || defaultNamespace
        return printWhoCan(source, { type: 'whoCan', verb, ...target, namespace, subject: '' }, options)
      })
      if (code !== 0) throw new ExitError(code)
    })
}

/**
 * Expands short names. As in `kubectl auth can-i`, `TYPE/NAME` names an object, and an unknown resource gives a
 * warning. A suffix that is one of the type's subresources, as in `pods/exec`, is read as that subresource.
 */
function resolveTarget(
  { engine, entry }: OpenedSource,
  text: string,
  name: string,
  subresourceFlag: string | undefined,
): Pick<AccessQuery, 'resource' | 'name'> {
  const [type = '', suffix = ''] = text.split('/')
  let info: Pick<ResourceInfo, 'group' | 'resource' | 'subresources'> = {
    ...accessRequest('', type),
    subresources: [],
  }
  try {
    info = findKind(engine.contexts.get(entry.id), type, entry.origin === 'snapshot')
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    if (!['*', ...virtualResources].includes(info.resource))
      console.error(oneLine(`warning: ${errorMessage(error)} It is used as typed: RESOURCE[.GROUP].`))
  }
  const isSubresource =
    subresourceFlag === undefined &&
    (name !== '' ||
      commonSubresources.includes(suffix) ||
      info.subresources.some(entry => entry.name === suffix))
  if (isSubresource && suffix !== '' && name === '')
    console.error(oneLine(`note: ${suffix} is read as a subresource, not as a name.`))
  const subresource = isSubresource ? suffix : (subresourceFlag ?? '')
  return {
    resource: formatAccessResource({ group: info.group, resource: info.resource, subresource }),
    name: name || (isSubresource ? '' : suffix),
  }
}

/** Snapshots have no subresource discovery. */
const commonSubresources = ['status', 'scale', 'log', 'exec', 'attach', 'portforward', 'proxy', 'eviction']

const nodeResourcePattern =
  /^(secrets|configmaps|pods|nodes|services|endpoints|events|leases|serviceaccounts|persistentvolume.*|csi.*|volumeattachments|resource(claims|slices))$/
const nodeNote =
  'Nodes are not listed. The Node authorizer gives them access to the objects that their Pods need.'

/** Returns the exit code. */
async function printWhoCan(
  source: OpenedSource,
  query: AccessQuery,
  options: WhoCanOptions,
): Promise<0 | 2 | 3> {
  const { sources, malformed, result } = await readStream(source, 'access.view', { query })
  if (typeof result === 'string' || result?.type !== 'whoCan') {
    console.error(
      `error: ${typeof result === 'string' ? result : 'Timed out before the roles and bindings were loaded.'}`,
    )
    return result === null ? 3 : 2
  }
  const { subjects, warnings, disagreements } = result
  const request = { ...result.request, verb: query.verb }
  const notes = [...result.notes, ...(nodeResourcePattern.test(request.resource) ? [nodeNote] : [])]
  const incomplete = [...getSourceWarnings(sources), ...malformed, ...disagreements]
  printIncomplete(incomplete)
  for (const warning of warnings) console.error(oneLine(`warning: ${warning}`))
  if (options.output === 'json')
    console.log(JSON.stringify({ version: 1, request, subjects, warnings, incomplete, notes }, null, 2))
  else {
    const visibleSubjects = subjects.filter(({ isDefault }) => options.showDefaults || !isDefault)
    const allowedCount = subjects.filter(({ review }) => review.state !== 'denied').length
    const hiddenCount = subjects.length - visibleSubjects.length
    const scope =
      query.namespace === '' && request.path === '' && request.namespace === '' ? ' in any namespace' : ''
    const lines = [
      `${pluralize(allowedCount, 'subject')} can ${formatAccessRequest(request)}${scope}.`,
      ...visibleSubjects.flatMap(formatSubject),
      ...notes,
      ...(hiddenCount > 0
        ? [`Not shown: ${pluralize(hiddenCount, 'Kubernetes component')}. Use --show-defaults to list them.`]
        : []),
    ]
    console.log(lines.map(oneLine).join('\n'))
  }
  return incomplete.length > 0 ? 3 : 0
}

function formatSubject(subject: AllowedSubject): readonly string[] {
  const scopes = subject.scopes.map(({ verbs, namespaces }) => {
    const scope = namespaces.length === 0 ? ' cluster-wide' : ` in ${namespaces.join(', ')}`
    return verbs.join(', ') + (subject.scopes.length > 1 ? scope : '')
  })
  return [
    `${rbacLabel(subject)}: ${scopes.join('; ')}${subject.review.state === 'denied' ? ' (denied by the API server)' : ''}`,
    ...subject.grants.map(({ binding, role }) => `  ${rbacLabel(binding)} -> ${rbacLabel(role)}`),
  ]
}
