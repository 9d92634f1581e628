/** A labeled text field that filters out characters that a lesson document cannot contain. */
import type { ReactNode } from 'react';
import type { TextFieldProps } from '../../components/TextField';
import { TextField } from '../../components/TextField';
import { sanitizeLessonText } from './lessonDraft';

interface Props extends Omit<TextFieldProps, 'onChange'> {
  readonly maxLength: number;
  readonly singleLine?: boolean;
  readonly onType: (text: string) => void;
}

export function LessonTextField({ singleLine = false, onType, ...props }: Props): ReactNode {
  return (
    <TextField
      {...props}
      {...(singleLine ? { autoComplete: 'off' } : { multiline: true })}
      layout="column"
      dir="auto"
      onChange={(text) => onType(sanitizeLessonText(text, props.maxLength))}
    />
  );
}
