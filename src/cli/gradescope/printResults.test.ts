/** Tests the score of an autograder that ran out of time. */
import { expect, it } from 'vitest';
import { findAssignment } from '../../assignments/assignmentCatalog';
import { buildReport, leaveUngraded } from '../../assignments/testResults';
import { addProvisionalPoints } from './printResults';

it('keeps the points of the finished tests', () => {
  const ring = findAssignment('ring')!;
  const tests = ring.tests.map(({ name }, at) =>
    at < 2 ? ({ name, passed: true, runs: 1 } as const) : leaveUngraded(name, 'Stopped.'),
  );
  expect(addProvisionalPoints(ring, buildReport(ring, tests, 'own'), 'own')).toMatchObject({
    graded: false,
    points: { total: 2, max: 7 },
  });
});
