/** Tests `MapBySendIndex` against a plain `Map` under random operations. */
import { expect, it } from 'vitest';
import { RandomStream } from '../../lib/seededRandomStream';
import { MapBySendIndex } from './sendIndexMap';

it('behaves like a Map for recent and old sends, and so do its earlier copies', () => {
  const random = new RandomStream('sendMap');
  const expected = new Map<number, number>();
  let map = new MapBySendIndex<number>();
  const copies = [];
  for (let round = 0; round < 600; round++) {
    expected.set(map.length, round);
    map.push(round);
    const sent = map.length - random.between(0, 100);
    expect(map.get(sent)).toBe(expected.get(sent));
    if (round % 3 > 0) {
      expected.delete(sent);
      map.delete(sent);
    } else if (expected.has(sent)) {
      expected.set(sent, round);
      map.set(sent, round);
    }
    if (round % 20 === 19) copies.push([map.copy(), [...expected.values()]] as const);
    if (round % 50 === 49) map = map.copy();
  }
  expect(map.filter(() => true)).toEqual([...expected.values()]);
  for (let sent = 0; sent < 300; sent++) map.delete(sent);
  expect(map.lowerBound).toBe(256);
  expect(map.filter(() => true)).toEqual(
    [...expected].flatMap(([sent, one]) => (sent < 300 ? [] : one)),
  );
  for (const [copy, values] of copies) expect(copy.filter(() => true)).toEqual(values);
});
