import { types } from '../check/types.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import { StringList } from '../values/containers.ts'
import { OpaqueValue, OptionalValue, type Result } from '../values/value.ts'
import { patternCost, shallowSize, unitCost } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'
import { type Format, formats } from './formats.ts'

const formatType = types.struct('kubernetes.NamedFormat')
const { string } = types

class FormatValue extends OpaqueValue {
  readonly type = formatType
  readonly format: Format

  constructor(format: Format) {
    super()
    this.format = format
  }

  equals(other: OpaqueValue): boolean {
    return other instanceof FormatValue && this.format.name === other.format.name
  }

  override toString(): string {
    return this.format.name
  }
}

/** Returns `optional.none()` for valid text, or the list of errors. */
function validate({ format }: FormatValue, text: string): Result {
  const errors = format.validate(text)
  return errors.length === 0 ? OptionalValue.none : OptionalValue.of(new StringList(errors))
}

/** Every format is charged as a regex match of its nominal pattern size. */
const validateCost: CostFunction = ([value, text]) =>
  value instanceof FormatValue ? patternCost(shallowSize(text), value.format.patternSize) : 1

export const formatFunctions: readonly FunctionDefinition[] = [
  ...[...formats].map(([name, format]) => {
    const value = new FormatValue(format)
    return globalFunction(`format.${name}`, [], formatType, () => value)
  }),
  globalFunction(
    'format.named',
    [string],
    types.optional(formatType),
    (name: string) => {
      const format = formats.get(name)
      return format === undefined ? OptionalValue.none : OptionalValue.of(new FormatValue(format))
    },
    unitCost,
  ),
  memberFunction('validate', [formatType, string], types.optional(types.list(string)), validate, {
    cost: validateCost,
    hasDynamicCost: true,
  }),
]
