import { runPackage } from '../run-tool.ts'

const result = await runPackage('biome', ['check', '--write', '--colors=off'])
process.exit(result.code)
