import { expect, it } from 'vitest'
import { configMapYaml, createTar, setUpTempFolder } from '#test/support/snapshotReader.ts'

const folder = setUpTempFolder()
const resources = 'resources:\n- a.yaml\n'

it.each([
  ['kustomization.yaml', resources],
  ['kustomization.yml', resources],
  ['Kustomization', `${resources}patches:\n- target: {kind: Pod}\n`],
  ['kustomization.yaml', `kind: Kustomization\n${resources}`],
  ['kustomization.yaml', `apiVersion: kustomize.config.k8s.io/v1beta1\n${resources}`],
  ['Kustomization', `apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n${resources}`],
])('skips a file named %s and reports a note instead of an error (case %#)', async (name, text) => {
  const files = { 'a.yaml': configMapYaml('a'), [name]: text }
  for (const [file, content] of Object.entries(files)) await folder.write(`in/${file}`, content)
  for (const path of [`${folder.path}/in`, await folder.write('a.tar', await createTar(files))]) {
    const { problems, objects, notes } = await folder.read([path])
    expect({ problems, objects }).toEqual({ problems: [], objects: 1 })
    expect(notes.join()).toContain('1 kustomization file was not applied.')
  }
})

it('reads a Flux Kustomization, and reports other documents without a kind', async () => {
  const flux = 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nmetadata: {name: a}\nspec: {}\n'
  await folder.write('a/kustomization.yaml', `kind: Kustomization\n${flux}`)
  await folder.write('b/kustomization.yaml', flux)
  await folder.write('c/my-kustomization.yaml', resources)
  await folder.write('d/kustomization.yaml', '')
  const { problems, objects } = await folder.read([folder.path])
  expect(objects).toBe(1)
  expect(problems.map(text => text.split(':')[0])).toEqual([
    'b/kustomization.yaml',
    'c/my-kustomization.yaml',
  ])
})
