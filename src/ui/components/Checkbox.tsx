/** A labeled checkbox with a touch-sized target. */
import type { ReactNode } from 'react';
import './checkbox.css';

interface CheckboxProps {
  readonly label: string;
  readonly tip?: string;
  readonly checked: boolean;
  readonly onChange: (on: boolean) => void;
}

export function Checkbox({ label, tip, checked, onChange }: CheckboxProps): ReactNode {
  return (
    <label className="export__check" data-tip={tip}>
      <input
        type="checkbox"
        checked={checked}
        onChange={({ target }) => onChange(target.checked)}
      />
      {label}
    </label>
  );
}
