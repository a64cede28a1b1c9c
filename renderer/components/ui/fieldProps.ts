/** Returns a function that gives the `value` and `onChange` props for one field of an object. */
export function fieldProps<T extends object>(object: T, onChange: (next: T) => void) {
  return <Field extends keyof T>(field: Field) => ({
    value: object[field],
    onChange: (value: T[Field]) => onChange({ ...object, [field]: value }),
  })
}
