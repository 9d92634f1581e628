/** Decides what Run does while an assignment is selected. */
import { getProgramOptions } from '../../../../assignments/assignmentProgramOptions';
import { DEFAULT_NODES } from '../../../../assignments/testSteps';
import { PROGRAM_ALGORITHM_ID } from '../../../../scenario/programPolicy';
import type { Scenario } from '../../../../scenario/types';
import { assignmentStore } from '../drafts/assignmentStore';

/** By source, the assignment under which a program was last run. */
const assignmentKeys = new Map<string | undefined, string>();

/** The user's own run, while a failed test's run is open instead. */
let ownRun: Scenario | null = null;

function belongsToAssignment({ program, name }: Scenario): boolean {
  const { choice } = assignmentStore.getState();
  return (
    choice !== null &&
    (assignmentKeys.get(program) === choice.key || name === choice.assignment.title)
  );
}

/** Call before a failed test's run, which has an end time, replaces the open one. */
export function rememberOwnRun(open: Scenario): void {
  if (open.untilMs === undefined) ownRun = open;
}

/**
 * Returns the program on the assignment's cluster, or null without an assignment. Later runs keep the settings and faults
 * that the user has added, but not those of a failed test.
 */
export function buildAssignmentScenario(open: Scenario, program: string): Scenario | null {
  const { choice } = assignmentStore.getState();
  if (choice === null) return null;
  const { key, assignment } = choice;
  const own = open.untilMs === undefined ? open : ownRun;
  const cluster: Scenario =
    own !== null && belongsToAssignment(own)
      ? own
      : {
          v: 2,
          name: assignment.title,
          algorithm: PROGRAM_ALGORITHM_ID,
          nodes: DEFAULT_NODES,
          ...assignment.scenario,
        };
  assignmentKeys.set(program, key);
  return { ...cluster, program, programOptions: getProgramOptions(assignment) };
}
