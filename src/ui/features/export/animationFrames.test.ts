/**
 * Tests that an animation covers its whole time range at the pace of normal playback.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { loadProperties } from '../../../properties/registry';
import { CRASH_AND_PARTITION_SCENARIO, createTestSession } from '../../../drawing/testing/fixtures';
import type { AnimationSource } from './animationFrames';
import {
  FINAL_FRAME_HOLD_SECONDS,
  MAX_ANIMATION_SECONDS,
  renderAnimationFrames,
  estimateAnimationSeconds,
} from './animationFrames';

async function createSource(more: Partial<AnimationSource> = {}): Promise<AnimationSource> {
  const { scenario, algorithm } = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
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

async function collectFrames(source: AnimationSource, perSecond: number, isWanted = () => true) {
  const all: string[] = [];
  for await (const svg of renderAnimationFrames(source, perSecond, isWanted)) all.push(svg);
  return all;
}

const getCaption = (svg: string): string => /<desc>([^<]*)</.exec(svg)?.[1] ?? '';

describe('animation frames', () => {
  it('wait at a comment, for as long as the estimate says', async () => {
    const plain = await createSource({ pace: 100 });
    const comments = [{ when: 'crashes', say: 'Nobody knows <yet>.' }] as const;
    const source = { ...plain, scenario: { ...plain.scenario, comments } };
    const captions = (await collectFrames(source, 4)).map(getCaption);
    expect(captions.filter((one) => one === 'Nobody knows &lt;yet&gt;.')).toHaveLength(8);
    expect(captions.at(-1)).not.toContain('Nobody knows');
    const estimate = async (one: AnimationSource) =>
      estimateAnimationSeconds(await createTestSession(one.scenario), one);
    expect(await estimate(source)).toBeCloseTo((await estimate(plain)) + 2);
  });

  it('cover the range at the automatic pace and are deterministic', async () => {
    const source = await createSource();
    const all = await collectFrames(source, 10);
    const run = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    run.seekUs(source.toUs);
    const seconds = estimateAnimationSeconds(run, source) - FINAL_FRAME_HOLD_SECONDS;
    expect(Math.abs(all.length / 10 - seconds)).toBeLessThan(1);
    expect(getCaption(all[0] ?? '')).toMatch(/is the leader/);
    const captions = new Set(all.map(getCaption));
    expect([...captions].some((one) => / crashes/.test(one))).toBe(true);
    expect(getCaption(all.at(-1) ?? '')).toMatch(/^1,165\.6 ms: n3 is the leader for term 2/);
    expect(await collectFrames(source, 10)).toEqual(all);
  });

  it('advance evenly at a fixed pace', async () => {
    expect(await collectFrames(await createSource({ pace: 100 }), 10)).toHaveLength(20);
  });

  it('stop when the export is canceled', async () => {
    expect(await collectFrames(await createSource(), 10, () => false)).toEqual([]);
  });
});

it('detects an overlong range without stepping through it', async () => {
  const run = await createTestSession();
  const hour = { fromUs: 0, toUs: 3_600_000_000, pace: 'auto' as const };
  expect(estimateAnimationSeconds(run, hour)).toBeGreaterThan(MAX_ANIMATION_SECONDS);
});
