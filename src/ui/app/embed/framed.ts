/**
 * Creates a read-only app for an embedded run. It plays within the time range in the URL and stores
 * nothing.
 */
import { registry } from '../../../algorithms/registry';
import type { Micros } from '../../../engine/protocol';
import type { FrameLook } from '../../../scenario/frameLink';
import { encodeLink } from '../../../scenario/link';
import type { Loaded } from '../../../scenario/load';
import { untilUsOf } from '../../../scenario/shift';
import type { LinkedRun } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { App, Modes } from '../../state/context/app';
import { browserFrames, createFrameLoop } from '../../lib/frame';
import type { Ways } from '../../state/context/runAccess';
import type { AddressSync } from '../../state/player/addressSync';
import type { Controls } from '../../state/player/controls';
import { createControls } from '../../state/player/controls';
import { atEnd } from '../../state/player/end';
import type { Player } from '../../state/player/player';
import { createPlayer } from '../../state/player/player';
import { createHands } from '../../state/context/hands';
import type { Stores } from '../../state/stores/stores';
import { createStores } from '../../state/stores/stores';
import { takeHints } from '../../state/stores/viewHints';

export interface Framed {
  readonly app: App;
  /** Returns a share link to the current event, including any compared runs. */
  readonly link: () => string;
}

/** The time range of the run that is shown. */
interface Stretch {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly loops: boolean;
}

/** Returns the time at which playback ends or loops, or null if the run has no end. */
export function endOf({ scenario }: Pick<Loaded, 'scenario'>, { toMs }: FrameLook): Micros | null {
  return toMs === null ? untilUsOf(scenario) : Math.round(toMs * 1000);
}

const closed = (): never => {
  throw new Error('An embedded view cannot open a different run.');
};

const WAYS: Ways = {
  openStart: closed,
  openScenario: closed,
  openPlace: closed,
  load: closed,
  openLink: closed,
  openFile: closed,
  keepWork: closed,
  hasWork: () => false,
  content: closed,
  link: closed,
  address: closed,
  addressAtOnce: () => null,
  saveFile: closed,
};

const MODES: Modes = {
  resumeLesson: closed,
  openLessonEditor: closed,
  togglePresentation: closed,
  openSpeakerNotes: closed,
};

const nothing = (): void => undefined;

/** The embedded view never changes its URL. */
const ADDRESS: AddressSync = {
  edited: nothing,
  settled: nothing,
  moving: nothing,
  opened: nothing,
  cancel: nothing,
};

export function createFramed(loaded: Loaded, fragment: string, look: FrameLook): Framed {
  const { scenario, algorithm, at } = loaded;
  const session = createSession(scenario, algorithm, at?.event ?? scenario.view?.at);
  const stores = createStores();
  const frames = createFrameLoop(browserFrames());
  takeHints(stores, scenario.view);
  const player = createPlayer({
    session,
    stores,
    frames,
    onSettled: () => controls.changed('moved'),
  });
  const all = createControls({
    session,
    stores,
    frames,
    player,
    address: ADDRESS,
    edit: closed,
    drawSeed: closed,
  });
  const stretch: Stretch = {
    fromUs: Math.round((look.fromMs ?? 0) * 1000),
    // A run's natural end needs no marker unless playback loops there.
    toUs: (look.toMs === null && !look.loop ? null : endOf(loaded, look)) ?? Infinity,
    loops: look.loop,
  };
  const controls = replaying(all, { session, stores }, stretch);
  if (look.fromMs !== null || look.toMs !== null || look.loop) {
    markStretch(stores, stretch);
    stayWithin(stretch, { session, stores, frames, controls, player });
  }
  const beside = loaded.beside?.map(linkedRun);
  const link = (): string => {
    const made = encodeLink({ ...session.toLink(), ...(beside && { beside }) });
    return made.ok ? made.value : fragment;
  };
  const app: App = {
    session,
    stores,
    frames,
    controls,
    hands: createHands(),
    ways: WAYS,
    modes: MODES,
    algorithms: registry,
  };
  return { app, link };
}

function linkedRun(loaded: Loaded): LinkedRun {
  const { made } = loaded;
  const { scenario, at } = loaded.saved ?? loaded;
  if (made === null) throw new Error('the share link is missing its version information');
  return { scenario, made, ...(at && { at }) };
}

/** Makes the end of the range act as the end of the run. Pressing Play there restarts the range. */
function replaying(
  controls: Controls,
  { session, stores }: Pick<App, 'session' | 'stores'>,
  { fromUs, toUs }: Stretch,
): Controls {
  const play = (): void => {
    if (atEnd(session) || session.playhead.us >= toUs) session.seekUs(fromUs);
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
function markStretch({ time }: Stores, { fromUs, toUs }: Stretch): void {
  const loop = { fromUs, toUs: toUs === Infinity ? null : toUs };
  time.setState({ loop });
  time.subscribe((now) => {
    if (now.loop !== loop) time.setState({ loop });
  });
}

interface Within extends Pick<App, 'session' | 'stores' | 'frames' | 'controls'> {
  readonly player: Player;
}

/**
 * Moves the playhead back into the range before each frame is drawn. Without looping, playback
 * pauses at the end of the range.
 */
function stayWithin({ fromUs, toUs, loops }: Stretch, within: Within): void {
  const { session, stores, frames, controls, player } = within;
  const keep = (): void => {
    const { us } = session.playhead;
    const nearest = Math.min(toUs, Math.max(fromUs, us));
    // A seek is in progress, or the run ended before the range starts.
    if (player.seeking() || (nearest > us && atEnd(session))) return;
    const rests = nearest === toUs && !loops && stores.player.getState().playing;
    if (nearest > session.frontier.us) controls.seekUs(nearest);
    else if (nearest !== us) {
      session.seekUs(nearest);
      controls.changed('moved');
    }
    if (rests) controls.pause();
  };
  keep();
  frames.on('player', keep);
}
