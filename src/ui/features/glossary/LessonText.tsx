// Renders lesson text: plain at first, then with clickable glossary terms once the glossary has loaded.

import { lazyView, useHasIdled } from '../../base/lazy.ts'

const Marked = lazyView(async () => (await import('./Marked.tsx')).Marked, Plain)

export function LessonText({ text }: { readonly text: string }) {
  return useHasIdled() ? <Marked text={text} /> : <Plain text={text} />
}

function Plain({ text }: { readonly text: string }) {
  return <span>{text}</span>
}
