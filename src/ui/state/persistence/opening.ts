/**
 * Opens runs from the default scenario, a URL, a file, the library or browser history, and writes
 * them to the URL or a file. The current run is never lost when opening another one fails.
 */
import type { Algorithm } from '../../../engine/protocol';
import type { LinkContent, Problem, Result, Scenario } from '../../../scenario/types';
import type { Session } from '../../../session/types';
import type { Loaded } from '../../../scenario/load';
import { doubtsOf } from '../../../scenario/doubts';
import { withVersions } from '../../../scenario/versions';
import { closeActs } from '../stores/actStore';
import { forgetWatch, notify } from '../stores/noticeStore';
import type { Trouble } from '../stores/pageStore';
import { pageStore } from '../stores/pageStore';
import { clearSelection } from '../stores/selectionStore';
import { holdTool } from '../stores/toolStore';
import type { BesideRun } from '../stores/comparedRun';
import { besideStore } from '../context/beside';
import { saveText } from '../../lib/saveText';
import { tryExport } from '../actions/tryExport';
import { asWritten } from '../stores/lessonStore';
import { isSmallPage } from '../../lib/pageWidth';
import type { Entry, Ways } from '../context/runAccess';
import { START_SCENARIO } from './startScenario';
import type { Stores } from '../stores/stores';
import { recall, remember } from '../../lib/storage';
import { hintsNow, takeHints } from '../stores/viewHints';

/** The codec loads on first use, because it includes the scenario schema. */
export const loadLinkCodec = () => import('./linkCodec');

export interface OpeningPorts {
  readonly session: Session;
  readonly stores: Stores;
  /** Loads an algorithm with its workload and properties. */
  readonly loadAlgorithm: (id: string, workload?: string) => Promise<Algorithm | null>;
  /** Called after the run has been replaced. `push` means that it needs a new history entry. */
  readonly onOpened: (entry: Entry) => void;
  /** True once the user has a run open, so that there is work to preserve. */
  readonly isOpen: () => boolean;
  /** Restores the URL of the current run. */
  readonly restoreAddress: () => void;
  /**
   * Shows other runs next to the current one. With `keepPosition`, they start at the current run's
   * position.
   */
  readonly compare?: (runs: readonly BesideRun[], stays: boolean) => Promise<void>;
  /** True if playback should start automatically. */
  readonly mayPlay: () => boolean;
}

/** Limits on the search for a run's first leader, in simulated time and in events. */
const FIRST_REIGN_US = 20_000_000;
const FIRST_REIGN_EVENTS = 40_000;
/** A run that ends within this time after its first election is shown from the start. */
const AFTER_US = 1_000_000;

export function createWays(ports: OpeningPorts): Ways {
  const { session, stores } = ports;
  /** Incremented each time a run is requested, so that only the latest request takes effect. */
  let opening = 0;
  /** Null until the link codec has loaded. */
  let codec: Awaited<ReturnType<typeof loadLinkCodec>> | null = null;
  const withCodec = async () => (codec = await loadLinkCodec());
  /** The fragment last written for the current run, or an empty string if there is none. */
  let named = '';

  const show = (scenario: Scenario, algorithm: Algorithm, at?: number): void => {
    // Opening a different run ends any comparison.
    besideStore.setState({ now: null });
    session.open(scenario, algorithm, at);
    named = '';
    forgetPicks(stores);
    holdTool(stores.tool, 'hand');
    pageStore.setState({ trouble: null });
    stores.view.setState({ positions: {} });
    for (const doubt of doubtsOf(scenario, algorithm)) {
      notify({ key: 'notice.doubt', values: { doubt }, tone: 'watch', way: null });
    }
    takeHints(stores, scenario.view);
  };
  const openScenario: Ways['openScenario'] = async (scenario, from) => {
    const turn = ++opening;
    const algorithm = await load(ports, scenario);
    if (algorithm === null || turn !== opening) return;
    show(scenario, algorithm);
    if (from === 'firstReign') seekFirstReign(session);
    stores.player.setState({ playing: ports.mayPlay() });
    ports.onOpened('push');
    if (from === 'start') tellAbout(scenario);
  };
  const openPlace: Ways['openPlace'] = async (scenario, place, entry, beside) => {
    const { event, us } = place;
    const turn = ++opening;
    const algorithm = await load(ports, scenario);
    if (algorithm === null || turn !== opening) return false;
    if (besideStore.getState().now?.beginAnew(scenario, place, beside) === true) return true;
    show(scenario, algorithm, event);
    // The position is between two events, so advance the time without running the next event.
    if (session.playhead.us < us) session.advanceTo(us, 0);
    stores.player.setState({ playing: false });
    ports.onOpened(entry);
    if (beside?.length) await ports.compare?.(beside, true);
    return true;
  };
  const openLoaded = (loaded: Loaded, entry: Entry, notes?: readonly Problem[]): void => {
    const { scenario, algorithm, at, answer, beside } = loaded;
    pageStore.setState({ dialog: null });
    const place = at?.event ?? scenario.view?.at;
    show(scenario, algorithm, place);
    // A link to a specific event opens paused.
    stores.player.setState({ playing: place === undefined && ports.mayPlay() });
    ports.onOpened(entry);
    codec?.tellOpened(session, loaded, notes);
    if (answer?.by !== undefined) {
      notify({ key: 'notice.answer', values: { by: answer.by }, tone: 'info', way: null });
    }
    if (entry !== 'again') tellAbout(scenario);
    if (beside !== undefined) void ports.compare?.(beside, false);
  };
  const open = async (
    from: Trouble['from'],
    entry: Entry,
    read: () => Promise<Result<Loaded>>,
    fragment = '',
  ): Promise<void> => {
    const turn = ++opening;
    const result = await wholly(ports, read).catch(refused);
    if (turn !== opening) return;
    if (result.ok) {
      openLoaded(result.value, entry, result.notes);
      named = fragment;
    } else {
      stores.player.setState({ playing: false });
      pageStore.setState({ trouble: { from, problems: result.problems }, dialog: null });
    }
  };
  const ways: Ways = {
    openStart: () => openScenario(START_SCENARIO, 'firstReign'),
    openScenario,
    openPlace,
    load: (scenario) => load(ports, scenario),
    openLink: (fragment, entry) =>
      open('link', entry, async () => (await withCodec()).loadLink(fragment), fragment),
    openFile: (text) => open('file', 'push', async () => (await withCodec()).loadText(text)),
    hasWork: () => ports.isOpen() || recall('work') !== null,
    keepWork: () => keepWork(ports, ways),
    content: (withPlace) => contentOf(stores, session, withPlace),
    link: async (withPlace) =>
      (await withCodec()).encodeLink(contentOf(stores, session, withPlace)),
    address: async (withPlace, isNew) => {
      const { addressFor } = await withCodec();
      named = addressFor(contentOf(stores, session, withPlace), isNew ? '' : named);
      remember('work', named);
      return named;
    },
    addressAtOnce: () => codec && codec.addressFor(contentOf(stores, session), named),
    saveFile: () =>
      void tryExport(() => {
        const { scenario, made } = contentOf(stores, session, false);
        saveText(
          `${fileName(session)}.json`,
          JSON.stringify(withVersions(scenario, made), null, 2),
        );
      }),
  };
  return ways;
}

