import './components/ui/base.css'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { engine } from './platform/bridge/index.ts'
import { startStores } from './platform/live/index.ts'
import { currentAddress, startNavigation } from './routing/index.ts'
import { ErrorBoundary, reportRendererError } from './shell/ErrorBoundary.tsx'
import { Shell } from './shell/Shell.tsx'

// Must run first, to remove the token from the URL before anything else reads it.
startStores()
startNavigation()

// `npm run dev` reloads the page when it restarts the engine, and a new engine has no open context.
if (import.meta.hot) {
  const address = currentAddress()
  if ('context' in address) void engine.call('contexts.open', { context: address.context })
}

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
