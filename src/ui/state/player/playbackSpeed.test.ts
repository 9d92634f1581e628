/** Tests the 1-2-5 speed presets, finding the nearest preset and rounding speeds for display. */
import { expect, it } from 'vitest';
import { SELECTABLE_PLAYBACK_SPEEDS } from '../../../narration/pacing/autoPlaybackSpeed';
import {
  getFasterSpeed,
  getNearestSpeed,
  roundSpeedForDisplay,
  getSlowerSpeed,
} from './playbackSpeed';

it('steps through the presets and stops at both ends', () => {
  expect(getFasterSpeed(50)).toBe(100);
  expect(getSlowerSpeed(50)).toBe(20);
  expect([
    getFasterSpeed(37.5),
    getSlowerSpeed(37.5),
    getFasterSpeed(0.1),
    getSlowerSpeed(1e6),
  ]).toEqual([50, 20, 1, 100_000]);
  expect(getFasterSpeed(100_000)).toBe(100_000);
  expect(getSlowerSpeed(1)).toBe(1);
  for (const pace of SELECTABLE_PLAYBACK_SPEEDS.slice(0, -1))
    expect(getSlowerSpeed(getFasterSpeed(pace))).toBe(pace);
});

it('finds the nearest preset by ratio', () => {
  expect(getNearestSpeed(37.5)).toBe(50);
  expect(getNearestSpeed(8.3)).toBe(10);
  expect(getNearestSpeed(0.01)).toBe(1);
  for (const pace of SELECTABLE_PLAYBACK_SPEEDS) expect(getNearestSpeed(pace)).toBe(pace);
});

it('rounds a speed to at most two significant digits', () => {
  expect([0.4, 8.3, 37.4, 50, 1234, 99_999].map(roundSpeedForDisplay)).toEqual([
    1, 8, 37, 50, 1200, 100_000,
  ]);
});
