/** A labeled text field that filters out characters that a lesson document cannot contain. */
import type { ReactNode } from 'react';
import type { TextFieldProps } from '../../../components/forms/TextField';
import { TextField } from '../../../components/forms/TextField';
import { sanitizeLessonText } from '../drafts/lessonDraft';
import { MAX_DESCRIPTION_CODE_POINTS } from '../../../../scenario/limits';

interface Props extends Omit<TextFieldProps, 'onChange'> {
  readonly singleLine?: boolean;
  readonly onType: (text: string) => void;
}

export function LessonTextField({ singleLine = false, onType, ...props }: Props): ReactNode {
  const { maxLength = MAX_DESCRIPTION_CODE_POINTS } = props;
  return (
    <TextField
      {...props}
      {...(singleLine ? { autoComplete: 'off' } : { multiline: true })}
      layout="column"
      dir="auto"
      maxLength={maxLength}
      onChange={(text) => onType(sanitizeLessonText(text, maxLength))}
    />
  );
}
