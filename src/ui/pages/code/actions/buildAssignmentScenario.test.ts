/** Tests which cluster Run uses in a lab. */
import { expect, it } from 'vitest';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import { listAssignments, selectAssignment } from '../drafts/assignmentStore';
import { buildAssignmentScenario, rememberOwnRun } from './buildAssignmentScenario';

installFakeBrowser();

it("returns to the user's settings after failed tests, but only in the same lab", () => {
  const [lab, otherLab] = listAssignments();
  selectAssignment(lab!);
  const own = {
    ...buildAssignmentScenario({ v: 2, algorithm: 'raft', nodes: 5 }, 'a')!,
    seed: 'mine',
  };
  const failed = { ...own, seed: 'test', untilMs: 100 };
  rememberOwnRun(own);
  rememberOwnRun(failed);
  expect(buildAssignmentScenario(failed, 'b')).toEqual({ ...own, program: 'b' });
  selectAssignment(otherLab!);
  expect(buildAssignmentScenario(failed, 'c')?.seed).not.toBe('mine');
});
