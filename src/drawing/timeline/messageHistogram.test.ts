/**
 * Tests that the histogram counts sent messages correctly at every bin width, and as
 * the run grows.
 */
import { describe, expect, it } from 'vitest';
import {
  MessageHistogram,
  getHistogramBinLevel,
  HISTOGRAM_BINS_PER_TILE,
} from './messageHistogram';
import { TimelineMessageIndex } from './messageIndex';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';

describe('MessageHistogram', () => {
  it('matches a naive count, including after the run grows', async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    session.seekUs(700_000);
    const index = new TimelineMessageIndex(session);
    index.extend();
    const histogram = new MessageHistogram(index);
    let counted = 0;
    for (const untilUs of [700_000, 1_900_000, 4_000_000]) {
      session.seekUs(untilUs);
      index.extend();
      for (const level of [8, 11, 14]) {
        const tiles = histogram.getTiles(level, 300_000, untilUs);
        const first = tiles[0]?.fromUs ?? 0;
        const binUs = 1 << level;
        const expected = new Map<string, number>();
        for (let sent = 0; sent < session.trace.sends; sent++) {
          const { sentUs } = session.trace.sent(sent);
          if (sentUs < first) continue;
          const bin = Math.floor((sentUs - first) / binUs);
          if (bin >= tiles.length * HISTOGRAM_BINS_PER_TILE) continue;
          const place = `${index.from[sent]} ${bin}`;
          expected.set(place, (expected.get(place) ?? 0) + 1);
        }
        tiles.forEach((tile, at) => {
          expect(tile.binUs).toBe(binUs);
          tile.counts.forEach((count, place) => {
            const lane = Math.floor(place / HISTOGRAM_BINS_PER_TILE);
            const bin = at * HISTOGRAM_BINS_PER_TILE + (place % HISTOGRAM_BINS_PER_TILE);
            if (count !== (expected.get(`${lane} ${bin}`) ?? 0)) {
              expect([lane, bin, count]).toEqual([lane, bin, expected.get(`${lane} ${bin}`) ?? 0]);
            }
            counted += count;
          });
        });
      }
    }
    expect(counted).toBeGreaterThan(1000);
  });

  it('uses the narrowest visible power-of-two bin width', () => {
    for (const spanUs of [10_000, 400_000, 3_600_000_000]) {
      const level = getHistogramBinLevel(spanUs, 1200, 2);
      const px = (2 ** level / spanUs) * 1200;
      expect(px).toBeGreaterThanOrEqual(2);
      expect(px).toBeLessThan(4);
    }
  });
});
