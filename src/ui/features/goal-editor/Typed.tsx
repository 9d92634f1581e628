/** A field for a figure or a time. What makes no sense stays as it was typed, with a word on what would. */
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { askedOf } from '../../lib/unclear';

interface Props {
  readonly label: string;
  readonly value: number;
  /** As it stands in the field until somebody types. */
  readonly write: (value: number) => string;
  /** Null: it makes no sense. */
  readonly read: (text: string) => number | null;
  /** What would make sense. */
  readonly problem: string;
  readonly onChange: (value: number) => void;
}

export function Typed({ label, value, write, read, problem, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const meant = typed === null ? value : read(typed);
  // The value was changed elsewhere: what was typed is no longer it.
  const text = typed === null || (meant !== null && meant !== value) ? write(value) : typed;
  const isWrong = meant === null;
  return (
    <span className="goal__typed">
      <input
        className="field goal__figure"
        inputMode="text"
        autoComplete="off"
        aria-label={label}
        aria-invalid={isWrong}
        {...(isWrong && { 'aria-describedby': id })}
        value={text}
        onChange={(event) => {
          setTyped(event.target.value);
          const next = read(event.target.value);
          if (next !== null && next !== value) onChange(next);
        }}
        onBlur={() => {
          if (!isWrong) setTyped(null);
        }}
      />
      {isWrong && (
        <span id={id} className="goal__problem" role="alert">
          {askedOf(t, text) ?? problem}
        </span>
      )}
    </span>
  );
}
