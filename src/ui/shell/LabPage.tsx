// The lab in one of its three shapes. Regions stand where the picture of the page puts them; what they hold is theirs.

import { useEffect } from 'react'
import { later } from '../hooks/later.ts'
import { useStore } from '../hooks/store.ts'
import { useShape } from '../hooks/useShape.ts'
import { useLabPart, useViewPart } from '../hooks/workspace.ts'
import { speaking } from '../present/present.ts'
import { WideLab } from './layouts/WideLab.tsx'
import { WhenLoaded } from './WhenLoaded.tsx'

const NarrowLab = later(() => import('./layouts/NarrowLab.tsx').then((m) => ({ default: m.NarrowLab })))
const PhoneLab = later(() => import('./layouts/PhoneLab.tsx').then((m) => ({ default: m.PhoneLab })))
const SpeakerPage = later(() =>
  import('../present/SpeakerPage.tsx').then((m) => ({ default: m.SpeakerPage })),
)

const LABS = { wide: WideLab, narrow: NarrowLab, phone: PhoneLab }

/** A phone fetches its lab while the worker computes the first run. A failure is told when the lab is shown. */
export function usePhoneLabAhead(): void {
  const isPhone = useShape() === 'phone'
  useEffect(() => {
    if (isPhone) import('./layouts/PhoneLab.tsx').catch(() => {})
  }, [isPhone])
}

export function LabPage() {
  const Lab = LABS[useShape()]
  const { talk } = useStore(speaking)
  const isHanded = useLabPart((state) => state.isHanded)
  return (
    <>
      <WhenLoaded>{talk === null || isHanded ? <Lab /> : <SpeakerPage talk={talk} />}</WhenLoaded>
      <Notice />
    </>
  )
}

export function Notice() {
  const notice = useViewPart((view) => view.notice)
  return (
    <output className="notice" data-empty={notice === '' || undefined}>
      {notice}
    </output>
  )
}
