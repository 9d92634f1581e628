/**
 * Chooses the caption shown during playback: the most important recent key event, or else the state
 * of the cluster. An important step's own caption takes precedence.
 */
import type { NodeId, TranslatablePhrase, Micros } from '../../engine/protocol';
import { restate } from '../../measure/sidePanels';
import { getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import type { KeyEvent } from '../key-events/keyEvent';
import { HIGHLIGHT_PHRASE_KEY, getKeyEvents } from '../key-events/keyEventList';
import { getRunHistory } from '../runHistoryIndex';
import { getKeyEventCaption } from './keyEventCaption';
import { describeLeadershipObstacle } from '../cluster-status/leadershipObstacleCaptions';
import { findSimulationTimeSecondsEarlier } from '../pacing/autoPlaybackSpeed';
import { describeClusterState } from '../cluster-status/clusterStateCaptions';
import { countFollowersIncludingLeader } from './electionCaptions';

/** How long a key event stays in the caption, in wall-clock seconds. */
const CAPTION_DISPLAY_SECONDS = 1.8;

export interface PlaybackCaption {
  readonly phrase: TranslatablePhrase;
  /**
   * A second sentence giving the reason, shown if it fits. Null if the first sentence already gives
   * the reason.
   */
  readonly more: TranslatablePhrase | null;
  /** Time of the key event or the countdown, or null if the caption describes the present state. */
  readonly us: Micros | null;
  readonly keyEvent: KeyEvent | null;
}

const lastCaptions = new WeakMap<RunView, PlaybackCaption>();

/**
 * Returns the caption at time `us`. `pace` is 'auto' or a speed in simulated ms per second. The
 * same object is returned while the text is unchanged, so callers can compare by identity.
 */
export function getPlaybackCaption(
  run: RunView,
  us: Micros,
  pace: number | 'auto',
): PlaybackCaption {
  const fromUs =
    pace === 'auto'
      ? findSimulationTimeSecondsEarlier(run, us, CAPTION_DISPLAY_SECONDS)
      : us - CAPTION_DISPLAY_SECONDS * pace * 1000;
  // When the time window reaches back to the start of the run, it must include the event at time 0.
  const keyEvents = getKeyEvents(run);
  let keyEvent = keyEvents.findMostImportant(fromUs === 0 ? -1 : fromUs, us);
  while (keyEvent !== null && isOutdated(run, keyEvent, us))
    keyEvent = keyEvents.findMostImportant(keyEvent.us, us);
  const previous = lastCaptions.get(run);
  const caption =
    keyEvent === null ? describeCurrentState(run, us, pace) : describeKeyEvent(run, keyEvent, us);
  if (previous?.keyEvent === keyEvent && JSON.stringify(previous) === JSON.stringify(caption))
    return previous;
  lastCaptions.set(run, caption);
  return caption;
}

function describeKeyEvent(run: RunView, keyEvent: KeyEvent, us: Micros): PlaybackCaption {
  const { phrase: then, more } = getKeyEventCaption(run, keyEvent);
  const phrase = restate(run, then, run.trace.countAt(us));
  return { phrase, more, us: phrase === then ? keyEvent.us : null, keyEvent };
}

/**
 * Returns true if a caption is no longer true at time `us`, because its leader has stepped down or
 * stopped working, its split brain has ended, or its follower count or a belief that it tells has changed.
 */
export function isOutdated(
  run: RunView,
  { kind, node, nodes, phrase, until, isExpected, us: keyEventUs }: KeyEvent,
  us: Micros,
): boolean {
  if (keyEventUs === us || kind === 'ended' || phrase.key === HIGHLIGHT_PHRASE_KEY) return false;
  const history = getRunHistory(run);
  const hasChanged = (id: NodeId): boolean =>
    history.node(id).belief.at(us) !== history.node(id).belief.after(until);
  // A bug stays news. An expected violation mostly tells who follows whom, which the cluster may repair.
  if (kind === 'broken') return isExpected === true && nodes.some(hasChanged);
  const was = getStatusAfter(run.statusChanges, until);
  const now = getStatusAfter(run.statusChanges, run.trace.countAt(us));
  const namesLeader = kind === 'accepted' || kind === 'twoLeaders';
  if (namesLeader && was.working !== null && was.working !== now.working) return true;
  if (namesLeader && was.conflicting.length > now.conflicting.length) return true;
  const { believers } = history;
  const current = believers.at(us).map((believer) => believer.node);
  if (believers.after(until).some((believer) => !current.includes(believer.node))) return true;
  if (node === null || !/:(accepted(In)?|takesLeadUnheard(In)?)$/.test(phrase.key)) return false;
  return (
    countFollowersIncludingLeader(run, node, until) !==
    countFollowersIncludingLeader(run, node, run.trace.countAt(us))
  );
}

type ShownCountdown = PlaybackCaption & { readonly us: Micros; readonly id: string };

/** The latest countdown with each key, as it first appeared. */
const countdowns = new WeakMap<RunView, Map<string, ShownCountdown>>();

/**
 * Describes the state of the cluster at `us`. At the playhead, anything that blocks an election or
 * the leader takes precedence. A sentence that keeps changing cannot be read, so at Auto speed a
 * countdown keeps its first value, and shows the time at which that value was true.
 */
function describeCurrentState(run: RunView, us: Micros, pace: number | 'auto'): PlaybackCaption {
  const obstacle = us === run.playhead.us ? describeLeadershipObstacle(run) : null;
  const phrase = obstacle ?? describeClusterState(run, us);
  const caption = { phrase, more: null, us: null, keyEvent: null };
  if (pace !== 'auto' || phrase.values?.['untilMs'] === undefined) return caption;
  const id = JSON.stringify([run.revision, { ...phrase.values, left: '' }]);
  const shown = countdowns.get(run) ?? new Map<string, ShownCountdown>();
  const first = shown.get(phrase.key);
  const countdown = first?.id === id && first.us <= us ? first : { ...caption, us, id };
  countdowns.set(run, shown.set(phrase.key, countdown));
  return countdown;
}
