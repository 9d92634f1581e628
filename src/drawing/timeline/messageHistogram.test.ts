/** Tests that the histogram counts sent messages correctly at every bin width. */
import { describe, expect, it } from 'vitest';
import { countMessagesByBin, getHistogramBinLevel } from './messageHistogram';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';

describe('countMessagesByBin', () => {
  it('matches a naive count', async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    session.seekUs(4_000_000);
    const { trace, world } = session;
    const messages = Array.from({ length: trace.sends }, (_, sent) => trace.sent(sent));
    let counted = 0;
    for (const spanUs of [400_000, 1_600_000, 3_700_000]) {
      for (const binUs of [1 << 8, 1 << 11, 1 << 14]) {
        const { fromUs, counts } = countMessagesByBin(session, { fromUs: 300_000, spanUs }, binUs);
        const bins = counts[0]!.length;
        expect(fromUs).toBeLessThanOrEqual(300_000);
        expect(fromUs + bins * binUs).toBeGreaterThan(300_000 + spanUs);
        const expected = world.ids.map(() => new Uint32Array(bins));
        for (const { from, sentUs } of messages) {
          const bin = Math.floor((sentUs - fromUs) / binUs);
          if (bin < 0 || bin >= bins) continue;
          expected[world.ids.indexOf(from)]![bin]!++;
          counted++;
        }
        expect(counts).toEqual(expected);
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
