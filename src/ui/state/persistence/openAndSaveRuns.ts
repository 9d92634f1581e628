/**
 * Opens runs from the default scenario, a URL, a file, the library or browser history, and writes
 * them to the URL or a file. The current run is never lost when opening another one fails.
 */
import { loadProgramWithProperties } from './loadAlgorithm';
import type { Algorithm } from '../../../engine/protocol';
import type { ShareLinkContent, Problem, Result, Scenario } from '../../../scenario/types';
import type { Session } from '../../../session/types';
import type { LoadedScenario } from '../../../scenario/loadScenario';
import { listScenarioWarnings } from '../../../scenario/scenarioWarnings';
import { shortenNumberedNodes } from '../../../scenario/numberedNodes';
import { addVersionsToScenario } from '../../../scenario/simulatorVersions';
import { showNotice } from '../stores/noticeStore';
import type { LoadError } from '../stores/globalUiStore';
import { pageStore } from '../stores/globalUiStore';
import type { ComparedRun } from '../stores/comparedRunType';
import { downloadText } from '../../lib/download';
import { runExportAndReportErrors } from '../actions/runExportAndReportErrors';
import { restoreScenarioEndTime } from '../stores/lessonStore';
import { addLabToFragment, readRunHistoryState, splitLabFragment } from '../../lib/pageUrl';
import { getRoundEndUs, getRoundNumber, getStartEvent } from '../../../narration/rounds';
import { isSmallPage } from '../../lib/pageWidth';
import type { BrowserHistoryMode, RunOpenSaveApi } from '../context/runOpenSaveApiTypes';
import { seekToStart, skipStartupEvents } from '../player/seekToStart';
import { DEFAULT_SCENARIO } from './defaultScenario';
import { createOpenRequests } from './openRequests';
import type { App } from '../context/appContext';
import type { ModeEvent, OpenCause } from '../modes/modeTransitions';
import { getModeComparison } from '../modes/modeTransitions';
import type { RunStores } from '../stores/createRunStores';
import { readLocalStorage } from '../../lib/browserStorage';
import {
  getNonDefaultViewSettings,
  applyScenarioViewSettings,
  revertScenarioViewSettings,
} from '../stores/scenarioViewSettings';
import { findLabOfRun, listPrograms, programLabs } from '../programs/assignmentLink';

/**
 * Loads the code that encodes and decodes share links. It loads on first use, because it includes
 * the scenario schema.
 */
export const loadLinkCodec = () => import('./runLinkAndFileCodec');

export interface RunOpenSaveDependencies {
  readonly session: Session;
  readonly stores: RunStores;
  readonly mode: App['mode'];
  /** Loads an algorithm with its workload and properties. */
  readonly loadAlgorithm: (
    id: string,
    workload?: string,
    bug?: string,
  ) => Promise<Algorithm | null>;
  /** Called after the run has been replaced. `push` means that it needs a new history entry. */
  readonly onOpened: (historyMode: BrowserHistoryMode) => void;
  /** True once the user has a run open, so that there is work to preserve. */
  readonly isOpen: () => boolean;
  /** Restores the URL of the current run. */
  readonly restoreAddress: () => void;
  /**
   * Shows other runs next to the current one. With `keepPosition`, they start at the current run's
   * position.
   */
  readonly compare?: (runs: readonly ComparedRun[], keepPosition: boolean) => Promise<void>;
  /** True if playback should start automatically. */
  readonly mayPlay: () => boolean;
}

type RunToShow = Omit<Extract<ModeEvent, { type: 'openRun' }>, 'type'>;

/** How far to search for a run's first leader, in simulated time. */
const FIRST_LEADER_SEARCH_US = 20_000_000;
const FIRST_LEADER_SEARCH_EVENTS = 40_000;
/** A run that ends within this time after its first election is shown from the start. */
const MIN_TIME_AFTER_ELECTION_US = 1_000_000;
/** The default run never ends. Looking further ahead would squeeze its election on the leader bar. */
const DEFAULT_RUN_PREVIEW_US = 200_000;

