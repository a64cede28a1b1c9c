/** The settings view: appearance, kubeconfig files, contexts, editor, compare, shortcuts and storage. */
export { SettingsView } from './SettingsView.tsx'
