/** Text to copy, such as a share link. If the browser blocks copying, the user copies it from the field. */
import type { ReactNode, Ref } from 'react';
import { useRef, useState } from 'react';
import { Check, Copy } from 'lucide-react';
import { copyFieldToClipboard } from '../../lib/clipboard';
import './formField.css';

export type CopyFieldElement = HTMLInputElement & HTMLTextAreaElement;

interface CopyFieldProps {
  readonly ref: Ref<CopyFieldElement>;
  readonly label: string;
  /** Without it, the caller writes the text into the element just before copying. */
  readonly value?: string;
  /** Renders a text area of this height. */
  readonly rows?: number;
  /** A hidden field can still be copied. */
  readonly isHidden?: boolean;
}

export function CopyField({ label, isHidden = false, ...props }: CopyFieldProps): ReactNode {
  const Field = props.rows === undefined ? 'input' : 'textarea';
  return (
    <Field
      {...props}
      className={isHidden ? 'visually-hidden' : 'field mono copy-field'}
      aria-label={label}
      {...(isHidden && { 'aria-hidden': true, tabIndex: -1 })}
      readOnly
      onFocus={({ target }) => target.select()}
    />
  );
}

/** Spread `field` on a `CopyField`, and `button` on a `Button`. The result of copying is forgotten when `value` changes. */
export function useCopyField(value: string) {
  const ref = useRef<CopyFieldElement>(null);
  const [last, setLast] = useState<{ readonly value: string; readonly isCopied: boolean }>();
  const result = last?.value === value ? last.isCopied : null;
  const copy = (): void =>
    void copyFieldToClipboard(ref.current).then((isCopied) => setLast({ value, isCopied }));
  const isCopied = result === true;
  const button = { icon: isCopied ? Check : Copy, onPress: copy };
  return { field: { ref, value }, button, isCopied, isBlocked: result === false };
}
