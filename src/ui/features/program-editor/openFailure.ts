/** Opens the run of a failed test, and finds the steps that led to the failure. */
import { createStore } from 'zustand/vanilla';
import { isAssignmentProperty } from '../../../assignments/assignmentProperties';
import type { TestFailure } from '../../../assignments/types';
import { findExplainedViolation } from '../../../fuzz/search/findExplainedViolation';
import { listViolationSteps } from '../../../narration/violationSteps';
import type { Session } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { approveProgram } from '../../state/programs/approvedPrograms';
import type { Explanation } from '../counterexample/ViolationPanel';
import { draftStore, listDrafts, selectDraft, updateDraft } from './draftStore';
import { runDraft } from './runDraft';
import type { TestRun } from './testRunStore';

/** The earlier steps mostly belong to parts of the test that passed. */
const MAX_EXPECTATION_STEPS = 10;

interface OpenedFailure {
  readonly failure: TestFailure;
  /** The steps apply only until the user changes the run. */
  readonly revision: number;
  readonly explanation: Explanation | null;
}

export const openedFailureStore = createStore<{ readonly opened: OpenedFailure | null }>(() => ({
  opened: null,
}));

/** A program error has no steps. */
function explainFailure(session: Session, failure: TestFailure): Explanation | null {
  const { property, event, atMs, actual } = failure;
  if (failure.programError !== null || event === null || atMs === null) return null;
  if (property === null) {
    // A failed expectation, such as a missed deadline, concerns the whole cluster.
    const violation = {
      event,
      atMs,
      explanation: actual.replace(/\.$/, ''),
      nodes: session.world.candidates,
    };
    const steps = listViolationSteps(session, { ...violation, why: '' });
    return { violation, steps: steps.slice(-MAX_EXPECTATION_STEPS) };
  }
  // The page's run does not check an assignment's own properties. Each is violated by one node's step.
  const node = isAssignmentProperty(property) ? session.step(event).node : null;
  const violation =
    node === null
      ? findExplainedViolation(session, property)
      : { event, atMs, explanation: actual.replace(/\.$/, ''), nodes: [node] };
  if (violation === null) return null;
  const steps = listViolationSteps(session, { ...violation, why: violation.explanation });
  return { violation, steps };
}

/** Resolves to false if the run could not be opened, which a notice then explains. */
export async function openFailure(
  app: App,
  failure: TestFailure,
  { draft }: TestRun,
): Promise<boolean> {
  const { session, runAccess } = app;
  if (failure.scenario === null) return false;
  // Without its view settings, the run does not open the explanation panel, which would hide the tests.
  const { view, ...scenario } = failure.scenario;
  approveProgram(draft.source);
  // Keeps the editor on the tested draft, even if its code has changed since the tests.
  if (draftStore.getState().draft.id !== draft.id)
    selectDraft(listDrafts().find(({ id }) => id === draft.id) ?? draft);
  updateDraft({ ranSource: draft.source });
  const position = { event: view?.at ?? 0, us: Math.round((failure.atMs ?? 0) * 1000) };
  if (!(await runAccess.openAtPosition(scenario, position, 'push'))) return false;
  if (failure.programError !== null) {
    // The editor marks the error's line only once the run has reached it.
    session.computeTo(position.us + 1, position.event + 1);
    app.controls.changed('moved');
  }
  const explanation = explainFailure(session, failure);
  openedFailureStore.setState({ opened: { failure, revision: session.revision, explanation } });
  return true;
}

/** Plays the failed test's faults from the start, with the code that is now in the editor. */
export async function replayFailure(app: App, failure: TestFailure): Promise<boolean> {
  if (failure.scenario === null) return false;
  const { view: _view, ...scenario } = failure.scenario;
  return runDraft(app, { setup: scenario });
}
