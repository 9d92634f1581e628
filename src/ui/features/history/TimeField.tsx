/** The input for a command's time. Invalid text stays as typed, with an error message. */
import type { ReactNode, Ref } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../engine/protocol';
import { useApp } from '../../state/context/app';
import { instant, number } from '../../../i18n/format';
import { askedOf } from '../../lib/unclear';
import type { Typed } from './timeOf';
import { timeOf } from './timeOf';

/**
 * The time must not be after the open run's end, or before the start of the current lesson scene.
 */
export function useTimeOf(): (text: string) => Typed {
  const { session, stores } = useApp();
  return (text) => {
    const { standing } = stores.lesson.getState();
    return timeOf(text, session.scenario, standing?.run?.from?.us ?? 0);
  };
}

/** Formats a time at full precision, so that it parses back to the same value. */
export function timeWritten(us: Micros, language: string): string {
  return `${number(us / 1000, 3, language)} ms`;
}

interface Props {
  readonly label: string;
  readonly text: string;
  /** The validation error, or null if the time is valid or has not been submitted. */
  readonly refused: Extract<Typed, { ok: false }> | null;
  readonly onType: (text: string) => void;
  readonly ref?: Ref<HTMLInputElement>;
}

export function TimeField({ label, text, refused, onType, ref }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const id = useId();
  return (
    <>
      <input
        ref={ref}
        className="field done__time"
        autoComplete="off"
        aria-label={label}
        aria-invalid={refused !== null}
        {...(refused !== null && { 'aria-describedby': id })}
        value={text}
        onChange={(event) => onType(event.target.value)}
      />
      {refused !== null && (
        <p id={id} className="done__refused" role="alert">
          {askedOf(t, text) ?? t(refused.key, { time: instant(refused.us, i18n.language) })}
        </p>
      )}
    </>
  );
}
