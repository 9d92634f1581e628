/** Runs the draft on the cluster, and keeps the editor on the draft that belongs to the open run. */
import { createStore } from 'zustand/vanilla';
import { ProgramError } from '../../../../lib/programs/programError';
import type { ProgramErrorDetails } from '../../../../lib/programs/programError';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import type { Result, Scenario } from '../../../../scenario/types';
import { loadProgramWithWorkload } from '../../../../scenario/loadWorkload';
import { createStoredStore, PLAIN_TEXT } from '../../../lib/storedStore';
import type { App } from '../../../state/context/appContext';
import { approveProgram } from '../../../state/programs/approvedPrograms';
import { linkedAssignmentStore } from '../../../state/programs/assignmentLink';
import { tryProgram } from '../../../state/programs/tryProgram';
import { closeNotice, noticeStore, showNotice } from '../../../state/stores/noticeStore';
import {
  assignmentStore,
  listAssignments,
  openAssignment,
  recordLabOfDraft,
  resolveAssignment,
  selectAssignment,
} from '../drafts/assignmentStore';
import { buildAssignmentScenario } from './buildAssignmentScenario';
import { buildProgramScenario } from './buildProgramScenario';
import { showPane } from './codeLayoutStore';
import {
  draftStore,
  followStoredDrafts,
  getDraftLanguage,
  listDrafts,
  openedDraftsStore,
  openSource,
  selectDraft,
  updateDraft,
} from '../drafts/draftStore';
import { SHARED_NAME } from '../drafts/programFiles';
import type { BrowserHistoryMode } from '../../../state/context/runOpenSaveApiTypes';

/** An error of the program, or of loading it, which has no `kind`. */
export type RunError = Omit<ProgramErrorDetails, 'kind'> &
  Partial<Pick<ProgramErrorDetails, 'kind'>>;

interface RunState {
  readonly isStarting: boolean;
  /** Why the last run could not start. An error during a run is in `session.ended`. */
  readonly failure: { readonly source: string; readonly error: RunError } | null;
}

export const runStore = createStore<RunState>(() => ({ isStarting: false, failure: null }));

/** The programs that this editor has run, with their drafts' IDs. Undo can bring back any of them. */
const draftIds = new Map<string, string>();
let followedProgram: string | undefined;
const followedStore = createStoredStore({ ...PLAIN_TEXT, key: 'followedProgram', lifetime: 'tab' });
/** Numbers the calls of `runDraft`. Only the latest one reports its progress and its error. */
let latestStart = 0;

// The draft can be run from the Share dialog too, while the Code page is closed.
followStoredDrafts();

interface RunDraftOptions {
  /** Replaces the open scenario. */
  readonly setup?: Scenario;
  readonly historyMode?: BrowserHistoryMode;
}

function unwrap<T>(result: Result<T>): T {
  if (result.ok) return result.value;
  const details = result.problems[0]?.programError;
  if (details !== undefined) throw new ProgramError(details);
  throw new Error(result.problems.map(({ problem, hint }) => `${problem} ${hint}`).join(' '));
}

/** Returns false if the user has opened something else in the meantime. */
async function openRun(
  app: App,
  source: string,
  language: ProgramLanguage,
  { setup, historyMode = 'push' }: RunDraftOptions,
): Promise<boolean> {
  const { session, runAccess, mode } = app;
  const signal = mode.beginLoad();
  const shown = runAccess.content(false).scenario;
  const given = setup ? { ...setup, program: source } : buildAssignmentScenario(shown, source);
  const { programOptions, language: _language, ...open } = given ?? shown;
  // Options describe one program, so they apply only to later versions of it.
  const options = findDraftId(open.program) === draftIds.get(source) ? programOptions : undefined;
  approveProgram(source);
  // Like any change of algorithm, the first run of a program removes the workload.
  const workload = open.program === undefined ? undefined : open.workload?.kind;
  const algorithm = unwrap(
    await loadProgramWithWorkload(source, { ...options, language }, workload),
  );
  const built = buildProgramScenario(
    {
      scenario: { ...open, ...(options && { programOptions: options }) },
      // A given setup keeps its own network, even if the program's topology has changed.
      algorithm: given === null ? session.algorithm : algorithm,
    },
    algorithm,
  );
  const scenario = unwrap(built.scenario);
  const error = await tryProgram({ scenario });
  if (error?.kind === 'timeout') throw new ProgramError(error);
  if (signal.aborted) return false;
  const opened = await runAccess.openScenario(scenario, 'start', { cause: 'revise', historyMode });
  if (opened === null) return false;
  if (built.dropped > 0)
    showNotice({
      key: 'editor.dropped',
      values: { count: built.dropped },
      tone: 'info',
      way: null,
    });
  // Show the error now, instead of when playback gets there.
  if (error?.event !== undefined) {
    opened.session.computeTo(Math.ceil((error.atMs ?? 0) * 1000) + 1, error.event + 1);
    opened.controls.changed('moved');
  }
  return true;
}

