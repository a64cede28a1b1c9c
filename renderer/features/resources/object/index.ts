/**
 * The live page of an object of any kind, with its summary, YAML, map, history, field managers and events.
 */
export { ObjectView, type ObjectViewProps } from './ObjectView.tsx'
