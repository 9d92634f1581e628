/** Tests `MapBySendIndex` against a plain `Map` under random operations. */
import { expect, it } from 'vitest';
import { RandomStream } from '../../lib/seededRandomStream';
import { MapBySendIndex } from './sendIndexMap';

it('behaves like a Map for recent and old sends, also after being rebuilt from its entries', () => {
  const random = new RandomStream('sendMap');
  const expected = new Map<number, number>();
  let map = new MapBySendIndex<number>();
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
    if (round % 50 === 49) map = new MapBySendIndex(map.length, map.entries());
  }
  expect(map.entries()).toEqual([...expected]);
});
