/**
 * A corrected run has a counterexample's faults, but the correct algorithm. Its `view.withoutBug` names
 * the bug, and the run with the bug is derived from it, so both have the same commands, also in a link.
 */
import { useCallback } from 'react';
import type { Algorithm, BugDescription, Micros } from '../../../engine/protocol';
import { findExplainedViolation } from '../../../fuzz/search/findExplainedViolation';
import type { FoundViolation } from '../../../fuzz/search/types';
import { findBugConflict, switchBugOn } from '../../../scenario/bugSettings';
import { findBug } from '../../../scenario/loadBugs';
import { loadAlgorithmWithWorkload } from '../../../scenario/loadWorkload';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import { useAsyncValue } from '../../lib/useAsyncValue';
import type { App } from '../../state/context/appContext';
import { useApp } from '../../state/context/appContext';

export interface BuggyOriginal {
  readonly bug: BugDescription;
  /** Null if the bug does no harm with the run's present faults. */
  readonly violation: FoundViolation | null;
}

/**
 * Returns the algorithm with the bug that the open run corrects, or null if it corrects none. The
 * algorithm also loads for the run with the bug, so that the steps stay on the page during a switch.
 */
export function useBuggyAlgorithm(): Algorithm | 'loading' | null {
  const { scenario } = useApp().session;
  const { algorithm: id, bug, program, view } = scenario;
  const workload = scenario.workload?.kind;
  const bugId = program === undefined ? (bug ?? view?.withoutBug) : undefined;
  const loaded = useAsyncValue(
    useCallback(async () => {
      const exists = bugId !== undefined && (await findBug(id, bugId)).ok;
      return { buggy: exists ? await loadAlgorithmWithWorkload(id, workload, bugId) : null };
    }, [id, workload, bugId]),
  );
  if (bug !== undefined || bugId === undefined) return null;
  if (loaded === null) return 'loading';
  const { buggy } = loaded;
  return buggy?.bug && findBugConflict(scenario, buggy, buggy.bug) === null ? buggy : null;
}

export function simulateBuggyOriginal(
  session: Session,
  buggy: Algorithm | null,
  property: string,
): BuggyOriginal | null {
  if (buggy?.bug === undefined) return null;
  const run = createSession(switchBugOn(session.toScenario(), buggy.bug), buggy);
  return { bug: buggy.bug, violation: findExplainedViolation(run, property) };
}

/** Opens the other version of the run, paused just after `event` if it is given, or else at `us`. */
export async function openVersion(
  { runAccess }: App,
  scenario: Scenario,
  us: Micros,
  event?: number,
): Promise<void> {
  const position = event === undefined ? { event: 0, us: 0 } : { event: event + 1, us };
  const opened = await runAccess.openAtPosition(scenario, position, 'push', [], 'revise');
  if (opened === null || event !== undefined) return;
  opened.session.seekUs(us);
  opened.controls.changed('moved');
}
