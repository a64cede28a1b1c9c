import { expect, it } from 'vitest'
import { configMapYaml, createTar, setUpTempFolder } from '#test/support/snapshotReader.ts'

const folder = setUpTempFolder()
const resourcesYaml = 'resources:\n- a.yaml\n'

it.each([
  ['kustomization.yaml', resourcesYaml],
  ['kustomization.yml', resourcesYaml],
  ['Kustomization', `${resourcesYaml}patches:\n- target: {kind: Pod}\n`],
  ['kustomization.yaml', `kind: Kustomization\n${resourcesYaml}`],
  ['kustomization.yaml', `apiVersion: kustomize.config.k8s.io/v1beta1\n${resourcesYaml}`],
  ['Kustomization', `apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n${resourcesYaml}`],
])('reports that %s in an archive was not applied (case %#)', async (name, text) => {
  const files = { 'a.yaml': configMapYaml('a'), [name]: text }
  const { problems, objectCount } = await folder.read([await folder.write('a.tar', await createTar(files))])
  expect(objectCount).toBe(1)
  expect(problems).toEqual([expect.stringContaining('The kustomization was not applied')])
})

it('reads a Flux Kustomization, and reports other documents without a kind', async () => {
  const fluxYaml = 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nmetadata: {name: a}\nspec: {}\n'
  const archive = await createTar({
    'a/kustomization.yaml': `kind: Kustomization\n${fluxYaml}`,
    'b/kustomization.yaml': fluxYaml,
    'c/my-kustomization.yaml': resourcesYaml,
    'd/kustomization.yaml': '',
  })
  const { problems, objectCount } = await folder.read([await folder.write('a.tar', archive)])
  expect(objectCount).toBe(1)
  expect(problems.map(text => text.split(':')[0])).toEqual([
    'a.tar » b/kustomization.yaml',
    'a.tar » c/my-kustomization.yaml',
  ])
})
