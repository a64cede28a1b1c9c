/** Every CLI command has either a probe or a reason for its exemption. */
import { at, listAt } from '#shared/kube/index.ts'
import type { CliResult } from '../cli.ts'
import { type Answer, factsOf } from './answers.ts'
import { change, deniedPod, pastedError } from './streams.ts'

export const exemptCommands: Readonly<Record<string, string>> = {
  contexts: 'reads no cluster',
  test: 'reads no cluster',
  serve: 'serves the streams',
  apply: 'reports the API server’s responses, and previews as diff does',
}

interface CommandProbe {
  readonly command: string
  readonly input?: string
  read(result: CliResult): Answer
}

/** Gaps must be reported in the JSON. The exit code counts only if the command prints nothing. */
function json(command: string, gapField: string, facts: (output: unknown) => Answer['facts']): CommandProbe {
  return {
    command: `${command} -o json`,
    read({ code, stdout, stderr }) {
      if (stdout === '') return { facts: {}, gaps: code === 3 ? [stderr] : [] }
      const output: unknown = JSON.parse(stdout.replace(/"context": ".*"/g, '"context": ""'))
      return {
        facts: facts(output),
        gaps: gapField.split(' ').flatMap(field => listAt(output, ...field.split('.'))),
      }
    },
  }
}

function text(command: string, failures: readonly number[]): CommandProbe {
  return {
    command,
    read: ({ code, stdout, stderr }) => ({
      facts: factsOf(
        stdout.split('\n').filter(line => !/uid:|Timestamp:/.test(line)),
        String,
      ),
      gaps: failures.includes(code ?? 0) || stderr.includes('may be incomplete') ? [stderr] : [],
    }),
  }
}

const list = (field: string, keys: readonly string[], verdict?: string) => (output: unknown) =>
  factsOf(
    listAt(output, field),
    item => keys.map(key => at(item, key)),
    item => verdict === undefined || at(item, verdict),
  )
const verdict = (output: unknown) => ({ verdict: at(output, 'verdict') })

function causes(output: unknown): Answer['facts'] {
  const isRootUnknown = listAt(output, 'notes').some(note => String(note).includes('incomplete'))
  const roots = (cause: unknown) => listAt(cause, 'problems').map(problem => at(problem, 'id'))
  return factsOf(
    listAt(output, 'causes'),
    cause => at(cause, 'object'),
    cause => (isRootUnknown ? null : roots(cause).join()),
  )
}

const webhookError =
  'Error from server (InternalError): failed calling webhook "signatures.images.lanternfish.example": no endpoints available for service "image-verifier"'

export const commandProbes: readonly CommandProbe[] = [
  text('get all -A -o name', [1, 3]),
  text('explain deployment.spec.replicas', [3]),
  { ...text('diff -f -', [2]), input: change },
  json('health -A', 'skipped', list('items', ['object'], 'health')),
  json('tree deployment/cart -n shop', 'incomplete', list('nodes', ['id'], 'exists')),
  json('search cart', 'skipped', list('items', ['object'])),
  json('who-can get secrets -A', 'incomplete', list('subjects', ['kind', 'namespace', 'name'])),
  json('network --from shop/cart --to payments/ledger --port 80', 'incomplete', verdict),
  { ...json('trace -f -', 'gaps', verdict), input: deniedPod },
  json('problems', 'incomplete', list('problems', ['id', 'blocksRequests'])),
  { ...json('why', 'incomplete', causes), input: `${pastedError}\n${webhookError}` },
  json('audit', 'gaps engines.gaps', list('findings', ['policy', 'binding', 'object'], 'effect')),
  json('findings', 'gaps notes', list('findings', ['key'])),
]
