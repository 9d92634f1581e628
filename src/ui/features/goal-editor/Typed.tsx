/**
 * An input for a number or time inside a goal sentence. Invalid text stays as typed, with an error
 * message.
 */
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { askedOf } from '../../lib/unclear';

interface Props {
  readonly label: string;
  readonly value: number;
  /** Formats the value while the user is not typing. */
  readonly write: (value: number) => string;
  /** Returns null for invalid input. */
  readonly read: (text: string) => number | null;
  /** Describes what valid input looks like. */
  readonly problem: string;
  readonly onChange: (value: number) => void;
}

export function Typed({ label, value, write, read, problem, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const meant = typed === null ? value : read(typed);
  // If the value was changed elsewhere, show it instead of the stale typed text.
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
