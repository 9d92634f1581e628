/** Shows that an animation is the run itself, at the pace of the page, from its first instant to its last. */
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

describe('the pictures of an animation', () => {
  it('go from one end to the other, slow where votes fly, and are the same every time', async () => {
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

  it('go evenly at a pace that somebody chose', async () => {
    expect(await pictures(await shown({ pace: 100 }), 10)).toHaveLength(20);
  });

  it('end where nobody wants them any more', async () => {
    expect(await pictures(await shown(), 10, () => false)).toEqual([]);
  });
});

it('does not walk through hours to say that they are too long', async () => {
  const run = await sessionOf();
  const hour = { fromUs: 0, toUs: 3_600_000_000, pace: 'auto' as const };
  expect(secondsOf(run, hour)).toBeGreaterThan(SECONDS_MAX);
});
