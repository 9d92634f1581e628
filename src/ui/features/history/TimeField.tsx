/** The time at which something is done, typed; what makes no sense stays as it was typed, and is told why. */
import type { ReactNode, Ref } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../engine/protocol';
import { useApp } from '../../state/context/app';
import { instant, number } from '../../../i18n/format';
import { askedOf } from '../../lib/unclear';
import type { Typed } from './timeOf';
import { timeOf } from './timeOf';

/** Reads a typed time by the run that is open: it can be no later than its end, nor before a scene that stands. */
export function useTimeOf(): (text: string) => Typed {
  const { session, stores } = useApp();
  return (text) => {
    const { standing } = stores.lesson.getState();
    return timeOf(text, session.scenario, standing?.run?.from?.us ?? 0);
  };
}

/** A time exactly, as one would type it. */
export function timeWritten(us: Micros, language: string): string {
  return `${number(us / 1000, 3, language)} ms`;
}

interface Props {
  readonly label: string;
  readonly text: string;
  /** Why it cannot be; null: it can, or nobody has asked. */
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
