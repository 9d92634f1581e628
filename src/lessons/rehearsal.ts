/**
 * Plays a lesson scene ahead without user actions to find its start, its end, the correct answer
 * and its placeholder values. Uses a separate session and works in slices to keep the UI
 * responsive.
 */
import { usOf } from '../scenario/assemble';
import { createSession } from '../session/createSession';
import { judgedBy, watchGoal } from '../session/goals';
import type { GoalWatch, Judgement } from '../session/goals';
import { whyEnded } from '../session/runEnd';
import type { Playhead, RunEnd, RunView, Session } from '../session/types';
import { fillText } from './fill';
import { lastUsOf } from './judge';
import { SEARCH_MS } from './limits';
import type { LoadedScene } from './read';
import type { Moment } from './types';

/** Takes a few milliseconds of wall-clock time. */
const SLICE_EVENTS = 1_000;

const START: Playhead = { event: 0, us: 0 };

/** Describes a scene's `from` or `until` condition that is never reached. */
export interface Missing {
  readonly of: 'from' | 'until';
  readonly why: string;
}

const TOO_EARLY = 'The scene starts after that time.';

/**
 * A search for a fixed time or for the position where a goal is met. Ends at `lastUs` at the
 * latest.
 */
interface Search {
  readonly lastUs: number;
  readonly watch: GoalWatch | null;
}

export class Rehearsal {
  /** The scene's start position. Null if it has not been found yet or is never reached. */
  from: Playhead | null = null;
  /** The scene's end position. Null if it has not been found yet or is never reached. */
  until: Playhead | null = null;
  /**
   * Whether each answer option is correct. Empty until the end is found, or if the scene has no
   * question.
   */
  options: readonly Judgement[] = [];
  /** Set when the scene's start or end turns out to be unreachable. */
  missing: Missing | null = null;
  private search: Search;
  /**
   * One watch per answer option. They are updated on every slice, so that no long computation is
   * left for the end.
   */
  private answers: readonly GoalWatch[] = [];

  constructor(
    readonly scene: LoadedScene,
    private readonly session: Session,
  ) {
    const { from = { atMs: 0 } } = scene.scene;
    this.search = searchFor(from, START, usOf(SEARCH_MS));
    // A start at 0 ms means before the first event, as when a scenario is opened.
    if ('atMs' in from && from.atMs === 0) this.found(START);
  }

  /** The dry run's session, as far as it has been simulated. */
  get run(): RunView {
    return this.session;
  }

  get done(): boolean {
    return this.until !== null || this.missing !== null;
  }

  /** Simulates one slice of events. Returns true when the dry run is complete. */
  goOn(eventsMax = SLICE_EVENTS): boolean {
    if (this.done) return true;
    const { session, search } = this;
    const isThere = session.computeTo(search.lastUs, eventsMax);
    const { frontier, ended } = session;
    for (const answer of this.answers) answer.metBy(session, frontier);
    const found = search.watch?.metBy(session, frontier) ?? null;
    if (found !== null) this.found(found);
    else if (!isThere) return false;
    else if (search.watch !== null || frontier.us < search.lastUs) this.miss(ended);
    else if (search.lastUs < (this.from?.us ?? 0)) this.missing = { of: 'until', why: TOO_EARLY };
    else this.found({ event: session.trace.countAt(search.lastUs), us: search.lastUs });
    return this.done;
  }

  /** Fills the placeholders in `text` with values from the dry run. */
  fill(text: string): string {
    const { from, until, session } = this;
    return from === null ? text : fillText(text, session, from, until ?? session.frontier);
  }

  private found(place: Playhead): void {
    const { scene } = this.scene;
    if (this.from === null) {
      this.from = place;
      this.answers = scene.ask?.options.map(({ right }) => watchGoal(right, place)) ?? [];
      const lastUs = lastUsOf(scene, this.session, place);
      const { until } = scene;
      this.search = searchFor(until ?? { atMs: lastUs / 1000 }, place, lastUs);
      return;
    }
    this.until = place;
    this.options = this.answers.map((answer) => judgedBy(answer, this.session, place));
  }

  private miss(ended: RunEnd | null): void {
    const of = this.from === null ? 'from' : 'until';
    const ms = this.session.frontier.us / 1000;
    const why =
      ended === null
        ? `The search stopped at ${ms} ms. The condition had not been met by then.`
        : `The run ended at ${ms} ms because ${whyEnded(ended.reason)}. The condition had not been met by then.`;
    this.missing = { of, why };
  }
}

function searchFor(moment: Moment, from: Playhead, lastUs: number): Search {
  if ('atMs' in moment) return { lastUs: usOf(moment.atMs), watch: null };
  return { lastUs, watch: watchGoal(moment, from) };
}

/**
 * Starts a dry run of a scene. Call `advance` until it returns true. `session` must be an
 * unmodified run of the scene's scenario.
 */
export function rehearse(
  scene: LoadedScene,
  session = createSession(scene.scenario, scene.algorithm),
): Rehearsal {
  return new Rehearsal(scene, session);
}
