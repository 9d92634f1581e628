/** The label, hint and error that `Select` and the text fields share. */
import type { ReactNode } from 'react';
import { Label, Text } from 'react-aria-components';
import './formField.css';

export interface FormFieldProps {
  readonly label: string;
  /** Gives the label to screen readers only, for a field whose purpose is already visible. */
  readonly hideLabel?: boolean | undefined;
  /**
   * `column` puts the label above the control, and `row` before it. With `cells`, the parent lays
   * out both. Defaults to `column`, or to `cells` if the label is hidden.
   */
  readonly layout?: 'column' | 'row' | 'cells' | undefined;
  /** A description shown after the control. */
  readonly hint?: string | undefined;
  /** Why the value is invalid, or null if it is valid. */
  readonly error?: string | null | undefined;
  /** Marks the field invalid when its error is shown elsewhere. */
  readonly isInvalid?: boolean | undefined;
  readonly 'aria-describedby'?: string | undefined;
  readonly className?: string | undefined;
}

/** The props of the React Aria component around `FieldParts`. */
export function getFieldProps(props: FormFieldProps) {
  const { label, hideLabel, layout = hideLabel ? 'cells' : 'column', className = '' } = props;
  const { error = null, isInvalid = error !== null, 'aria-describedby': describedBy } = props;
  return {
    className: `form-field form-field--${layout} ${className}`.trim(),
    isInvalid,
    // With native validation, the browser would block the form and show a message of its own.
    validationBehavior: 'aria' as const,
    ...(hideLabel && { 'aria-label': label }),
    ...(describedBy !== undefined && { 'aria-describedby': describedBy }),
  };
}

export function FieldParts(props: FormFieldProps & { readonly children: ReactNode }): ReactNode {
  const { label, hideLabel, hint, error = null, children } = props;
  return (
    <>
      {!hideLabel && <Label className="form-field__label">{label}</Label>}
      {children}
      {error !== null && (
        <Text slot="errorMessage" className="form-field__error" role="alert">
          {error}
        </Text>
      )}
      {hint !== undefined && (
        <Text slot="description" className="form-field__hint">
          {hint}
        </Text>
      )}
    </>
  );
}
