/** A text field that applies its text on Enter, or when it is left. Refused text stays, with the reason. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { TextField } from '../../components/forms/TextField';

interface DraftFieldProps {
  /** The index of the edited command. A key would cost the focus when a move changes the index. */
  readonly command: number;
  readonly label: string;
  readonly value: string;
  readonly unit?: string | undefined;
  /** Returns why the text is refused, or null. */
  readonly onApply: (text: string) => string | null;
}

interface Draft {
  readonly command: number;
  readonly text: string;
  readonly error: string | null;
}

export function DraftField({ command, label, value, unit, onApply }: DraftFieldProps): ReactNode {
  const [draft, setDraft] = useState<Draft | null>(null);
  if (draft !== null && draft.command !== command) setDraft(null);
  const apply = (): void => {
    if (draft === null) return;
    const error = draft.text === value ? null : onApply(draft.text);
    setDraft(error === null ? null : { ...draft, error });
  };
  return (
    <TextField
      className="fault-editor__field"
      layout="row"
      label={label}
      unit={unit}
      autoComplete="off"
      value={draft?.text ?? value}
      error={draft?.error}
      onChange={(text) => setDraft({ command, text, error: null })}
      onBlur={apply}
      onKeyDown={({ key }) => key === 'Enter' && apply()}
    />
  );
}
