/** A native slider for a whole number, which fills its row. */
import type { ReactNode } from 'react';
import './slider.css';

interface SliderProps {
  readonly label: string;
  /** What a screen reader says instead of the number. */
  readonly valueText: string;
  readonly min: number;
  readonly max: number;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

export function Slider({ label, valueText, onChange, ...range }: SliderProps): ReactNode {
  return (
    <input
      type="range"
      className="slider"
      aria-label={label}
      aria-valuetext={valueText}
      {...range}
      onChange={({ target }) => onChange(target.valueAsNumber)}
    />
  );
}
