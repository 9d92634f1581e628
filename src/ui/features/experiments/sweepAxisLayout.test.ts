/** Tests where the values of a sweep stand on the axis. */
import { expect, it } from 'vitest';
import type { Json } from '../../../engine/protocol';
import type { SweepTick } from './sweepAxisLayout';
import { layOutSweepAxis } from './sweepAxisLayout';

const layOut = (...values: Json[]): readonly SweepTick[] =>
  layOutSweepAxis(
    values.map((value) => ({ value, label: 'xx' })),
    332,
  );

it.each<[Json[], number[]]>([
  [
    [16, 4, 8],
    [16, 116, 316],
  ],
  [
    [
      [100, 110],
      [100, 120],
      [100, 140],
    ],
    [16, 116, 316],
  ],
  [
    ['a', 'b', 'c'],
    [16, 166, 316],
  ],
  [[5], [166]],
])('places %j at %j', (values, xs) => {
  expect(layOut(...values).map(({ x }) => Math.round(x))).toEqual(xs);
});

it('leaves out labels that would overlap', () => {
  expect(layOut(1, 2, 100).map(({ hasRoom }) => hasRoom)).toEqual([true, false, true]);
});
