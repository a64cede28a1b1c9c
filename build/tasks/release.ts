// Steps of the release workflow.
// check-tag TAG: fails unless the tag names the version in package.json
// sums FILE: writes the checksums of the installers in the file's folder
import { readdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import packageFile from '../../package.json' with { type: 'json' }
import { sha256Of } from '../hashes.mjs'

const [step, argument = ''] = process.argv.slice(2)

if (step === 'check-tag') {
  if (argument !== `v${packageFile.version}`)
    throw new Error(`The tag ${argument} does not match version ${packageFile.version} in package.json.`)
} else if (step === 'sums') {
  const folder = dirname(argument)
  const installers = readdirSync(folder).filter(name =>
    /^gatehouse-.*\.(dmg|zip|exe|AppImage|deb|rpm)$/.test(name),
  )
  if (installers.length === 0) throw new Error(`${folder} has no installers.`)
  writeFileSync(argument, installers.map(name => `${sha256Of(join(folder, name))}  ${name}\n`).join(''))
} else throw new Error('Usage: release check-tag TAG | release sums FILE')