export function createRunOpenSaveApi(ports: RunOpenSaveDependencies): RunOpenSaveApi {
  const { session, stores, mode } = ports;
  const requests = createOpenRequests(mode);
  /** Null until the link codec has loaded. */
  let codec: Awaited<ReturnType<typeof loadLinkCodec>> | null = null;
  const getCodec = async () => (codec = await loadLinkCodec());
  /** The fragment last written for the current run, or an empty string if there is none. */
  let currentFragment = '';

  /** An exercise opens paused, so that it does not give its answer away. */
  const shouldPlay = ({ timing }: Scenario): boolean => timing !== 'textbook' && ports.mayPlay();
  /** Resolves to null if loading fails, or if the request is out of date by then. */
  const loadForRequest = async (
    scenario: Scenario,
    cause: OpenCause,
  ): Promise<Algorithm | null> => {
    const finish = requests.begin(cause);
    const algorithm = await load(ports, scenario);
    return finish() ? algorithm : null;
  };
  const showRun = (run: RunToShow, algorithm: Algorithm, at?: number): void => {
    const { scenario, cause } = run;
    if (cause === 'open') revertScenarioViewSettings(stores, session.scenario.view);
    mode.send({ type: 'openRun', ...run });
    session.open(scenario, algorithm, at);
    if (at === undefined) seekToStart(session);
    else skipStartupEvents(session);
    currentFragment = '';
    pageStore.setState({ loadError: null });
    stores.view.setState({ positions: {} });
    for (const { problem: doubt } of listScenarioWarnings(scenario, algorithm)) {
      showNotice({ key: 'notice.doubt', values: { doubt }, tone: 'watch', way: null });
    }
    applyScenarioViewSettings(stores, scenario.view);
  };
  const openScenario: RunOpenSaveApi['openScenario'] = async (given, from, options = {}) => {
    const { cause = 'open', historyMode = 'push', panel } = options;
    // A revision of a lesson's scene leaves the lesson, and must not end where the scene ends.
    const hasSameEnd = cause === 'revise' && given.untilMs === session.scenario.untilMs;
    const scenario = hasSameEnd ? restoreScenarioEndTime(stores.lesson, given) : given;
    const algorithm = await loadForRequest(scenario, cause);
    if (algorithm === null || options.isWanted?.() === false) return;
    showRun({ scenario, cause }, algorithm);
    if (panel !== undefined) stores.view.setState({ panel });
    if (from === 'firstLeader') seekToEndOfFirstElection(session);
    stores.player.setState({ playing: shouldPlay(scenario) });
    ports.onOpened(historyMode);
    if (from === 'start') showScenarioIntro(stores, scenario);
  };
  const openPlace: RunOpenSaveApi['openAtPosition'] = async (
    scenario,
    position,
    historyMode,
    beside,
    cause = 'open',
  ) => {
    const { event, us } = position;
    const algorithm = await loadForRequest(scenario, cause);
    if (algorithm === null) return false;
    const comparison = cause === 'scene' ? getModeComparison(mode.getState()) : null;
    if (comparison?.restart(scenario, position, beside) === true) return true;
    showRun({ scenario, cause }, algorithm, event);
    // The position is between two events, so advance the time without running the next event.
    if (session.playhead.us < us) session.advanceTo(us, 0);
    stores.player.setState({ playing: false });
    ports.onOpened(historyMode);
    if (beside?.length) await ports.compare?.(beside, true);
    return true;
  };
  const openLoaded = (
    loaded: LoadedScenario,
    historyMode: BrowserHistoryMode,
    notes?: readonly Problem[],
  ): void => {
    const { scenario, algorithm, at, answer, beside } = loaded;
    pageStore.setState({ dialog: null });
    const isEditing = mode.getState().kind === 'program';
    const entry = historyMode === 'push' ? {} : readRunHistoryState();
    const {
      showsCode = isEditing ||
        (beside === undefined && !isSmallPage() && !stores.lesson.getState().writing),
    } = entry;
    const position = at?.event ?? scenario.view?.at;
    showRun({ scenario, cause: 'open', showsCode }, algorithm, position);
    const isOwnRun = 'showsCode' in entry;
    const isExercise = mode.getState().kind === 'exercise' && beside === undefined;
    if (isOwnRun && isExercise) resumeExercise(ports);
    // A link to a specific event opens paused.
    stores.player.setState({ playing: position === undefined && shouldPlay(scenario) });
    ports.onOpened(historyMode);
    codec?.showRunOpenedNotices(session, loaded, notes, isOwnRun);
    if (answer?.by !== undefined) {
      showNotice({ key: 'notice.answer', values: { by: answer.by }, tone: 'info', way: null });
    }
    if (historyMode !== 'again') showScenarioIntro(stores, scenario);
    if (beside !== undefined) void ports.compare?.(beside, false);
  };
  const open = async (
    from: LoadError['from'],
    historyMode: BrowserHistoryMode,
    read: () => Promise<Result<LoadedScenario>>,
    fragment = '',
  ): Promise<void> => {
    const finish = requests.begin('open');
    const result = await readAndLoadAlgorithm(ports, read).catch(toFailedResult);
    if (!finish()) return;
    if (result.ok) {
      const { run, lab } = splitLabFragment(fragment);
      if (lab !== undefined)
        for (const program of listPrograms(result.value)) programLabs.set(program, lab);
      openLoaded(result.value, historyMode, result.notes);
      currentFragment = run;
    } else {
      stores.player.setState({ playing: false });
      pageStore.setState({ loadError: { from, problems: result.problems }, dialog: null });
    }
  };
  const runAccess: RunOpenSaveApi = {
    openStart: (historyMode = 'push') =>
      openScenario(DEFAULT_SCENARIO, 'firstLeader', { historyMode }),
    openScenario,
    openAtPosition: openPlace,
    load: (scenario) => load(ports, scenario),
    openLink: (fragment, historyMode) =>
      open(
        'link',
        historyMode,
        async () => (await getCodec()).loadRunFromLink(splitLabFragment(fragment).run),
        fragment,
      ),
    openFile: (text) => open('file', 'push', async () => (await getCodec()).loadRunFromText(text)),
    cancelOpen: requests.cancel,
    hasWork: () => ports.isOpen() || readLocalStorage('work') !== null,
    keepWork: () => keepWork(ports, runAccess),
    content: (withPosition) => getLinkContent(ports, withPosition),
    link: async (reader) => {
      const { encodeShareLink, encodeLinkForStudents } = await getCodec();
      return (reader === 'author' ? encodeShareLink : encodeLinkForStudents)(getLinkContent(ports));
    },
    prepareLinks: async () => (codec ?? (await getCodec().catch(() => null))) !== null,
    getUrlFragmentSync: (withPosition = true, isNew = false) => {
      if (codec === null) return null;
      const content = getLinkContent(ports, withPosition);
      currentFragment = codec.getUrlFragmentForRun(content, isNew ? '' : currentFragment);
      return addLabToFragment(
        currentFragment,
        findLabOfRun(content, mode.getState().kind === 'program'),
      );
    },
    saveFile: () =>
      void runExportAndReportErrors(() => {
        const { scenario, made } = getLinkContent(ports, false);
        downloadText(
          `${getRunFileName(session)}.json`,
          JSON.stringify(addVersionsToScenario(scenario, made), shortenNumberedNodes, 2),
        );
        codec?.markRunInFile(scenario);
      }),
  };
  return runAccess;
}

