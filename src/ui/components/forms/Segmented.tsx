/** A row of buttons of which at most one is pressed. */
import type { ReactNode } from 'react';
import type { ButtonProps } from '../Button';
import { Button } from '../Button';
import './segmented.css';

interface Segment<Id> extends Pick<ButtonProps, 'icon' | 'tip' | 'disabledReason'> {
  readonly id: Id;
  readonly label: string;
}

interface SegmentedProps<Id> {
  readonly label: string;
  readonly segments: readonly Segment<Id>[];
  readonly selected: Id | null;
  /** Also called for the segment that is already selected. */
  readonly onSelect: (id: Id) => void;
}

export function Segmented<Id extends string>(props: SegmentedProps<Id>): ReactNode {
  return (
    <div className="segments" role="group" aria-label={props.label}>
      {props.segments.map(({ id, label, ...button }) => (
        <Button
          key={id}
          {...button}
          pressed={id === props.selected}
          onPress={() => props.onSelect(id)}
        >
          {label}
        </Button>
      ))}
    </div>
  );
}
