/** The legend under an exported image that explains its event symbols. */
import type { ReactNode } from 'react';
import type { Sign } from '../narration/beat';
import { SIGNS, SIGN_NAMES } from '../narration/beat';
import { MarkGlyph } from '../render/leader-bar/MarkGlyph';
import { textWidth } from '../scene/fontMetrics';
import type { Speech } from './speech';

const TEXT_PX = 14;
const LINE_PX = 24;
const BETWEEN_PX = 20;
const DRAWING_PX = 20;

export interface SignKey {
  readonly drawn: ReactNode;
  readonly height: number;
}

interface Entry {
  readonly name: string;
  readonly drawn: ReactNode;
  readonly text: string;
}

/** `extraEntries` are listed before the symbols. */
export function signKey(
  seen: ReadonlySet<Sign>,
  { t }: Speech,
  width: number,
  others: readonly Entry[] = [],
): SignKey {
  const signs = SIGN_NAMES.filter((sign) => seen.has(sign)).map((name) => ({
    name,
    text: t(`strip.${name}`),
    drawn: <MarkGlyph look={SIGNS[name]} x={6} />,
  }));
  let [x, line] = [0, 0];
  const placed = [...others, ...signs].map((entry) => {
    const room = DRAWING_PX + textWidth(entry.text, TEXT_PX);
    if (x > 0 && x + room > width) [x, line] = [0, line + 1];
    const place = { ...entry, x, y: (line + 0.5) * LINE_PX };
    x += room + BETWEEN_PX;
    return place;
  });
  return {
    height: placed.length === 0 ? 0 : (line + 1) * LINE_PX,
    drawn: placed.map(({ name, drawn, text, ...at }) => (
      <g key={name} transform={`translate(${at.x} ${at.y})`}>
        {drawn}
        <text x={DRAWING_PX} y={5} fontSize={TEXT_PX} fill="var(--muted)">
          {text}
        </text>
      </g>
    )),
  };
}