/** Restores what a link leaves out: the end of the round, which is between two events, and a phone's panel with the question. */
function resumeExercise({ session, stores }: RunOpenSaveDependencies): void {
  const { event, us } = session.playhead;
  if (event > getStartEvent(session) && session.flights().length > 0)
    session.advanceTo(getRoundEndUs(getRoundNumber(us)), 0);
  if (isSmallPage() && !pageStore.getState().present) stores.view.setState({ panel: 'overview' });
}

/** Returns to the current run, or to the last run saved in this browser. */
async function keepWork(ports: RunOpenSaveDependencies, runAccess: RunOpenSaveApi): Promise<void> {
  if (ports.isOpen()) {
    ports.restoreAddress();
    pageStore.setState({ loadError: null });
    return;
  }
  const work = readLocalStorage('work');
  if (work !== null) await runAccess.openLink(work, 'push');
}

/** Returns the run in share link format, including its view settings. */
function getLinkContent(
  { session, stores, mode }: RunOpenSaveDependencies,
  withPosition = true,
): ShareLinkContent {
  const { at, scenario, made } = session.toLink();
  const view = getNonDefaultViewSettings(stores, session.scenario.view);
  const beside = getModeComparison(mode.getState())?.runs(withPosition);
  return {
    scenario: {
      ...restoreScenarioEndTime(stores.lesson, scenario),
      ...(view !== null && { view }),
    },
    made,
    ...(withPosition && at !== undefined && { at }),
    ...(beside && { beside }),
  };
}

