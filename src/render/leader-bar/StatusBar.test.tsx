/** Tests the labels of one cluster's bar. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { StatusBar } from './StatusBar';

function renderOutage(toUs: number | null, headX: number): string {
  const box = { x: 0, width: 400, shownWidth: 400 };
  const segments = [{ ...box, kind: 'outage', nodes: [], fromUs: 0, toUs }] as const;
  return renderToStaticMarkup(
    <svg>
      <StatusBar
        bar={{ segments, strips: [], stale: [], crowds: [], headX, leaderWord: 'leader' }}
        words={{ t: String, say: String, instant: String, duration: String, axis: String }}
        y={0}
        height={22}
      />
    </svg>,
  );
}

it.each([
  [null, 'strip.status.outage'],
  [400, 'strip.until'],
])('labels an outage that ends at %s with %s', (toUs, label) => {
  expect(renderOutage(toUs, 400)).toContain(`>${label}</text>`);
});

it.each([
  [50, 58],
  [300, 8],
])('with the playhead’s marker at %i px, starts the label at %i px', (headX, x) => {
  expect(renderOutage(null, headX)).toContain(`<text class="strip__nobody" x="${x}"`);
});
