import { expect, it } from 'vitest'
import { getComparedRevisions } from './argo.ts'

const source = { repoURL: 'https://example.com/a', path: 'a', helm: { valuesObject: { a: 1 } } }
const comparedTo = { source, destination: { namespace: 'shop' } }

it.each([
  [{}, ['abc']],
  [{ source: { ...source, chart: '', directory: { recurse: false, jsonnet: {} } } }, ['abc']],
  [{ source: { ...source, helm: { valuesObject: { a: 1, enabled: false } } } }, []],
  [{ source: { ...source, directory: { exclude: 'a.yaml' } } }, []],
  [{ destination: { namespace: 'other' } }, []],
])('syncs only what Argo CD has compared: %j', (change, revisions) => {
  const status = { sync: { status: 'Synced', revision: 'abc', comparedTo } }
  const application = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name: 'a' },
    spec: { ...comparedTo, ...change },
    status,
  }
  expect(getComparedRevisions(application)).toEqual(revisions)
})
