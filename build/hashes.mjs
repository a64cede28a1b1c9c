// Plain JavaScript, because prepare.mjs runs it on Node 20. The types are in hashes.d.mts.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'

export function sha256Of(file) {
  return createHash('sha256').update(readFileSync(file)).digest('hex')
}

export function verifyNodeBinary(file, { spec, sha256 }) {
  const actual = sha256Of(file)
  if (actual !== sha256)
    throw new Error(
      `The Node binary of ${spec} has the SHA-256 ${actual}, but build/nodePackages.json records ${sha256}. Delete the .node folder and try again.`,
    )
}
