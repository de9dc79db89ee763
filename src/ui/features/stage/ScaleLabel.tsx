// The line that says that a run is a sample or a slice of its design. For a sample, it opens an explanation.

import { Button, Dialog, DialogTrigger, Popover } from 'react-aria-components'
import { useScaleLabel } from '../../state/hooks/useScaleLabel.ts'
import './scaleLabel.css'

export function ScaleLabel() {
  const label = useScaleLabel()
  if (label === null) return null
  if (!label.isSample) return <p className="scale-label">{label.text}</p>
  return (
    <DialogTrigger>
      <Button className="scale-label">{label.text}</Button>
      <Popover placement="bottom start" offset={6} className="popover">
        <Dialog className="scale-method" aria-label="How sampling works">
          <p>
            Netsplit traces a random sample of the requests. Every server still carries its real load, with
            its real workers and queue, so a sampled request waits as long as a real one would.
          </p>
          <p>
            In a large component, one simulated server stands for many. The hottest shards are simulated on
            their own.
          </p>
          <p>
            Rates, queues and totals are estimates for the full traffic. Rare harms, such as lost writes, are
            counted in the sample, which can miss them. A figure with too few samples is not shown.
          </p>
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}