async function load(ports: RunOpenSaveDependencies, scenario: Scenario): Promise<Algorithm | null> {
  const { algorithm: id, workload, bug, program } = scenario;
  try {
    if (program !== undefined) return await loadProgramWithProperties(scenario);
    const algorithm = await ports.loadAlgorithm(id, workload?.kind, bug);
    if (algorithm !== null) return algorithm;
    showNotice({ key: 'notice.runFailed', values: { why: id }, tone: 'alert', way: null });
  } catch (error) {
    const key = program === undefined ? 'notice.loadFailed' : 'notice.runFailed';
    showNotice({ key, values: { why: (error as Error).message }, tone: 'alert', way: null });
  }
  return null;
}

/** Reads a link or file, and then loads the remaining code that its algorithm needs. */
async function readAndLoadAlgorithm(
  ports: RunOpenSaveDependencies,
  read: () => Promise<Result<LoadedScenario>>,
): Promise<Result<LoadedScenario>> {
  const result = await read();
  if (result.ok) {
    const { algorithm } = result.value;
    if (algorithm.program === undefined)
      await ports.loadAlgorithm(algorithm.id, algorithm.workload?.id);
    else await loadProgramWithProperties(result.value.scenario);
  }
  return result;
}

function toFailedResult(error: unknown): Result<never> {
  const problem = error instanceof Error ? error.message : String(error);
  const problems: Problem[] = [{ path: '', problem, hint: '' }];
  return { ok: false, problems };
}

/**
 * The maximum number of characters of a scenario's description shown in a notification. The About
 * dialog shows the full text.
 */
const MAX_ABOUT_LENGTH = 320;
const MAX_ABOUT_LENGTH_SMALL = 110;

function showScenarioIntro({ view }: RunStores, { about, timing }: Scenario): void {
  const [first = ''] = about?.split('\n') ?? [];
  const isExercise = timing === 'textbook';
  // The Overview shows an exercise's question.
  if (first === '' || (isExercise && view.getState().panel === 'overview')) return;
  const maxLength = isSmallPage() && !isExercise ? MAX_ABOUT_LENGTH_SMALL : MAX_ABOUT_LENGTH;
  const isShort = first.length <= maxLength;
  const watch = isShort ? first : `${first.slice(0, first.lastIndexOf(' ', maxLength))} …`;
  const way = { key: 'notice.more', go: () => pageStore.setState({ dialog: 'about' }) };
  showNotice({ key: 'notice.watch', values: { watch }, tone: 'watch', way: isShort ? null : way });
}

/**
 * Seeks to just after the first election. Seeks to the start instead if no leader is found or the
 * run ends soon afterward.
 */
export function seekToEndOfFirstElection(session: Session): void {
  const chunkUs = 10_000;
  while (session.leadershipPeriods.length === 0 && session.frontier.us < FIRST_LEADER_SEARCH_US) {
    if (session.ended !== null || session.frontier.event > FIRST_LEADER_SEARCH_EVENTS) break;
    session.seekUs(session.frontier.us + chunkUs);
  }
  const first = session.leadershipPeriods[0];
  const isDefault = session.scenario === DEFAULT_SCENARIO;
  session.seekUs(
    (first?.fromUs ?? 0) + (isDefault ? DEFAULT_RUN_PREVIEW_US : MIN_TIME_AFTER_ELECTION_US),
  );
  const isOver = session.ended !== null && session.ended.reason !== 'until';
  if (first === undefined || isOver) seekToStart(session);
  else session.seekUs(first.fromUs);
}

/** Builds a name from the algorithm, node count and seed, such as `conclave-raft-5-7`. */
export function getRunFileName({ scenario }: Pick<Session, 'scenario'>): string {
  const { algorithm, nodes, seed } = scenario;
  const count = typeof nodes === 'number' ? nodes : nodes.length;
  const safe = (seed ?? '1').replaceAll(/[^\w-]+/g, '_');
  return `conclave-${algorithm}-${count}-${safe}`;
}
