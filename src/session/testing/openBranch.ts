/** Opens the branch of a run through its validated document, as its link would. */
import { validateScenario } from '../../scenario/validation/validateScenario';
import { branchRun } from '../commands/branchRun';
import { createSession } from '../createSession';
import type { RunView, Session } from '../types';

export function openBranch(run: RunView, algorithm = run.algorithm): Session {
  const { scenario, playhead } = branchRun(run);
  const read = validateScenario(JSON.parse(JSON.stringify(scenario)), algorithm, 'link');
  if (!read.ok) throw new Error(`Invalid branch: ${JSON.stringify(read.problems)}`);
  const branch = createSession(read.value, algorithm, playhead.event);
  if (playhead.us > branch.playhead.us) branch.seekUs(playhead.us);
  return branch;
}
