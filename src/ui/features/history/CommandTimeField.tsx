/** The input for a command's time. Invalid text stays as typed, with an error message. */
import type { ReactNode, Ref } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../engine/protocol';
import { useApp } from '../../state/context/appContext';
import { formatTime, formatNumber } from '../../../i18n/formatNumbersAndTimes';
import { getAmbiguousNumberError } from '../../lib/ambiguousNumberErrors';
import type { ParsedCommandTime } from './parseCommandTime';
import { parseCommandTime } from './parseCommandTime';
import { appendTimeUnit } from '../../../i18n/timeUnit';
import { TextField } from '../../components/TextField';

/**
 * Returns a parser for a command's time. The parser rejects times after the end of the run or
 * before the start of the current lesson step.
 */
export function useCommandTimeParser(): (text: string) => ParsedCommandTime {
  const { session, stores } = useApp();
  return (text) => {
    const { active } = stores.lesson.getState();
    return parseCommandTime(text, session.scenario, active?.run?.from?.us ?? 0);
  };
}

/** Formats a time at full precision, so that it parses back to the same value. */
export function formatExactTime(us: Micros, language: string): string {
  return appendTimeUnit(formatNumber(us / 1000, 3, language), language);
}

interface Props {
  readonly label: string;
  readonly text: string;
  /** The validation error, or null if the time is valid or has not been submitted. */
  readonly error: Extract<ParsedCommandTime, { ok: false }> | null;
  readonly onType: (text: string) => void;
  readonly ref?: Ref<HTMLInputElement>;
}

export function CommandTimeField({ label, text, error, onType, ref }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const message =
    error &&
    (getAmbiguousNumberError(t, text) ??
      t(error.key, { time: formatTime(error.us, i18n.language) }));
  return (
    <TextField
      ref={ref ?? null}
      label={label}
      hideLabel
      className="done__time"
      autoComplete="off"
      error={message}
      value={text}
      onChange={onType}
    />
  );
}
