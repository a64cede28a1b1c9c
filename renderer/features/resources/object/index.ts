/** The live page of any object: its summary, YAML, map, history, field managers and events. */
export { ObjectView, type ObjectViewProps } from './ObjectView.tsx'
