/**
 * Compares the simulator with responses recorded by the live tests. Needs no API server.
 * node test/admission/replay.ts cases [CASE] (after admissionCases.test.ts)
 * node test/admission/replay.ts fuzz [fuzz/fzN/rM] (after admissionFuzz.test.ts)
 */
import { findDifferences, getAdmissionExpectation } from './expectation.ts'
import { findDisagreements } from './fuzz/compare.ts'
import { readRecording } from './recording.ts'
import { simulateRequest, traceRecorded } from './simulate.ts'

const [name = 'cases', idPrefix = ''] = process.argv.slice(2)
const { base, requests } = readRecording(name)
const selected = requests.filter(({ id }) => id.startsWith(idPrefix))
let failureCount = 0
for (const recorded of selected) {
  const mismatches = name.startsWith('fuzz')
    ? findDisagreements(base, recorded)
    : findDifferences(getAdmissionExpectation(recorded.request), simulateRequest(base, recorded))
  if (mismatches.length > 0) {
    failureCount++
    console.log(`${recorded.id}\n  ${mismatches.join('\n  ')}`)
  }
  if (
    idPrefix === recorded.id &&
    recorded.request.operation !== 'get' &&
    recorded.request.operation !== 'list'
  )
    for (const { steps } of traceRecorded(base, recorded))
      for (const { phase, kind, name: step, outcome, reason } of steps)
        console.log(`  ${phase} ${kind} ${step}: ${outcome}. ${reason}`)
}
console.log(`${selected.length - failureCount}/${selected.length} requests agree`)
process.exit(failureCount === 0 ? 0 : 1)
