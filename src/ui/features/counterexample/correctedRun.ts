/** Opens a counterexample's faults with the correct algorithm, and remembers the way back to the bug. */
import type { BugDescription } from '../../../engine/protocol';
import type { FoundViolation } from '../../../fuzz/search/types';
import type { Scenario } from '../../../scenario/types';
import type { RunView } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { getCorrectScenario } from '../what-if/bugActions';
import { toMicros } from './story';

interface BuggyOriginal {
  readonly scenario: Scenario;
  readonly bug: BugDescription;
  readonly violation: FoundViolation;
}

/** The keys are the scenarios of corrected runs, so an entry also applies after undo and redo. */
const originals = new WeakMap<Scenario, BuggyOriginal>();

export const getBuggyOriginal = ({ scenario }: RunView): BuggyOriginal | undefined =>
  originals.get(scenario);

/** Opens the run paused at the time of the violation. */
export async function openCorrectedRun(app: App, violation: FoundViolation): Promise<void> {
  const { session, runAccess, controls } = app;
  const { bug } = session.algorithm;
  if (bug === undefined) return;
  const view = { explain: violation.property };
  const scenario = { ...getCorrectScenario(app), view };
  originals.set(scenario, { scenario: { ...session.toScenario(), view }, bug, violation });
  if (!(await runAccess.openAtPosition(scenario, { event: 0, us: 0 }, 'push', [], 'revise')))
    return;
  session.seekUs(toMicros(violation.atMs));
  controls.changed('moved');
}

/** Does nothing unless a corrected run is open. */
export async function reopenBuggyOriginal({ session, runAccess }: App): Promise<void> {
  const original = getBuggyOriginal(session);
  if (original === undefined) return;
  const { event, atMs } = original.violation;
  const position = { event: event + 1, us: toMicros(atMs) };
  await runAccess.openAtPosition(original.scenario, position, 'push', [], 'revise');
}
