/** Tests the 1-2-5 speed presets, finding the nearest preset and rounding speeds for display. */
import { expect, it } from 'vitest';
import { PACES } from '../../../narration/pace';
import { faster, nearestPace, readablePace, slower } from './pace';

it("steps through the presets and stops at both ends", () => {
  expect(faster(50)).toBe(100);
  expect(slower(50)).toBe(20);
  expect([faster(37.5), slower(37.5), faster(0.1), slower(1e6)]).toEqual([50, 20, 1, 100_000]);
  expect(faster(100_000)).toBe(100_000);
  expect(slower(1)).toBe(1);
  for (const pace of PACES.slice(0, -1)) expect(slower(faster(pace))).toBe(pace);
});

it("finds the nearest preset by ratio", () => {
  expect(nearestPace(37.5)).toBe(50);
  expect(nearestPace(8.3)).toBe(10);
  expect(nearestPace(0.01)).toBe(1);
  for (const pace of PACES) expect(nearestPace(pace)).toBe(pace);
});

it("rounds a speed to at most two significant digits", () => {
  expect([0.4, 8.3, 37.4, 50, 1234, 99_999].map(readablePace)).toEqual([
    1, 8, 37, 50, 1200, 100_000,
  ]);
});
