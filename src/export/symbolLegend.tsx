/** The legend under an exported image that explains its event symbols. */
import type { ReactNode } from 'react';
import type { EventSymbol } from '../narration/key-events/keyEvent';
import { EVENT_SYMBOL_STYLES, EVENT_SYMBOLS_BY_SEVERITY } from '../narration/key-events/keyEvent';
import { KeyEventIcon } from '../render/leader-bar/KeyEventIcon';
import { estimateTextWidth } from '../drawing/fontMetrics';
import type { ExportTextFormatter } from './exportTextFormatter';

const TEXT_PX = 14;
const LINE_PX = 24;
const ENTRY_GAP_PX = 20;
const SYMBOL_PX = 20;

export interface SymbolLegend {
  readonly drawn: ReactNode;
  readonly height: number;
}

interface Entry {
  readonly name: string;
  readonly drawn: ReactNode;
  readonly text: string;
  /** The room for the symbol, if it needs another width than an event symbol. */
  readonly symbolPx?: number;
}

/** Draws a legend for the event symbols in `seen`. Any `extraEntries` are listed first. */
export function drawSymbolLegend(
  seen: ReadonlySet<EventSymbol>,
  { t }: ExportTextFormatter,
  width: number,
  extraEntries: readonly Entry[] = [],
): SymbolLegend {
  const symbols = EVENT_SYMBOLS_BY_SEVERITY.filter((sign) => seen.has(sign)).map((name) => ({
    name,
    text: t(`strip.${name}`),
    drawn: <KeyEventIcon look={EVENT_SYMBOL_STYLES[name]} x={6} />,
  }));
  let [x, line] = [0, 0];
  const placed = [...extraEntries, ...symbols].map((entry: Entry) => {
    const { symbolPx = SYMBOL_PX } = entry;
    const entryPx = symbolPx + estimateTextWidth(entry.text, TEXT_PX);
    if (x > 0 && x + entryPx > width) [x, line] = [0, line + 1];
    const place = { ...entry, symbolPx, x, y: (line + 0.5) * LINE_PX };
    x += entryPx + ENTRY_GAP_PX;
    return place;
  });
  return {
    height: placed.length === 0 ? 0 : (line + 1) * LINE_PX,
    drawn: placed.map(({ name, drawn, text, symbolPx, ...at }) => (
      <g key={name} transform={`translate(${at.x} ${at.y})`}>
        {drawn}
        <text x={symbolPx} y={5} fontSize={TEXT_PX} fill="var(--muted)">
          {text}
        </text>
      </g>
    )),
  };
}
