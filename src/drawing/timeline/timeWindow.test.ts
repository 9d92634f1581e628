/**
 * Tests the timeline's window presets, zooming, panning, and keeping the playhead at 75% of the
 * width.
 */
import { describe, expect, it } from 'vitest';
import {
  easePlayheadPositionInWindow,
  MIN_TIME_WINDOW_SPAN_US,
  MAX_TIME_WINDOW_SPAN_US,
  panTimeWindow,
  getPresetTimeWindow,
  PLAYHEAD_POSITION_IN_WINDOW,
  alignWindowToPlayhead,
  getFractionOfTimeWindow,
  scrollTimeIntoView,
  zoomTimeWindow,
} from './timeWindow';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../testing/fixtures';

describe('window presets', () => {
  it('flight spans 40 mean delays, with the playhead at its anchor', async () => {
    const run = await createTestSession({ seed: '1' });
    run.seekUs(2_000_000);
    const window = getPresetTimeWindow('flight', run, 4_000_000);
    expect(window.spanUs).toBe(40 * run.delayUs.mean);
    expect(getFractionOfTimeWindow(window, 2_000_000)).toBeCloseTo(PLAYHEAD_POSITION_IN_WINDOW, 6);
  });

  it('election spans from the last fault to three message delays after the election ends', async () => {
    const run = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    run.seekUs(1_450_000);
    const election = run.elections.findLast(({ startUs }) => startUs >= 1_000_000);
    expect(election?.endUs).not.toBeNull();
    const { fromUs, spanUs } = getPresetTimeWindow('election', run, 2_000_000);
    expect(fromUs).toBeLessThan(1_000_000);
    expect(fromUs).toBeGreaterThan(1_000_000 - 0.1 * spanUs);
    expect(fromUs + spanUs).toBeCloseTo((election?.endUs ?? 0) + 3 * run.delayUs.mean, 0);
  });

  it.each([
    ['bully', 2300, 4_000_000],
    ['chubby', 4000, 12_000_000],
    ['kubernetes', 2000, 30_000_000],
  ])('election leaves out the long wait until %s detects a crash', async (algorithm, atMs, us) => {
    const run = await createTestSession({
      algorithm,
      commands: [{ atMs, do: 'crash', node: 'leader' }],
    });
    run.seekUs(us);
    const window = getPresetTimeWindow('election', run, us);
    const attempt = getKeyEvents(run).all.find(
      (one) => one.kind === 'attempt' && one.us > atMs * 1000,
    );
    const first = getFractionOfTimeWindow(window, attempt?.us ?? NaN);
    const last = getFractionOfTimeWindow(window, run.elections.at(-1)?.endUs ?? NaN);
    expect(first).toBeGreaterThan(0);
    expect(last).toBeLessThan(1);
    expect(last - first).toBeGreaterThan(0.2);
  });

  it('election shows the first election if there is no fault, and run matches the leader bar', async () => {
    const run = await createTestSession({ seed: '1' });
    run.seekUs(700_000);
    const { fromUs, spanUs } = getPresetTimeWindow('election', run, 2_000_000);
    expect(fromUs).toBe(0);
    expect(fromUs + spanUs).toBeGreaterThan(run.leadershipPeriods[0]?.fromUs ?? Infinity);
    expect(getPresetTimeWindow('run', run, 2_000_000)).toEqual({ fromUs: 0, spanUs: 2_000_000 });
  });
});

it('keeps the playhead at its anchor during an unfinished election', async () => {
  const run = await createTestSession({
    nodes: 3,
    commands: [
      { atMs: 1000, do: 'crash', node: 'leader' },
      { atMs: 1000, do: 'crash', node: 'any' },
    ],
  });
  run.seekUs(1_950_000);
  const election = run.elections.findLast(({ startUs }) => startUs <= 1_950_000);
  expect(election?.endUs).toBeNull();
  const window = getPresetTimeWindow('election', run, 4_000_000);
  expect(window.fromUs).toBeLessThanOrEqual(election?.startUs ?? -1);
  expect(getFractionOfTimeWindow(window, 1_950_000)).toBeCloseTo(PLAYHEAD_POSITION_IN_WINDOW, 2);
});

describe('zooming and panning', () => {
  const window = { fromUs: 1_000_000, spanUs: 400_000 };

  it('zooms around a fixed time, limited to between 10 ms and one hour', () => {
    for (const factor of [0.1, 0.5, 1.6, 8]) {
      const next = zoomTimeWindow(window, factor, 1_300_000);
      if (next.fromUs > 0) {
        expect(getFractionOfTimeWindow(next, 1_300_000)).toBeCloseTo(
          getFractionOfTimeWindow(window, 1_300_000),
          6,
        );
      }
    }
    expect(zoomTimeWindow(window, 1e-9, 1_300_000).spanUs).toBe(MIN_TIME_WINDOW_SPAN_US);
    expect(zoomTimeWindow(window, 1e9, 1_300_000).spanUs).toBe(MAX_TIME_WINDOW_SPAN_US);
  });

  it('pans by a fraction of the span, but not before time 0', () => {
    expect(panTimeWindow(window, 0.5).fromUs).toBe(1_200_000);
    expect(panTimeWindow(window, -10).fromUs).toBe(0);
  });

  it('eases the playhead to 75% of the window and keeps it there', () => {
    let anchor = 0.95;
    for (let frame = 0; frame < 60; frame++) anchor = easePlayheadPositionInWindow(anchor, 16);
    expect(anchor).toBeCloseTo(PLAYHEAD_POSITION_IN_WINDOW, 2);
    expect(
      getFractionOfTimeWindow(
        alignWindowToPlayhead(window, 5_000_000, PLAYHEAD_POSITION_IN_WINDOW),
        5_000_000,
      ),
    ).toBeCloseTo(PLAYHEAD_POSITION_IN_WINDOW, 6);
    expect(easePlayheadPositionInWindow(0.2, 16)).toBe(PLAYHEAD_POSITION_IN_WINDOW);
  });

  it('scrolls only when the playhead leaves the window', () => {
    expect(scrollTimeIntoView(window, 1_399_000)).toBe(window);
    for (const us of [10_000, 3_000_000]) {
      const share = getFractionOfTimeWindow(scrollTimeIntoView(window, us), us);
      expect(share).toBeGreaterThanOrEqual(0);
      expect(share).toBeLessThanOrEqual(1);
    }
  });
});
