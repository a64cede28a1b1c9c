import { Age } from '#renderer/components/ui/index.ts'
import type { MatchCondition } from '#shared/admission/model/conditions.ts'
import type { Setting } from '#shared/admission/model/setting.ts'
import type { FieldManager } from '#shared/kube/index.ts'
import { CelExpression } from './CelExpression.tsx'

interface SettingValueProps {
  readonly setting: Setting<string | number>
  readonly unit?: string
}

/** Shows a setting's value and marks it if it is the server's default. */
export function SettingValue({ setting, unit = '' }: SettingValueProps) {
  return (
    <>
      {setting.value === '' ? 'not set' : `${setting.value}${unit}`}
      {!setting.isExplicit && setting.value !== '' && <span className="secondary-text"> (default)</span>}
    </>
  )
}

/** Lists an object's three most recent field managers. */
export function FieldManagers({ managers }: { readonly managers: readonly FieldManager[] }) {
  if (managers.length === 0) return <span className="secondary-text">not recorded</span>
  return (
    <>
      {managers.slice(0, 3).map((entry, index) => (
        <span key={entry.manager}>
          {index > 0 && ', '}
          <span className="mono-text mono-name">{entry.manager}</span>
          {entry.writtenAt > 0 && (
            <span className="secondary-text">
              {' '}
              <Age since={entry.writtenAt} /> ago
            </span>
          )}
        </span>
      ))}
    </>
  )
}

export function MatchConditions({ conditions }: { readonly conditions: readonly MatchCondition[] }) {
  return (
    <ul className="column gap-3">
      {conditions.map(condition => (
        <li key={condition.name} className="stack gap-1">
          <span className="hint-text">
            Match condition <span className="mono-text mono-name">{condition.name}</span>
          </span>
          <CelExpression label={`Match condition ${condition.name}`} expression={condition.expression} />
        </li>
      ))}
    </ul>
  )
}

const maxNames = 12

/** Shows the first names and a count of the rest. */
export function NameList({ names }: { readonly names: readonly string[] }) {
  return (
    <span className="mono-text mono-name">
      {names.slice(0, maxNames).join(', ')}
      {names.length > maxNames && <span className="secondary-text"> and {names.length - maxNames} more</span>}
    </span>
  )
}