/** Returns false if the run could not start. Calling this is the user's consent. */
export async function runDraft(app: App, options: RunDraftOptions = {}): Promise<boolean> {
  const start = ++latestStart;
  const isLatest = (): boolean => start === latestStart;
  const { draft } = draftStore.getState();
  const { id, source } = draft;
  runStore.setState({ isStarting: true, failure: null });
  const stale = noticeStore.getState().notices.find(({ key }) => key === 'editor.notStarted');
  if (stale !== undefined) closeNotice(stale.id);
  draftIds.set(source, id);
  recordLabOfDraft();
  try {
    if (!(await openRun(app, source, getDraftLanguage(draft), options))) return false;
    if (draftStore.getState().draft.id === id) updateDraft({ ranSource: source });
    return true;
  } catch (thrown) {
    // The error is in code that the user has replaced.
    if (!isLatest()) return false;
    const error =
      thrown instanceof ProgramError
        ? thrown.details
        : { message: (thrown as Error).message, hint: '' };
    runStore.setState({ failure: { source, error } });
    // The error report is not a live region, so screen readers need a notice.
    showNotice({ key: 'editor.notStarted', values: {}, tone: 'info', way: null });
    return false;
  } finally {
    if (isLatest()) runStore.setState({ isStarting: false });
  }
}

/** What the Run button does. On a phone, an error keeps the code in view. */
export async function runAndShowDraft(app: App): Promise<void> {
  const hasStarted = await runDraft(app);
  showPane(hasStarted && app.session.ended?.programError === undefined ? 'run' : 'code');
}

/** Returns the ID of the draft from which a program was run, or which has the same source. */
export function findDraftId(program: string | undefined): string | undefined {
  return program === undefined ? undefined : draftIds.get(program);
}

/**
 * Call when a run opens. If it has another program than the last one, the editor switches to that program's draft. A run
 * on an assignment's cluster has the assignment's title as its name, which is how a share link selects the assignment.
 */
export function followProgram(program: string | undefined, runName: string | undefined): void {
  if (program === followedProgram) return;
  followedProgram = program;
  // A link to a lab has replaced the run, so Back to that run must bring its draft too.
  if (program === undefined) return followedStore.clear();
  // After a reload or Back, the user may have chosen another draft since this program ran.
  const keepsDraft =
    followedStore.read() === program &&
    openedDraftsStore.read()[0] === draftStore.getState().draft.id;
  followedStore.save(program);
  if (runStore.getState().isStarting) return;
  const found = [draftStore.getState().draft, ...listDrafts()].find(
    ({ id, source, ranSource }) =>
      id === draftIds.get(program) || source === program || ranSource === program,
  );
  if (keepsDraft) return void draftIds.set(program, (found ?? draftStore.getState().draft).id);
  // The run that Back or a reload brings to a lab may be that of a starter, or of outdated code.
  const { id, hasRun } = linkedAssignmentStore.getState();
  const lab = hasRun ? resolveAssignment(id) : null;
  const isReturning =
    found?.assignment !== undefined && assignmentStore.getState().choice?.key !== id;
  if (lab !== null && (found === undefined || isReturning)) {
    openAssignment(lab);
    return void draftIds.set(program, (found ?? draftStore.getState().draft).id);
  }
  if (found === undefined) {
    // Run must keep the scenario that came with this program.
    selectAssignment(null);
    openSource(SHARED_NAME, program);
    // After an edit, a reload of this link must find the draft again.
    selectDraft({ ...draftStore.getState().draft, ranSource: program });
  } else if (found !== draftStore.getState().draft) selectDraft(found);
  if (!draftIds.has(program) && found?.assignment === undefined) {
    const named = listAssignments().find(({ assignment }) => assignment.title === runName);
    if (named !== undefined) selectAssignment(named);
  }
  draftIds.set(program, draftStore.getState().draft.id);
}
