/** Probes check how a CLI command reports incomplete cluster data. Each command has one or is exempt. */
import { at, listAt } from '#shared/kube/index.ts'
import type { CliResult } from '../cli.ts'
import { sampleCrdUpgrade } from '../upgradeObjects.ts'
import { type ProbeResult, toClaims } from './probeResult.ts'
import { changeManifest, deniedPod, pastedError } from './streams.ts'

export const exemptCommands: Readonly<Record<string, string>> = {
  contexts: 'does not read a cluster',
  test: 'does not read a cluster',
  serve: 'covered by the stream probes',
  mcp: 'returns the JSON of other commands, which have probes',
  drift: 'prints the drift.matrix stream, which has a probe',
  report: 'prints the report.build stream, which has a probe',
  timeline: 'prints the timeline.changes stream, which has a probe',
  apply: 'reports the API server’s responses, and previews as diff does',
}

interface CommandProbe {
  readonly command: string
  readonly input?: string
  read(result: CliResult): ProbeResult
}

/** Gaps must be reported in the JSON. The exit code counts only if the command prints nothing. */
function jsonProbe(
  command: string,
  gapFields: string,
  claims: (output: unknown) => ProbeResult['claims'],
): CommandProbe {
  return {
    command: `${command} -o json`,
    read({ code, stdout, stderr }) {
      if (stdout === '') return { claims: {}, gaps: code === 3 ? [stderr] : [] }
      const output: unknown = JSON.parse(stdout.replace(/"context": ".*"/g, '"context": ""'))
      return {
        claims: claims(output),
        gaps: gapFields.split(' ').flatMap(field => listAt(output, ...field.split('.'))),
      }
    },
  }
}

function textProbe(command: string, errorExitCodes: readonly number[]): CommandProbe {
  return {
    command,
    read: ({ code, stdout, stderr }) => ({
      claims: toClaims(
        stdout.split('\n').filter(line => !/uid:|Timestamp:/.test(line)),
        String,
      ),
      gaps: errorExitCodes.includes(code ?? 0) || stderr.includes('may be incomplete') ? [stderr] : [],
    }),
  }
}

const listClaims = (field: string, keys: readonly string[], verdictField?: string) => (output: unknown) =>
  toClaims(
    listAt(output, field),
    item => keys.map(key => at(item, key)),
    item => verdictField === undefined || at(item, verdictField),
  )
const verdict = (output: unknown) => ({ verdict: at(output, 'verdict') })

function causeClaims(output: unknown): ProbeResult['claims'] {
  const isRootUnknown = listAt(output, 'notes').some(note => String(note).includes('incomplete'))
  const rootCauseIds = (cause: unknown) => listAt(cause, 'problems').map(problem => at(problem, 'id'))
  return toClaims(
    listAt(output, 'causes'),
    cause => at(cause, 'object'),
    cause => (isRootUnknown ? null : rootCauseIds(cause).join()),
  )
}

const webhookError =
  'Error from server (InternalError): failed calling webhook "signatures.images.lanternfish.example": no endpoints available for service "image-verifier"'

export const commandProbes: readonly CommandProbe[] = [
  textProbe('get all -A -o name', [1, 3]),
  textProbe('explain deployment.spec.replicas', [3]),
  { ...textProbe('diff -f -', [2]), input: changeManifest },
  jsonProbe('health -A', 'skipped', listClaims('items', ['object'], 'health')),
  jsonProbe('tree deployment/cart -n shop', 'incomplete', listClaims('nodes', ['id'], 'exists')),
  jsonProbe('search cart', 'skipped', listClaims('items', ['object'])),
  jsonProbe('who-can get secrets -A', 'incomplete', listClaims('subjects', ['kind', 'namespace', 'name'])),
  jsonProbe('network --from shop/cart --to payments/ledger --port 80', 'incomplete', verdict),
  { ...jsonProbe('trace -f -', 'gaps', verdict), input: deniedPod },
  {
    ...jsonProbe('check-upgrade -f -', 'incomplete', listClaims('objects', ['object', 'effects'])),
    input: sampleCrdUpgrade,
  },
  jsonProbe('check-upgrade --to 1.37', 'incomplete', listClaims('blockers', ['code', 'object'])),
  {
    ...jsonProbe('plan -f - --delete service/cart -n shop', 'incomplete', listClaims('breaks', ['id'])),
    input: changeManifest,
  },
  jsonProbe('problems', 'incomplete', listClaims('problems', ['id', 'blocksRequests'])),
  { ...jsonProbe('why', 'incomplete', causeClaims), input: `${pastedError}\n${webhookError}` },
  jsonProbe('audit', 'gaps engines.gaps', listClaims('findings', ['policy', 'binding', 'object'], 'effect')),
  jsonProbe('findings', 'gaps notes', listClaims('findings', ['key'])),
]
