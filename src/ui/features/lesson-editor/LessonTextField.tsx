/** A labeled text field that filters out characters that a lesson document cannot contain. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { sanitizeLessonText } from './lessonDraft';

interface Props {
  readonly label: string;
  readonly value: string;
  readonly maxLength: number;
  readonly singleLine?: boolean;
  readonly placeholder?: string;
  /** Exposes the label to screen readers only, for fields whose purpose is already visible. */
  readonly hideLabel?: boolean;
  readonly onType: (text: string) => void;
}

export function LessonTextField({
  label,
  value,
  maxLength,
  singleLine = false,
  placeholder,
  hideLabel = false,
  onType,
}: Props): ReactNode {
  const id = useId();
  const inputProps = {
    id,
    value,
    maxLength,
    dir: 'auto',
    className: 'field',
    ...(placeholder !== undefined && { placeholder }),
  };
  return (
    <div className="writing__field">
      <label htmlFor={id} className={hideLabel ? 'visually-hidden' : 'writing__label'}>
        {label}
      </label>
      {singleLine ? (
        <input
          {...inputProps}
          autoComplete="off"
          onChange={(event) => onType(sanitizeLessonText(event.target.value, maxLength))}
        />
      ) : (
        <textarea
          {...inputProps}
          rows={2}
          onChange={(event) => onType(sanitizeLessonText(event.target.value, maxLength))}
        />
      )}
    </div>
  );
}
