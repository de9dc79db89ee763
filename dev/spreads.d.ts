import type { Plugin } from 'vite'

export function withQuickSpreads(code: string): string
export const quickSpreads: Plugin
