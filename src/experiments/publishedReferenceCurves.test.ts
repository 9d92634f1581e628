/** Tests that a sweep finds the published curves that its algorithm declares. */
import { expect, it } from 'vitest';
import { findPublishedReferenceCurves, getCurveValue } from './publishedReferenceCurves';

const find = (algorithm: string, over: string) =>
  findPublishedReferenceCurves({ v: 2, algorithm, nodes: 5 }, over);

it("finds Figure 16 for a sweep over Raft's election timeout", () => {
  const curves = find('raft', 'electionTimeoutMs');
  expect(curves.map((curve) => getCurveValue(curve, [150, 155]))).toEqual([287]);
  expect(curves.map((curve) => getCurveValue(curve, [150, 156]))).toEqual([null]);
});

it('finds no curve for another parameter or algorithm', () => {
  expect(find('raft', 'heartbeatMs')).toEqual([]);
  expect(find('etcd', 'electionTimeoutMs')).toEqual([]);
});
