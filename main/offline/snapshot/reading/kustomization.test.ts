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
])('skips a file named %s and reports a note instead of an error (case %#)', async (name, text) => {
  const files = { 'a.yaml': configMapYaml('a'), [name]: text }
  for (const [file, content] of Object.entries(files)) await folder.write(`in/${file}`, content)
  for (const path of [`${folder.path}/in`, await folder.write('a.tar', await createTar(files))]) {
    const { problems, objectCount, notes } = await folder.read([path])
    expect({ problems, objects: objectCount }).toEqual({ problems: [], objects: 1 })
    expect(notes.join()).toContain('1 kustomization file was not applied.')
  }
})

it('reads a Flux Kustomization, and reports other documents without a kind', async () => {
  const fluxYaml = 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nmetadata: {name: a}\nspec: {}\n'
  await folder.write('a/kustomization.yaml', `kind: Kustomization\n${fluxYaml}`)
  await folder.write('b/kustomization.yaml', fluxYaml)
  await folder.write('c/my-kustomization.yaml', resourcesYaml)
  await folder.write('d/kustomization.yaml', '')
  const { problems, objectCount } = await folder.read([folder.path])
  expect(objectCount).toBe(1)
  expect(problems.map(text => text.split(':')[0])).toEqual([
    'b/kustomization.yaml',
    'c/my-kustomization.yaml',
  ])
})
