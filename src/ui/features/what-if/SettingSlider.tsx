/** A labeled slider that marks its original value, and fills the way from there. */
import type { CSSProperties, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatDuration } from '../../../lib/textFormats';
import type { Slider as Range } from '../../../session/whatIf/settings';
import { Slider } from '../../components/forms/Slider';

const ROUND_TIMES = [0.1, 1, 10, 100, 1000, 10_000].flatMap((scale) =>
  [10, 15, 20, 30, 40, 50, 70].map((step) => (step * scale) / 10),
);

/** Times grow by a factor, so that both ends of a wide range can be set. */
function listStops({ value, min, max }: Range, isTime: boolean): number[] {
  const all = isTime ? ROUND_TIMES : Array.from({ length: max }, (_, count) => count);
  const inside = all.filter((stop) => stop > min && stop < max);
  return [...new Set([min, ...inside, value, max])].sort((a, b) => a - b);
}

interface Props {
  readonly label: string;
  readonly original: Range;
  readonly value: number | undefined;
  readonly isTime: boolean;
  readonly onChange: (value: number) => void;
}

export function SettingSlider(props: Props): ReactNode {
  const { label, original, value = original.value, isTime } = props;
  const { t } = useTranslation();
  const stops = listStops(original, isTime);
  const last = stops.length - 1;
  const [mark, at] = [stops.indexOf(original.value), stops.findLastIndex((stop) => stop <= value)];
  const [before, now] = [original.value, value].map((n) => (isTime ? formatDuration(n) : `${n}`));
  const isChanged = value !== original.value;
  return (
    <div
      className="what-if__slider"
      data-changed={isChanged}
      style={{ '--mark': mark / last, '--at': at / last } as CSSProperties}
    >
      <p aria-hidden>
        {label}
        <span>
          {isChanged && `${before} → `}
          <b>{now}</b>
        </span>
      </p>
      <Slider
        label={label}
        valueText={isChanged ? t('whatIf.changedValue', { now, before }) : now!}
        min={0}
        max={last}
        value={at}
        onChange={(index) => props.onChange(stops[index]!)}
      />
    </div>
  );
}
