/**
 * An input for a number or time inside a goal sentence. Invalid text stays as typed, with an error
 * message.
 */
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getAmbiguousNumberError } from '../../lib/ambiguousNumberErrors';

interface Props {
  readonly label: string;
  readonly value: number;
  /** Formats the value while the user is not typing. */
  readonly format: (value: number) => string;
  /** Returns null for invalid input. */
  readonly parse: (text: string) => number | null;
  /** Describes what valid input looks like. */
  readonly errorMessage: string;
  readonly onChange: (value: number) => void;
}

export function InlineNumberField({
  label,
  value,
  format,
  parse,
  errorMessage,
  onChange,
}: Props): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const parsed = typed === null ? value : parse(typed);
  // If the value was changed elsewhere, show it instead of the stale typed text.
  const text = typed === null || (parsed !== null && parsed !== value) ? format(value) : typed;
  const isInvalid = parsed === null;
  return (
    <span className="goal__typed">
      <input
        className="field goal__figure"
        inputMode="text"
        autoComplete="off"
        aria-label={label}
        aria-invalid={isInvalid}
        {...(isInvalid && { 'aria-describedby': id })}
        value={text}
        onChange={(event) => {
          setTyped(event.target.value);
          const next = parse(event.target.value);
          if (next !== null && next !== value) onChange(next);
        }}
        onBlur={() => {
          if (!isInvalid) setTyped(null);
        }}
      />
      {isInvalid && (
        <span id={id} className="goal__problem" role="alert">
          {getAmbiguousNumberError(t, text) ?? errorMessage}
        </span>
      )}
    </span>
  );
}
