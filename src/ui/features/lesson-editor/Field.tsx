/** A text that is written, with its name above it; what cannot stand in a document never gets in. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { typed } from './draft';

interface Props {
  readonly label: string;
  readonly value: string;
  /** Most characters. */
  readonly most: number;
  /** One line only. */
  readonly short?: boolean;
  readonly placeholder?: string;
  /** The name is only heard: what it is stands before it anyway. */
  readonly plain?: boolean;
  readonly onType: (text: string) => void;
}

export function Field({
  label,
  value,
  most,
  short = false,
  placeholder,
  plain = false,
  onType,
}: Props): ReactNode {
  const id = useId();
  const given = {
    id,
    value,
    maxLength: most,
    dir: 'auto',
    className: 'field',
    ...(placeholder !== undefined && { placeholder }),
  };
  return (
    <div className="writing__field">
      <label htmlFor={id} className={plain ? 'visually-hidden' : 'writing__label'}>
        {label}
      </label>
      {short ? (
        <input
          {...given}
          autoComplete="off"
          onChange={(event) => onType(typed(event.target.value, most))}
        />
      ) : (
        <textarea
          {...given}
          rows={2}
          onChange={(event) => onType(typed(event.target.value, most))}
        />
      )}
    </div>
  );
}
