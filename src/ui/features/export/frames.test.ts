/** Tests that an animation covers its whole time range at the pace of normal playback. */
import { describe, expect, it } from 'vitest';
import { loadProperties } from '../../../properties/registry';
import { EVENTFUL, sessionOf } from '../../../scene/testing/runs';
import type { Shown } from './frames';
import { REST_SECONDS, SECONDS_MAX, framesOf, secondsOf } from './frames';

async function shown(more: Partial<Shown> = {}): Promise<Shown> {
  const { scenario, algorithm } = await sessionOf(EVENTFUL);
  await loadProperties(algorithm.id);
  return {
    scenario,
    algorithm,
    fromUs: 990_000,
    toUs: 1_180_000,
    pace: 'auto',
    look: 'paper',
    stage: { messages: 'focus', positions: {} },
    ...more,
  };
}

async function pictures(order: Shown, perSecond: number, isWanted = () => true) {
  const all: string[] = [];
  for await (const svg of framesOf(order, perSecond, isWanted)) all.push(svg);
  return all;
}

const sentences = (svg: string): string => /<desc>([^<]*)</.exec(svg)?.[1] ?? '';

describe("animation frames", () => {
  it("cover the range at the automatic pace and are deterministic", async () => {
    const order = await shown();
    const all = await pictures(order, 10);
    const run = await sessionOf(EVENTFUL);
    run.seekUs(order.toUs);
    const seconds = secondsOf(run, order) - REST_SECONDS;
    expect(Math.abs(all.length / 10 - seconds)).toBeLessThan(1);
    expect(sentences(all[0] ?? '')).toMatch(/is the leader/);
    const told = new Set(all.map(sentences));
    expect([...told].some((one) => / crashes/.test(one))).toBe(true);
    expect(sentences(all.at(-1) ?? '')).toMatch(/^1,165\.6 ms n3 is the leader for term 2/);
    expect(await pictures(order, 10)).toEqual(all);
  });

  it("advance evenly at a fixed pace", async () => {
    expect(await pictures(await shown({ pace: 100 }), 10)).toHaveLength(20);
  });

  it("stop when the export is canceled", async () => {
    expect(await pictures(await shown(), 10, () => false)).toEqual([]);
  });
});

it("detects an overlong range without stepping through it", async () => {
  const run = await sessionOf();
  const hour = { fromUs: 0, toUs: 3_600_000_000, pace: 'auto' as const };
  expect(secondsOf(run, hour)).toBeGreaterThan(SECONDS_MAX);
});
