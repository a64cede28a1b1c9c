import './components/ui/base.css'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { startStores } from './platform/live/index.ts'
import { startNavigation } from './routing/index.ts'
import { Fault, reportFault } from './shell/Fault.tsx'
import { Shell } from './shell/Shell.tsx'

// Must run first, to remove the token from the URL before anything else reads it.
startStores()
startNavigation()

window.addEventListener('error', event => reportFault(event.error ?? event.message))
window.addEventListener('unhandledrejection', event => reportFault(event.reason))

const place = document.getElementById('root')
if (place === null) throw new Error('index.html has no #root element')
createRoot(place).render(
  <StrictMode>
    <Fault isWhole>
      <Shell />
    </Fault>
  </StrictMode>,
)
