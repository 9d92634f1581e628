/** Opens the run of a failed test. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { TestFailure } from '../../../../assignments/types';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import type { App } from '../../../state/context/appContext';
import { loadAtPosition } from '../../../state/persistence/openRuns';
import { approveProgram } from '../../../state/programs/approvedPrograms';
import { rememberOwnRun } from './buildAssignmentScenario';
import { draftStore, listDrafts, selectDraft, updateDraft } from '../drafts/draftStore';
import { runDraft } from './runDraft';
import type { TestRun } from './testRunStore';

interface OpenedFailure {
  readonly failure: TestFailure;
  /** The steps apply only until the user changes the run. */
  readonly revision: number;
}

const openedFailureStore = createStore<{ readonly opened: OpenedFailure | null }>(() => ({
  opened: null,
}));

/** Returns the test failure whose run is open. */
export function useOpenedFailure(): TestFailure | null {
  const { session } = useApp();
  useSessionTick();
  const { opened } = useStore(openedFailureStore);
  return opened?.revision === session.revision ? opened.failure : null;
}

/** Resolves to false if the run could not be opened, which a notice then explains, or if the user has started another. */
export async function openFailure(
  app: App,
  failure: TestFailure,
  { draft }: TestRun,
): Promise<boolean> {
  const { session, runAccess } = app;
  if (failure.scenario === null) return false;
  const { view, ...scenario } = failure.scenario;
  rememberOwnRun(runAccess.content(false).scenario);
  approveProgram(draft.source);
  // Keeps the editor on the tested draft, even if its code has changed since the tests.
  if (draftStore.getState().draft.id !== draft.id)
    selectDraft(listDrafts().find(({ id }) => id === draft.id) ?? draft);
  updateDraft({ ranSource: draft.source });
  const position = { event: view?.at ?? 0, us: Math.round((failure.atMs ?? 0) * 1000) };
  // The tests open this run by themselves, so it must not displace a Run that the user chooses while it loads.
  const signal = app.mode.beginLoad();
  const opened = await app.router.open(async () => {
    const commit = await loadAtPosition(app, scenario, position, 'push');
    return () => (signal.aborted ? null : commit());
  });
  if (!opened) return false;
  if (failure.programError !== null) {
    // The editor marks the error's line only once the run has reached it.
    session.computeTo(position.us + 1, position.event + 1);
    app.controls.changed('moved');
  }
  openedFailureStore.setState({ opened: { failure, revision: session.revision } });
  return true;
}

/** Plays the failed test's faults from the start, with the code that is now in the editor. */
export async function replayFailure(app: App, failure: TestFailure): Promise<boolean> {
  if (failure.scenario === null) return false;
  const { view: _view, ...scenario } = failure.scenario;
  rememberOwnRun(app.runAccess.content(false).scenario);
  return runDraft(app, { setup: scenario });
}
