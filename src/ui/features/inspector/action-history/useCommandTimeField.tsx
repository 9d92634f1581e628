/** The input for a command's time. Invalid text stays as typed, with an error message. */
import type { FormEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { useRef, useState } from 'react';
import type { Micros } from '../../../../engine/protocol';
import { useApp } from '../../../state/context/appContext';
import { formatNumber } from '../../../../i18n/formatNumber';
import { getAmbiguousNumberError } from '../../../lib/ambiguousNumberErrors';
import { parseCommandTime } from './parseCommandTime';
import { TextField } from '../../../components/forms/TextField';
import { appendTimeUnit } from '../../../../lib/textFormats';
import { useTimeFormatter } from '../../../../i18n/initTranslations';

/**
 * Returns the field, which shows `us` until it is edited, and the submit handler for its form. It
 * rejects times after the end of the run or before the start of the current lesson step.
 */
export function useCommandTimeField(label: string, us: Micros, onSubmit: (us: Micros) => void) {
  const { t, i18n } = useTranslation();
  const times = useTimeFormatter();
  const { session, guide } = useApp();
  const ref = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  // At full precision, the time parses back to the same value.
  const formatted = appendTimeUnit(formatNumber(us / 1000, 3, i18n.language), times.unit);
  const text = typed ?? formatted;
  const edit = (next: string | null): void => {
    setTyped(next);
    setError(null);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const parsed = parseCommandTime(text, session.scenario, guide.getState().start?.us ?? 0);
    if (!parsed.ok) {
      const time = times.instant(parsed.us);
      return setError(getAmbiguousNumberError(t, text) ?? t(parsed.key, { time }));
    }
    edit(null);
    onSubmit(parsed.us);
  };
  const field = (
    <TextField
      ref={ref}
      label={label}
      hideLabel
      className="done__time"
      autoComplete="off"
      error={error}
      value={text}
      onChange={edit}
    />
  );
  return { field, ref, submit, isEdited: text !== formatted };
}
