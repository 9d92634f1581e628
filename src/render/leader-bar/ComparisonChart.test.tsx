/** Tests the labels of a comparison's bars. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { PlacedFault } from '../../drawing/leader-bar/faultLabels';
import { layOutFaultLabels } from '../../drawing/leader-bar/faultLabels';
import type { StatusBarLayout } from '../../drawing/leader-bar/statusBarLayout';
import { ComparisonBars } from './ComparisonChart';

const createOutage = (width: number): StatusBarLayout => ({
  segments: [{ kind: 'outage', nodes: [], x: 0, width, shownWidth: width, fromUs: 0, toUs: null }],
  strips: [],
  stale: [],
  crowds: [],
  headX: width,
  leaderWord: 'leader',
});

function listLabels(
  bars: readonly StatusBarLayout[],
  clockX: number,
  faults: readonly PlacedFault[] = [],
  widthPx = 600,
): readonly string[] {
  const markup = renderToStaticMarkup(
    <svg>
      <ComparisonBars
        {...{ bars, clockX, faults, spanUs: 500, widthPx }}
        words={{ t: String, say: String, instant: String, duration: String, axis: String }}
        shown={{ id: 'shown', width: 600 }}
      />
    </svg>,
  );
  return markup.match(/[^>]+(?=<\/text>)/g) ?? [];
}

it('labels a short and a long outage alike', () => {
  const labels = listLabels([120, 500].map(createOutage), 500);
  expect(labels.slice(0, 2)).toEqual(['strip.none', 'strip.none']);
});

it('leaves out the axis label that the playhead’s time would touch', () => {
  expect(listLabels([], 280)).toEqual(['0', '100', '300', '400']);
});

it('labels close faults on a phone, and numbers them if a label has no free place', () => {
  const labels = ['Leader cut off', 'Leader paused', 'Heal the network'];
  const markers = labels.map((label, at) => ({
    label,
    us: 60 + 50 * at,
    time: `${at} s`,
    isPending: false,
  }));
  const two = layOutFaultLabels(markers.toSpliced(1, 1), 500, 230);
  expect(listLabels([], 500, two.faults, 230).slice(0, 2)).toEqual([labels[0], labels[2]]);
  expect(two.key).toBe('');
  const three = layOutFaultLabels(markers, 500, 230);
  expect(listLabels([], 500, three.faults, 230).slice(0, 3)).toEqual(['1', '2', '3']);
  expect(three.key).toBe(
    '1. Leader cut off (0 s) · 2. Leader paused (1 s) · 3. Heal the network (2 s)',
  );
});
