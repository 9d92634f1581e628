/** The parts that several sections of Settings share. */
import type { ReactNode } from 'react';
import type { SelectProps } from '../../components/forms/Select';
import { Select } from '../../components/forms/Select';

export function SettingsSection(props: {
  readonly title: string;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <section className="stack stack--loose stack--start setup__part" aria-label={props.title}>
      <h3>{props.title}</h3>
      {props.children}
    </section>
  );
}

export function SettingsSelect<const Value>(props: SelectProps<Value>): ReactNode {
  return <Select layout="row" className="setup__line" {...props} />;
}
