import { type ReactNode, useMemo, useState } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Section, Select } from '#renderer/components/ui/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { compare, diffLines } from '#shared/diff/index.ts'
import { at, fieldsOf, listAt, type Resource, stringsOf, textAt, toResource } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { useCurrentObject } from '../../currentObject.ts'
import { BackendSection } from '../BackendSection.tsx'
import { TableSection } from '../FieldView.tsx'
import { chipPart, codePart, type SummaryTable, textPart } from '../summaryFields.ts'
import { useObjectList } from '../useObjectList.ts'
import styles from './Crd.module.css'
import { SchemaFields } from './SchemaFields.tsx'
import { collectValidationRules, getSchemaFields, getStorageVersion, getVersionSchemas } from './schema.ts'

/** The versions, conversion webhook and schemas of a CustomResourceDefinition. */
export function CrdSections(): ReactNode {
  const { object, discovery } = useCurrentObject()
  const conversion = at(object, 'spec', 'conversion')
  const servedResources = discovery?.resources.filter(
    ({ group, resource }) =>
      group === textAt(object, 'spec', 'group') && resource === textAt(object, 'spec', 'names', 'plural'),
  )
  // The storage version can usually be listed even while the conversion webhook is down.
  const listResource =
    servedResources?.find(({ version }) => version === getStorageVersion(object)) ?? servedResources?.[0]
  return (
    <>
      <TableSection
        table={buildVersionTable(object)}
        actions={listResource && <InstancesLink resource={toResource(listResource)} />}
      />
      {textAt(conversion, 'strategy') === 'Webhook' && (
        <BackendSection
          title="Conversion webhook"
          clientConfig={fieldsOf(at(conversion, 'webhook', 'clientConfig'))}
        />
      )}
      <SchemaSection key={object.metadata.name} />
    </>
  )
}

function buildVersionTable(crd: unknown): SummaryTable {
  const storedVersions = stringsOf(at(crd, 'status', 'storedVersions'))
  const rows = listAt(crd, 'spec', 'versions').map(version => {
    const name = textAt(version, 'name')
    const isStorage = at(version, 'storage') === true
    return [
      [codePart(name)],
      [textPart(at(version, 'served') === true ? 'Yes' : 'No')],
      [
        isStorage
          ? chipPart('Storage version')
          : textPart(storedVersions.includes(name) ? 'May still have stored objects' : 'No'),
      ],
      Object.keys(fieldsOf(at(version, 'subresources'))).map(codePart),
      at(version, 'deprecated') === true
        ? [chipPart('Deprecated', 'warning'), textPart(textAt(version, 'deprecationWarning'))]
        : [],
    ]
  })
  return { title: 'Versions', columns: ['Version', 'Served', 'Stored', 'Subresources', 'Deprecation'], rows }
}

function InstancesLink({ resource }: { readonly resource: Resource }): ReactNode {
  const { context } = useCurrentObject()
  const { total, gap } = useObjectList(resource, '')
  const countLabel = pluralize(total, 'instance')
  const partialLabel = total === 0 ? 'Instances' : `At least ${countLabel}`
  return (
    <a href={urlFor.list(context, resource)} title={gap ?? undefined}>
      {gap === null ? countLabel : partialLabel}
    </a>
  )
}

function SchemaSection(): ReactNode {
  const { object } = useCurrentObject()
  const schemas = useMemo(() => getVersionSchemas(object), [object])
  const [selectedVersion, setSelectedVersion] = useState('')
  const [selectedBase, setSelectedBase] = useState('')
  const version = schemas.has(selectedVersion) ? selectedVersion : getStorageVersion(object)
  const base = schemas.has(selectedBase) && selectedBase !== version ? selectedBase : ''
  const schema = schemas.get(version)
  const rules = useMemo(() => collectValidationRules(schema), [schema])
  const differences = useMemo(
    () => (base === '' ? null : diffLines(compare(schemas.get(base) ?? {}, schema ?? {}))),
    [schemas, base, schema],
  )
  const options = [...schemas.keys()].map(id => ({ id, label: id }))
  const baseOptions = [{ id: '', label: 'none' }, ...options.filter(({ id }) => id !== version)]
  const controls = options.length > 1 && (
    <div className="wrapping-row">
      <Select label="Version" options={options} value={version} onChange={setSelectedVersion} />
      <Select label="Compare with" options={baseOptions} value={base} onChange={setSelectedBase} />
    </div>
  )
  return (
    <>
      <Section title="Schema" actions={controls}>
        {differences !== null ? (
          <div className={styles.diff}>
            <DiffView
              key={`${base} ${version}`}
              rows={differences}
              beforeLabel={base}
              afterLabel={version}
              emptyDetail="Both versions have the same schema."
            />
          </div>
        ) : getSchemaFields(schema).length === 0 ? (
          <p className="help-text">This version declares no fields.</p>
        ) : (
          <SchemaFields key={version} schema={schema} isRoot />
        )}
      </Section>
      <TableSection
        table={{
          title: `Validation rules of ${version}`,
          columns: ['Field', 'Rule', 'Message'],
          rows: rules.map(({ path, rule, message }) => [
            [codePart(path)],
            [codePart(rule)],
            [textPart(message)],
          ]),
        }}
      />
    </>
  )
}
