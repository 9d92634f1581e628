/** Runs the counterexample search in web workers, and holds its state for the dialog. */
import { createStore } from 'zustand/vanilla';
import type { BugDescription } from '../../../../engine/protocol';
import { findCounterexample } from '../../../../fuzz/search/findCounterexample';
import { listSearchedNodeCounts } from '../../../../fuzz/search/searchSpace';
import { loadSearchTarget } from '../../../../fuzz/search/searchTarget';
import type {
  Counterexample,
  SearchJobResult,
  SearchOptions,
  SearchProgress,
  SearchResult,
} from '../../../../fuzz/search/types';
import { switchBugOn } from '../../../../scenario/bugSettings';
import type { Scenario } from '../../../../scenario/types';
import { getResultOpenCause } from '../../../state/actions/branchActions';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import type { App } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import { getWorkerCount } from '../../../lib/workers/workerCount';
import { createDedicatedWorkers } from '../../../lib/workers/workerPool';

export type SearchStatus =
  | { readonly is: 'idle' }
  | { readonly is: 'running'; readonly progress: SearchProgress | null }
  | { readonly is: 'canceled'; readonly runs: number }
  | {
      readonly is: 'notFound';
      readonly result: Extract<SearchResult, { found: false }>;
      readonly nodeCounts: readonly number[];
    }
  | { readonly is: 'failed'; readonly why: string };

interface SearchState {
  readonly status: SearchStatus;
  /** A bug chosen in the "What if?" panel. The open run gets it only if the search succeeds. */
  readonly bug: BugDescription | null;
}

const INITIAL_STATE: SearchState = { status: { is: 'idle' }, bug: null };

export const searchStore = createStore<SearchState>(() => INITIAL_STATE);

let stopCurrentSearch = (): void => undefined;

// A search that outlived its dialog would replace the run while the user works on it.
pageStore.subscribe(({ dialog }, previous) => {
  if (previous.dialog !== 'breakIt' || dialog === 'breakIt') return;
  stopCurrentSearch();
  searchStore.setState(INITIAL_STATE);
});

export function getSearchedScenario({ session }: App, bug: BugDescription | null): Scenario {
  const scenario = session.toScenario();
  return bug === null ? scenario : switchBugOn(scenario, bug);
}

async function openCounterexample(app: App, found: Counterexample): Promise<void> {
  const position = { event: found.event + 1, us: Math.round(found.atMs * 1000) };
  closeDialogAndFocusCaption();
  await app.runAccess.openAtPosition(found.scenario, position, 'push', [], getResultOpenCause(app));
}

/** Opens the counterexample if there is one. Never rejects: a failure becomes the status. */
export async function startSearch(app: App, options: SearchOptions): Promise<void> {
  stopCurrentSearch();
  const workers = createDedicatedWorkers();
  const controller = new AbortController();
  const { signal } = controller;
  stopCurrentSearch = () => {
    controller.abort();
    workers.stop();
  };
  const report = (status: SearchStatus): void => {
    if (!signal.aborted) searchStore.setState({ status });
  };
  app.controls.pause();
  report({ is: 'running', progress: null });
  try {
    const target = await loadSearchTarget(getSearchedScenario(app, searchStore.getState().bug));
    const result = await findCounterexample(target, options, {
      workers: getWorkerCount(app.session.scenario.program !== undefined),
      runJob: (job, worker) => workers.run<SearchJobResult>(worker, 'search', job),
      onProgress: (progress) => report({ is: 'running', progress }),
      signal,
    });
    if (!result.found) {
      const nodeCounts = listSearchedNodeCounts(target, result.faults);
      report({ is: 'notFound', result, nodeCounts });
    } else if (!signal.aborted) await openCounterexample(app, result);
  } catch (error) {
    report({ is: 'failed', why: error instanceof Error ? error.message : String(error) });
  } finally {
    workers.stop();
  }
}

export function cancelSearch(): void {
  const { status } = searchStore.getState();
  if (status.is !== 'running') return;
  stopCurrentSearch();
  searchStore.setState({ status: { is: 'canceled', runs: status.progress?.runs ?? 0 } });
}

/** Opens the dialog and searches at once for the violation that the bug causes. */
export function searchWithBug(app: App, bug: BugDescription): void {
  searchStore.setState({ bug });
  pageStore.setState({ dialog: 'breakIt' });
  void startSearch(app, {});
}
