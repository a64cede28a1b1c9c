import { stringify } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Expectation } from '../case.ts'
import type { Observed } from '../expectation.ts'
import type { RecordedRequest } from '../recording.ts'
import { generateCell } from './cell.ts'

/** Formats a fuzzed request and its observed outcome as a YAML regression case. */
export function toCaseYaml({ id, request, seen, objects }: RecordedRequest, requestsPerCell: number): string {
  // IDs have the form `fuzz/fz<seed>/<request>`. `fz<seed>` names a cell, which is one generated scenario.
  const [, cellName = '', requestId = ''] = id.split('/')
  const { objects: setupObjects, policies } = generateCell(Number(cellName.slice(2)), requestsPerCell)
  const installedPolicies = policies.filter(({ kind, metadata: { name } }: KubeObject) =>
    objects.some(object => object.kind === kind && object.metadata.name === name),
  )
  const { expect: _, ...requestSpec } = request
  return stringify(
    {
      id: `${cellName}-${requestId}`,
      class: 'R', // The class of cases that need no webhook.
      text: 'found by the fuzzer',
      variants: [
        {
          id: cellName,
          setup: [...setupObjects, ...installedPolicies],
          requests: [{ ...requestSpec, expect: toExpectation(seen) }],
        },
      ],
    },
    { lineWidth: 0 },
  )
}

function toExpectation({ code, message, warnings }: Observed): Expectation {
  if (code >= 400) return { outcome: 'rejected', code, messageEquals: message }
  return { outcome: 'allowed', warningCount: warnings.length }
}
