/** Decides what Run does while an assignment is selected. */
import { getProgramOptions } from '../../../assignments/assignmentProgramOptions';
import { DEFAULT_NODES } from '../../../assignments/testSteps';
import { PROGRAM_ALGORITHM_ID } from '../../../scenario/programPolicy';
import type { Scenario } from '../../../scenario/types';
import { assignmentStore } from './assignmentStore';

/** By source, the assignment under which a program was last run. */
const assignmentKeys = new Map<string | undefined, string>();

/**
 * Returns the program on the assignment's cluster, or null without an assignment. Later runs keep the settings and faults
 * that the user has added. A failed test's run, which has an end time, is not kept.
 */
export function buildAssignmentScenario(open: Scenario, program: string): Scenario | null {
  const { choice } = assignmentStore.getState();
  if (choice === null) return null;
  const { key, assignment } = choice;
  const isSame = assignmentKeys.get(open.program) === key || open.name === assignment.title;
  assignmentKeys.set(program, key);
  const cluster: Scenario =
    isSame && open.untilMs === undefined
      ? open
      : {
          v: 2,
          name: assignment.title,
          algorithm: PROGRAM_ALGORITHM_ID,
          nodes: DEFAULT_NODES,
          ...assignment.scenario,
        };
  return { ...cluster, program, programOptions: getProgramOptions(assignment) };
}
