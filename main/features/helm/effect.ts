import { createHmac } from 'node:crypto'
import { at, type Fields, fieldsOf, isMapping, mapValues, textAt } from '#shared/kube/index.ts'

/** The chart and the user-supplied values. Each value is replaced with a fingerprint that is keyed by `key`. */
export function getReleaseEffect(release: Fields, key: Uint8Array): Fields {
  const mask = (value: unknown, path: string): unknown => {
    if (isMapping(value)) return mapValues(value, (field, name) => mask(field, `${path}.${name}`))
    const hash = createHmac('sha256', key).update(JSON.stringify([path, value]))
    return `(hidden, fingerprint ${hash.digest('hex').slice(0, 12)})`
  }
  const getChartField = (field: string): string => textAt(release, 'chart', 'metadata', field).slice(0, 300)
  return {
    chart: getChartField('name'),
    version: getChartField('version'),
    appVersion: getChartField('appVersion'),
    values: mask(fieldsOf(at(release, 'config')), ''),
  }
}