/** Clears the selection, menu and notifications that belong to the previous run. */
function forgetPicks(stores: Stores): void {
  clearSelection(stores.selection);
  closeActs(stores.acts);
  forgetWatch();
}

/** Returns to the current run, or to the last run saved in this browser. */
async function keepWork(ports: OpeningPorts, ways: Ways): Promise<void> {
  if (ports.isOpen()) {
    pageStore.setState({ trouble: null });
    ports.restoreAddress();
    return;
  }
  const work = recall('work');
  if (work !== null) await ways.openLink(work, 'keep');
}

/** Returns the run in share link format, including its view hints. */
function contentOf(stores: Stores, session: Session, withPlace = true): LinkContent {
  const { at, scenario, made } = session.toLink();
  const view = hintsNow(stores);
  const beside = besideStore.getState().now?.runs(withPlace);
  return {
    scenario: { ...asWritten(stores.lesson, scenario), ...(view !== null && { view }) },
    made,
    ...(withPlace && at !== undefined && { at }),
    ...(beside && { beside }),
  };
}

async function load(
  ports: OpeningPorts,
  { algorithm: id, workload }: Scenario,
): Promise<Algorithm | null> {
  try {
    const algorithm = await ports.loadAlgorithm(id, workload?.kind);
    if (algorithm !== null) return algorithm;
    notify({ key: 'notice.runFailed', values: { why: id }, tone: 'alert', way: null });
  } catch {
    notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
  }
  return null;
}

/** Reads a link or file, and then loads the remaining code that its algorithm needs. */
async function wholly(
  ports: OpeningPorts,
  read: () => Promise<Result<Loaded>>,
): Promise<Result<Loaded>> {
  const result = await read();
  if (result.ok) {
    const { id, workload } = result.value.algorithm;
    await ports.loadAlgorithm(id, workload?.id);
  }
  return result;
}

function refused(error: unknown): Result<never> {
  const problem = error instanceof Error ? error.message : String(error);
  const problems: Problem[] = [{ path: '', problem, hint: '' }];
  return { ok: false, problems };
}

/**
 * The notification shows at most this many characters of the description. The About dialog has the
 * rest.
 */
const ABOUT_LENGTH = 320;
const ABOUT_LENGTH_SMALL = 110;

function tellAbout({ about }: Scenario): void {
  const [first = ''] = about?.split('\n') ?? [];
  if (first === '') return;
  const most = isSmallPage() ? ABOUT_LENGTH_SMALL : ABOUT_LENGTH;
  const isShort = first.length <= most;
  const watch = isShort ? first : `${first.slice(0, first.lastIndexOf(' ', most))} …`;
  const way = { key: 'notice.more', go: () => pageStore.setState({ dialog: 'about' }) };
  notify({ key: 'notice.watch', values: { watch }, tone: 'watch', way: isShort ? null : way });
}

/**
 * Seeks to just after the first election. Seeks to the start instead if no leader is found or the
 * run ends soon afterward.
 */
export function seekFirstReign(session: Session): void {
  const chunkUs = 10_000;
  while (session.reigns.length === 0 && session.frontier.us < FIRST_REIGN_US) {
    if (session.ended !== null || session.frontier.event > FIRST_REIGN_EVENTS) break;
    session.seekUs(session.frontier.us + chunkUs);
  }
  const first = session.reigns[0];
  session.seekUs((first?.fromUs ?? 0) + AFTER_US);
  const isOver = session.ended !== null && session.ended.reason !== 'until';
  if (first === undefined || isOver) session.seekEvent(0);
  else session.seekUs(first.fromUs);
}

/** Builds a name from the algorithm, node count and seed, such as `conclave-raft-5-7`. */
export function fileName({ scenario }: Pick<Session, 'scenario'>): string {
  const { algorithm, nodes, seed } = scenario;
  const count = typeof nodes === 'number' ? nodes : nodes.length;
  const safe = (seed ?? '1').replaceAll(/[^\w-]+/g, '_');
  return `conclave-${algorithm}-${count}-${safe}`;
}
