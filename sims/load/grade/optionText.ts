// Words an option for a brief or a scorecard, where it is read and never parsed.

import type { OptionSpec, OptionValue } from '../../../src/design/index.ts'
import { formatOption } from '../../../src/design/options/match.ts'
import { formatQuantity } from '../../../src/design/options/quantity.ts'
import { formatThousands } from '../../../src/kit/index.ts'

export function describeOption(spec: OptionSpec, value: OptionValue): string {
  return formatOption(spec, value, (type, amount) =>
    formatQuantity(type, amount).replace(/^\d{4,}/, (digits) => formatThousands(Number(digits))),
  )
}
