import { resourceFieldRef, volumeFieldRef } from './downwardApi.ts'
import type { Field } from './field.ts'
import { annotations, dnsLabel, labels, noBacksteps, relativePath } from './formats.ts'
import {
  atLeast,
  between,
  compareAsQuantity,
  each,
  findDuplicates,
  invalidIf,
  oneOf,
  type Result,
  type Rule,
  reportedAt,
  required,
  sameRuleFor,
  validate,
  withDefault,
} from './rules.ts'
import { pvcSpecRule } from './storage.ts'

const fileMode = between(0, 0o777, 'must be a number between 0 and 0777 (octal), both inclusive')

const filePath = required([
  relativePath,
  invalidIf(({ text }) => text.startsWith('..') && !text.startsWith('../'), "must not start with '..'"),
])

const keyToPathItems = each({ key: required(), path: filePath, mode: fileMode })

/** The API server reports these items under the path of the volume source. */
const downwardApiItems = each(
  reportedAt(
    item => item.parent.parent.path,
    [
      {
        path: filePath,
        fieldRef: volumeFieldRef,
        resourceFieldRef: [{ containerName: required() }, resourceFieldRef],
        mode: fileMode,
      },
      item =>
        item.has('fieldRef')
          ? item.has('resourceFieldRef') &&
            item.invalid('fieldRef and resourceFieldRef can not be specified simultaneously', 'resource')
          : !item.has('resourceFieldRef') &&
            item.required('one of fieldRef and resourceFieldRef is required'),
    ],
  ),
)

const projection: Rule = [
  {
    ...sameRuleFor('secret configMap', { name: required(), items: keyToPathItems }),
    downwardAPI: { items: downwardApiItems },
    serviceAccountToken: [
      { expirationSeconds: atLeast(600, 'may not specify a duration less than 10 minutes') },
      token => token.get('path').isEmpty && token.parent.parent.parent.get('path').required(),
    ],
  },
  source => source.keys.length > 1 && source.forbidden('may not specify more than 1 volume type per source'),
]

function validateProjectedPaths(projected: Field): Result {
  const files = projected
    .get('sources')
    .items.flatMap(source =>
      ['secret', 'configMap', 'downwardAPI'].flatMap(name => source.get(name).get('items').items),
    )
  return findDuplicates(files, file => file.get('path').value).map(file =>
    projected.invalid(
      'conflicting duplicate paths',
      file.parent.parent.get('name').value ?? file.get('path').value,
    ),
  )
}

const requireFields = (spaceSeparatedNames: string): Rule => sameRuleFor(spaceSeparatedNames, required())

/** Rules by volume source, in the order in which the API server checks them. `[]` checks nothing. */
const sourceRules: Readonly<Record<string, Rule>> = {
  emptyDir: {
    sizeLimit: size =>
      compareAsQuantity(size.value, 0) < 0 &&
      size.forbidden('SizeLimit field must be a valid resource quantity'),
  },
  hostPath: {
    path: required(noBacksteps),
    type: oneOf(
      '',
      'BlockDevice',
      'CharDevice',
      'Directory',
      'DirectoryOrCreate',
      'File',
      'FileOrCreate',
      'Socket',
    ),
  },
  gitRepo: requireFields('repository'),
  gcePersistentDisk: [],
  awsElasticBlockStore: requireFields('volumeID'),
  secret: { secretName: required(), defaultMode: fileMode, items: keyToPathItems },
  nfs: {
    server: required(),
    path: required(invalidIf(({ text }) => !text.startsWith('/'), 'must be an absolute path')),
  },
  iscsi: requireFields('targetPortal iqn'),
  glusterfs: requireFields('endpoints path'),
  flocker: [],
  persistentVolumeClaim: requireFields('claimName'),
  rbd: requireFields('monitors image'),
  cinder: requireFields('volumeID'),
  cephfs: requireFields('monitors'),
  quobyte: requireFields('registry volume'),
  downwardAPI: { defaultMode: fileMode, items: downwardApiItems },
  fc: [],
  flexVolume: requireFields('driver'),
  configMap: { name: required(), defaultMode: fileMode, items: keyToPathItems },
  azureFile: requireFields('secretName shareName'),
  vsphereVolume: requireFields('volumePath'),
  photonPersistentDisk: requireFields('pdID'),
  portworxVolume: requireFields('volumeID'),
  azureDisk: requireFields('diskName diskURI'),
  storageos: [],
  projected: [{ defaultMode: fileMode, sources: each(projection) }, validateProjectedPaths],
  scaleIO: requireFields('gateway system'),
  csi: requireFields('driver'),
  ephemeral: {
    volumeClaimTemplate: required({ metadata: { annotations, labels }, spec: withDefault({}, pvcSpecRule) }),
  },
  image: [],
}

function validateVolumeSource(volume: Field): Result {
  return Object.entries(sourceRules)
    .filter(([name]) => volume.has(name))
    .map(([name, rule], index) =>
      index === 0
        ? validate(rule, volume.get(name))
        : volume.get(name).forbidden('may not specify more than 1 volume type'),
    )
}

export const volume: Rule = [validateVolumeSource, { name: required(dnsLabel) }]
