/**
 * A scene played ahead as it goes when nobody touches it: where it opens and ends, which option is right, and the
 * figures for its texts. It works in slices, so that a page stays awake, and on a session of its own.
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

/** Events computed in one slice: a few milliseconds of wall time. */
const SLICE_EVENTS = 1_000;

const START: Playhead = { event: 0, us: 0 };

/** What a scene waits for and never comes to, in words. */
export interface Missing {
  readonly of: 'from' | 'until';
  readonly why: string;
}

const TOO_EARLY = 'The scene starts after that time.';

/** A place that is looked for: an instant, or where a goal is met. Ends at `lastUs` at the latest. */
interface Search {
  readonly lastUs: number;
  readonly watch: GoalWatch | null;
}

export class Rehearsal {
  /** Where the scene opens; null: not found yet, or it never does. */
  from: Playhead | null = null;
  /** Where it ends; null: not found yet, or it never does. */
  until: Playhead | null = null;
  /** Of each option whether it is right; empty before the end is found, and where nothing is asked. */
  options: readonly Judgement[] = [];
  /** What never comes; null: all is well so far. */
  missing: Missing | null = null;
  private search: Search;
  /** One for each option; they look at every slice too, so that nothing is left for the end. */
  private answers: readonly GoalWatch[] = [];

  constructor(
    readonly scene: LoadedScene,
    private readonly session: Session,
  ) {
    const { from = { atMs: 0 } } = scene.scene;
    this.search = searchFor(from, START, usOf(SEARCH_MS));
    // At 0 ms is before anything has happened, as when a scenario is opened.
    if ('atMs' in from && from.atMs === 0) this.found(START);
  }

  /** The run that is played ahead, as far as it has been computed. */
  get run(): RunView {
    return this.session;
  }

  get done(): boolean {
    return this.until !== null || this.missing !== null;
  }

  /** Works for a moment; true once everything is known. */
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

  /** A text of the scene with the figures of its run. */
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

/** Begins to play a scene ahead; call `goOn` until it says true. `session`: a run of its scenario, untouched. */
export function rehearse(
  scene: LoadedScene,
  session = createSession(scene.scenario, scene.algorithm),
): Rehearsal {
  return new Rehearsal(scene, session);
}
