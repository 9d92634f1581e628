/** A native `<select>` used inside a goal sentence, with a label for screen readers. */
import type { ReactNode } from 'react';

export interface InlineSelectOption {
  readonly value: string;
  readonly words: string;
}

interface Props {
  readonly label: string;
  readonly value: string;
  readonly options: readonly InlineSelectOption[];
  readonly onPick: (value: string) => void;
}

export function InlineSelect({ label, value, options, onPick }: Props): ReactNode {
  return (
    <select
      className="field goal__pick"
      aria-label={label}
      value={value}
      onChange={(event) => onPick(event.target.value)}
    >
      {options.map((one) => (
        <option key={one.value} value={one.value}>
          {one.words}
        </option>
      ))}
    </select>
  );
}
