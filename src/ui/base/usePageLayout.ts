// Chooses one of three page layouts from the window width, so that components need not measure the width themselves.

import { useSyncExternalStore } from 'react'

export type PageLayout = 'wide' | 'narrow' | 'phone'

// The queries match only screens, so printing always uses the wide layout.
const narrow = matchMedia('screen and (max-width: 1099px)')
const phone = matchMedia('screen and (max-width: 640px)')

function subscribe(listener: () => void): () => void {
  narrow.addEventListener('change', listener)
  phone.addEventListener('change', listener)
  return () => {
    narrow.removeEventListener('change', listener)
    phone.removeEventListener('change', listener)
  }
}

export function usePageLayout(): PageLayout {
  return useSyncExternalStore(subscribe, () => (phone.matches ? 'phone' : narrow.matches ? 'narrow' : 'wide'))
}
