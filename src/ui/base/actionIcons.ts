// One icon per kind of action, shared by the toolbar, the "What happened" panel and the timeline.

import {
  Clock,
  Cross,
  Eye,
  type LucideIcon,
  Pause,
  Pencil,
  Scissors,
  Settings2,
  TrendingDown,
  TrendingUp,
  X,
  Zap,
} from 'lucide-react'
import type { RequestTool } from '../../kit/sandbox/sandbox.ts'
import type { ActionAccount } from '../../lab/explain/account/picture.ts'

export const REQUEST_ICONS: Readonly<Record<RequestTool['icon'], LucideIcon>> = {
  write: Pencil,
  read: Eye,
  more: TrendingUp,
  less: TrendingDown,
}

const ACTION_ICONS: Readonly<Partial<Record<ActionAccount['kind'], LucideIcon>>> = {
  crash: Zap,
  pause: Pause,
  cut: Scissors,
  slow: Clock,
  slowDisk: Clock,
  latency: Clock,
  hold: Clock,
  degrade: Zap,
  loss: X,
  message: X,
  tell: Pencil,
  heal: Cross,
  restart: Cross,
  resume: Cross,
}

export function iconOf({ kind }: ActionAccount): LucideIcon {
  return ACTION_ICONS[kind] ?? Settings2
}
