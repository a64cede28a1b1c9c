import './components/ui/base.css'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { startStores } from './platform/live/index.ts'
import { startNavigation } from './routing/index.ts'
import { ErrorBoundary, reportRendererError } from './shell/ErrorBoundary.tsx'
import { Shell } from './shell/Shell.tsx'

// Must run first, to remove the token from the URL before anything else reads it.
startStores()
startNavigation()

window.addEventListener('error', event => reportRendererError(event.error ?? event.message))
window.addEventListener('unhandledrejection', event => reportRendererError(event.reason))

const container = document.getElementById('root')
if (container === null) throw new Error('index.html has no #root element')
createRoot(container).render(
  <StrictMode>
    <ErrorBoundary isRoot>
      <Shell />
    </ErrorBoundary>
  </StrictMode>,
)
