/** Text and number fields. Other props, such as `maxLength` and `ref`, go to the input element. */
import type { ComponentProps, ReactNode } from 'react';
import { useState } from 'react';
import { Input, TextArea, TextField as AriaTextField } from 'react-aria-components';
import type { FormFieldProps } from './formField';
import { FieldParts, getFieldProps } from './formField';

type InputProps = ComponentProps<typeof Input>;

export interface TextFieldProps
  extends FormFieldProps, Omit<InputProps, keyof FormFieldProps | 'onChange'> {
  readonly value: string;
  /** Renders a text area, which takes only the props that it shares with an input. */
  readonly multiline?: boolean;
  /** Shown after the input, such as "ms". */
  readonly unit?: string | undefined;
  readonly onChange: (text: string) => void;
}

export function TextField(props: TextFieldProps): ReactNode {
  const { value, multiline, unit, onChange, 'aria-describedby': describedBy, ...others } = props;
  const { label, hideLabel, layout, hint, error, isInvalid, className, ...input } = others;
  const field = { label, hideLabel, layout, hint, error, isInvalid, className };
  return (
    <AriaTextField
      {...getFieldProps({ ...field, 'aria-describedby': describedBy })}
      value={value}
      onChange={onChange}
    >
      <FieldParts {...field}>
        {multiline ? (
          <TextArea {...(input as object)} className="field text-area" />
        ) : (
          <Input {...input} className="field" />
        )}
        {unit !== undefined && <span>{unit}</span>}
      </FieldParts>
    </AriaTextField>
  );
}

interface NumberFieldProps extends FormFieldProps {
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly allowsFractions?: boolean;
  readonly onChange: (value: number) => void;
}

/** Reports every valid number as it is typed. Invalid text stays until the field loses the focus. */
export function NumberField({
  value,
  allowsFractions = false,
  onChange,
  ...props
}: NumberFieldProps): ReactNode {
  const [typed, setTyped] = useState<string | null>(null);
  const isValid = (text: string): boolean => {
    const number = Number(text);
    const isInRange = text !== '' && number >= props.min && number <= props.max;
    return isInRange && (allowsFractions || Number.isInteger(number));
  };
  return (
    <TextField
      layout="row"
      className="number-field"
      {...props}
      type="number"
      step={allowsFractions ? 'any' : 1}
      isInvalid={typed !== null && !isValid(typed)}
      value={typed ?? String(value)}
      onChange={(text) => {
        setTyped(text);
        if (isValid(text)) onChange(Number(text));
      }}
      onBlur={() => setTyped(null)}
    />
  );
}
