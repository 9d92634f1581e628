/** A labeled text field that filters out characters that a lesson document cannot contain. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { typed } from './draft';

interface Props {
  readonly label: string;
  readonly value: string;
  readonly most: number;
  readonly short?: boolean;
  readonly placeholder?: string;
  /** Exposes the label to screen readers only, for fields whose purpose is already visible. */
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
