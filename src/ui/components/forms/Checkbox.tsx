/** Labeled checkboxes and radio buttons. Other props, such as `disabled`, go to the native input. */
import type { ComponentProps, ReactNode } from 'react';
import { useId } from 'react';
import './checkbox.css';

interface CheckboxProps extends Omit<ComponentProps<'input'>, 'onChange' | 'children'> {
  readonly label: ReactNode;
  readonly tip?: string;
  readonly checked: boolean;
  readonly onChange: (on: boolean) => void;
}

export function Checkbox(props: CheckboxProps): ReactNode {
  const { label, tip, className = '', onChange, ...input } = props;
  return (
    <label className={`choice ${className}`.trim()} data-tip={tip}>
      <input type="checkbox" {...input} onChange={({ target }) => onChange(target.checked)} />
      {label}
    </label>
  );
}

/** One radio button, for a group whose buttons are not side by side. They must share a `name`. */
export function Radio(props: CheckboxProps & { readonly name: string }): ReactNode {
  return <Checkbox {...props} type="radio" />;
}

interface RadioGroupProps<Value> {
  readonly label: string;
  readonly options: readonly { readonly value: Value; readonly label: string }[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export function RadioGroup<Value extends string>(props: RadioGroupProps<Value>): ReactNode {
  const name = useId();
  return (
    <div className="row row--loose" role="radiogroup" aria-label={props.label}>
      {props.options.map(({ value, label }) => (
        <Radio
          key={value}
          name={name}
          label={label}
          checked={value === props.value}
          onChange={() => props.onChange(value)}
        />
      ))}
    </div>
  );
}
