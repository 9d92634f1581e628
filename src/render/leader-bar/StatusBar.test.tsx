/** Tests the labels of one cluster's bar. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { StatusBar } from './StatusBar';

it.each([
  [null, 'strip.status.outage'],
  [400, 'strip.until'],
])('labels an outage that ends at %s with %s', (toUs, label) => {
  const box = { x: 0, width: 400, shownWidth: 400 };
  const segments = [{ ...box, kind: 'outage', nodes: [], fromUs: 0, toUs }] as const;
  const markup = renderToStaticMarkup(
    <svg>
      <StatusBar
        bar={{ segments, strips: [], stale: [], crowds: [], leaderWord: 'leader' }}
        words={{ t: String, say: String, instant: String, duration: String, axis: String }}
        y={0}
        height={22}
      />
    </svg>,
  );
  expect(markup).toContain(`>${label}</text>`);
});
