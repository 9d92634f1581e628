/**
 * Steps to the next or previous notable event in any of the compared runs. It computes ahead as
 * needed, and discards that work if no event is found.
 */
import { beatsOf } from '../../../narration/beats';
import { nextStory, previousStory } from '../../../narration/story';
import type { Micros } from '../../../engine/protocol';
import { untilUsOf } from '../../../scenario/shift';
import type { Session } from '../../../session/types';
import { notify } from '../../state/stores/noticeStore';
import type { Controls } from '../../state/player/controls';
import type { Together } from './together';

/** How far ahead to search, and how much virtual time to compute per step. */
const SEARCH_US = 60_000_000;
const CHUNK_US = 10_000;

/** Given the current event count, returns the event count to seek to, or null if none is known. */
type Find = (run: Session, events: number) => number | null;

interface Place {
  readonly run: Session;
  readonly event: number;
  readonly us: Micros;
}

const usAfter = ({ trace }: Session, events: number): Micros =>
  events === 0 ? 0 : trace.timeUs(events - 1);

function placesOf(runs: readonly Session[], find: (run: Session) => number | null): Place[] {
  return runs.flatMap((run) => {
    const event = find(run);
    return event === null ? [] : [{ run, event, us: usAfter(run, event) }];
  });
}

/**
 * Returns the earliest match after the playhead in any run, or null if there is none within a
 * minute.
 */
function nextPlace({ runs }: Together, find: Find): Place | null {
  const from = new Map(runs.map((run) => [run, run.playhead.event]));
  const limitUs = Math.max(...runs.map(({ frontier }) => frontier.us)) + SEARCH_US;
  for (;;) {
    const places = placesOf(runs, (run) => find(run, from.get(run) ?? 0));
    const first = places.reduce<Place | null>(
      (best, place) => (best === null || place.us < best.us ? place : best),
      null,
    );
    // Another run may have an earlier match that has not been computed yet.
    const wantedUs = first?.us ?? limitUs;
    const behind = runs.filter(
      ({ ended, frontier }) => ended === null && frontier.us < Math.min(wantedUs, limitUs),
    );
    if (behind.length === 0) return first;
    const leastUs = Math.min(...behind.map(({ frontier }) => frontier.us));
    for (const run of behind) run.computeTo(Math.min(leastUs + CHUNK_US, wantedUs), Infinity);
  }
}

/** Returns the latest match before the playhead in any run. */
function placeBefore({ runs, playhead: now }: Together, find: Find): Place | null {
  const places = placesOf(runs, (run) => {
    const { event } = run.playhead;
    // A run with no event at the current time is already past its last event, so that event counts
    // as a match.
    return find(run, usAfter(run, event) < now.us ? event + 1 : event);
  });
  return places.reduce<Place | null>(
    (best, place) => (best === null || place.us > best.us ? place : best),
    null,
  );
}

export type Steps = Pick<
  Controls,
  'storyForward' | 'storyBack' | 'beatForward' | 'beatBack' | 'nextReign'
>;

/**
 * `pauseAndMove` pauses, runs the move and updates the page. If `everyEvent` returns true, routine
 * events count as steps too.
 */
export function stepsOf(
  together: Together,
  moving: (move: () => void) => void,
  everyEvent: () => boolean,
): Steps {
  const go = (place: Place | null, none: string): void => {
    if (place !== null) together.seekIn(place.run, place.event);
    else notify({ key: none, values: {}, tone: 'info', way: null });
  };
  const forward = (find: Find, none: string) => (): void =>
    moving(() => {
      const frontiers = together.runs.map(({ frontier }) => frontier);
      const next = nextPlace(together, find);
      const endUs = untilUsOf(together.scenario) ?? Infinity;
      const place = next !== null && next.us <= endUs ? next : null;
      if (place === null) {
        for (const [index, run] of together.runs.entries()) {
          const frontier = frontiers[index];
          if (frontier !== undefined && run.frontier.us > frontier.us) run.forgetFrom(frontier);
        }
      }
      go(place, none);
    });
  const back = (find: Find) => (): void => moving(() => go(placeBefore(together, find), ''));
  const story = forward(nextStory, 'notice.noBeat');
  const storyBefore = back(previousStory);
  return {
    storyForward: () => (everyEvent() ? moving(() => void together.stepForward()) : story()),
    storyBack: () => (everyEvent() ? moving(() => void together.stepBack()) : storyBefore()),
    beatForward: forward(
      (run, events) => beatsOf(run).next(events)?.until ?? null,
      'notice.noBeat',
    ),
    beatBack: back((run, events) => beatsOf(run).previous(events)?.until ?? 0),
    nextReign: forward(
      (run, events) => beatsOf(run).nextReign(events)?.until ?? null,
      'notice.noReign',
    ),
  };
}
