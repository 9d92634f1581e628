/** A labeled checkbox with a touch-sized target. */
import type { ReactNode } from 'react';
import './check.css';

interface CheckProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly onTurn: (on: boolean) => void;
}

export function Check({ label, isOn, onTurn }: CheckProps): ReactNode {
  return (
    <label className="export__check">
      <input type="checkbox" checked={isOn} onChange={({ target }) => onTurn(target.checked)} />
      {label}
    </label>
  );
}
