/**
 * Creates a read-only app for an embedded run. It plays within the time range in the URL and stores
 * nothing.
 */
import type { Micros } from '../../../engine/protocol';
import type { EmbedOptions } from '../../../scenario/links/embedLink';
import { encodeShareLink } from '../../../scenario/links/shareLink';
import type { LoadedScenario } from '../../../scenario/loadScenario';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { RunInShareLink } from '../../../scenario/types';
import { applyTimeUnit } from '../../../i18n/initTranslations';
import { createSession } from '../../../session/createSession';
import type { App } from '../../state/context/appContext';
import { createBrowserFrameScheduler, createFrameLoop } from '../../lib/frameLoop';
import type { UrlSync } from '../../state/player/urlSync';
import type { RunControls } from '../../state/player/runControls';
import { createRunControls } from '../../state/player/runControls';
import { isAtRunEnd } from '../../state/player/isAtRunEnd';
import type { PlaybackDriver } from '../../state/player/playbackDriver';
import { createPlaybackDriver } from '../../state/player/playbackDriver';
import { createGestureState } from '../../state/context/gestureState';
import type { RunStores } from '../../state/stores/createRunStores';
import { advanceToTimeOf, skipStartupEvents } from '../../state/player/seekToStart';
import { createRunStores } from '../../state/stores/createRunStores';
import { applyScenarioViewSettings } from '../../state/stores/scenarioViewSettings';
import { createModeStore } from '../../state/modes/modeStore';
import { createUnavailableModes } from '../../state/context/unavailableModes';
import { createGuideStore } from '../../state/guides/guideStore';

export interface EmbeddedApp {
  readonly app: App;
  /** Returns a share link to the current event, including any compared runs. */
  readonly link: () => string;
}

/** The time range of the run that is shown. */
interface PlaybackRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly loops: boolean;
}

/** Returns the time at which playback ends or loops, or null if the run has no end. */
export function getPlaybackEndUs(
  { scenario }: Pick<LoadedScenario, 'scenario'>,
  { toMs }: EmbedOptions,
): Micros | null {
  return toMs === null ? getRunEndUs(scenario) : Math.round(toMs * 1000);
}

const throwUnsupported = (): never => {
  throw new Error('An embedded view cannot open a different run.');
};

const DISABLED_RUN_ACCESS: App['runAccess'] = {
  openStart: throwUnsupported,
  openScenario: throwUnsupported,
  openAtPosition: throwUnsupported,
  openLink: throwUnsupported,
  openFile: throwUnsupported,
  loadComparison: throwUnsupported,
  content: throwUnsupported,
  link: throwUnsupported,
  getUrlFragmentSync: () => null,
  saveFile: throwUnsupported,
};

const noop = (): void => undefined;

/** The embedded view never changes its URL. */
const NO_URL_SYNC: UrlSync = {
  edited: noop,
  settled: noop,
  moving: noop,
  opened: noop,
};

export function createEmbeddedApp(
  loaded: LoadedScenario,
  fragment: string,
  options: EmbedOptions,
): EmbeddedApp {
  const { scenario, algorithm, at } = loaded;
  const session = createSession(scenario, algorithm, at?.event ?? scenario.view?.at);
  skipStartupEvents(session);
  advanceToTimeOf(session, at);
  applyTimeUnit(scenario);
  const stores = createRunStores();
  const mode: App['mode'] = createModeStore(session, stores);
  const guide = createGuideStore(mode);
  const frames = createFrameLoop(createBrowserFrameScheduler());
  applyScenarioViewSettings(stores, scenario.view);
  const player = createPlaybackDriver({
    session,
    stores,
    guide,
    frames,
    onSettled: () => controls.changed('moved'),
  });
  const baseControls = createRunControls({
    session,
    stores,
    guide,
    frames,
    player,
    address: NO_URL_SYNC,
    edit: throwUnsupported,
    drawSeed: throwUnsupported,
  });
  const range: PlaybackRange = {
    fromUs: Math.round((options.fromMs ?? 0) * 1000),
    // Playback has no time limit unless the URL sets an end time or playback loops.
    toUs:
      (options.toMs === null && !options.loop ? null : getPlaybackEndUs(loaded, options)) ??
      Infinity,
    loops: options.loop,
  };
  const controls = limitControlsToRange(baseControls, { session, stores }, range);
  if (options.fromMs !== null || options.toMs !== null || options.loop) {
    showRangeAsLoop(stores, range);
    keepPlayheadInRange(range, { session, stores, frames, controls, player });
  }
  const comparedRuns = loaded.beside?.map(toLinkedRun);
  const link = (): string => {
    const made = encodeShareLink({
      ...session.toLink(),
      ...(comparedRuns && { beside: comparedRuns }),
    });
    return made.ok ? made.value : fragment;
  };
  const app: App = {
    session,
    stores,
    guide,
    frames,
    controls,
    gestures: createGestureState(),
    runAccess: DISABLED_RUN_ACCESS,
    mode,
    modes: createUnavailableModes(throwUnsupported),
    get router(): never {
      return throwUnsupported();
    },
  };
  return { app, link };
}

function toLinkedRun(loaded: LoadedScenario): RunInShareLink {
  const { made } = loaded;
  const { scenario, at } = loaded.saved ?? loaded;
  if (made === null) throw new Error('the share link is missing its version information');
  return { scenario, made, ...(at && { at }) };
}

/** Makes the end of the range act as the end of the run. Pressing Play there restarts the range. */
function limitControlsToRange(
  controls: RunControls,
  { session, stores }: Pick<App, 'session' | 'stores'>,
  { fromUs, toUs }: PlaybackRange,
): RunControls {
  const play = (): void => {
    if (isAtRunEnd(session) || session.playhead.us >= toUs) session.seekUs(fromUs);
    controls.play();
  };
  const toggle = (): void => {
    if (stores.player.getState().playing) controls.pause();
    else play();
  };
  // Seek to the end of the range even if it has not been simulated yet.
  const toEnd = toUs === Infinity ? controls.toEnd : () => controls.seekUs(toUs);
  return { ...controls, play, toggle, toEnd };
}

/**
 * Shows the range on the leader bar as a loop. The markers are read-only, so any change is
 * reverted.
 */
function showRangeAsLoop({ time }: RunStores, { fromUs, toUs }: PlaybackRange): void {
  const loop = { fromUs, toUs: toUs === Infinity ? null : toUs };
  time.setState({ loop });
  time.subscribe((now) => {
    if (now.loop !== loop) time.setState({ loop });
  });
}

interface PlaybackContext extends Pick<App, 'session' | 'stores' | 'frames' | 'controls'> {
  readonly player: PlaybackDriver;
}

/**
 * Moves the playhead back into the range before each frame is drawn. Without looping, playback
 * pauses at the end of the range.
 */
function keepPlayheadInRange(
  { fromUs, toUs, loops }: PlaybackRange,
  context: PlaybackContext,
): void {
  const { session, stores, frames, controls, player } = context;
  const clampPlayhead = (): void => {
    const { us } = session.playhead;
    const nearest = Math.min(toUs, Math.max(fromUs, us));
    // A seek is in progress, or the run ended before the range starts.
    if (player.isSeeking() || (nearest > us && isAtRunEnd(session))) return;
    const shouldPause = nearest === toUs && !loops && stores.player.getState().playing;
    if (nearest > session.frontier.us) controls.seekUs(nearest);
    else if (nearest !== us) {
      session.seekUs(nearest);
      controls.changed('moved');
    }
    if (shouldPause) controls.pause();
  };
  clampPlayhead();
  frames.on('player', clampPlayhead);
}
