/**
 * Columns and cells for objects whose server gives no Table: Name and Age, or the printer
 * columns of a CustomResourceDefinition. Also the Kubernetes dialect of JSONPath.
 */
export { csvLine } from './csv.ts'
export { findAll, findFirst, type JsonPath, JsonPathError, parseJsonPath } from './jsonPath.ts'
export { defaultPrinter, type Printer, printerOf } from './printer.ts'
export { evaluateTemplate, parseTemplate, type Template } from './template.ts'
