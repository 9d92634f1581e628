/**
 * Adds a scenario's highlight, the event that its description promises, to the key events. This
 * module is loaded with the first document that can have a highlight.
 */
import type { Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { BEATS } from './beat';
import type { Beat } from './beat';
import { beatsOf, marking, POINT } from './beats';
import { stepSentence } from './stepSentence';

/**
 * Returns true if a manual command took effect by this event, in which case the scenario's text may
 * no longer be accurate.
 */
function wasChanged({ commands }: RunView, event: number): boolean {
  return commands.some(
    ({ origin, outcome }) =>
      origin === 'hand' && outcome?.effect === 'done' && outcome.event <= event,
  );
}

/**
 * Creates the highlight's key event, either standalone or as a replacement for `host`, the key
 * event that contains it.
 */
function told(run: RunView, event: number, host: Beat | undefined): Beat {
  const { trace, world, scenario } = run;
  const say = wasChanged(run, event) ? undefined : scenario.point?.say;
  const said: Phrase | null = say === undefined ? null : { key: POINT, values: { say } };
  const { gravity } = BEATS.point;
  if (host !== undefined) {
    return { ...host, phrase: said ?? host.phrase, gravity: Math.max(host.gravity, gravity) };
  }
  const node = world.ids[trace.actorOf(event)] ?? null;
  return {
    kind: 'point',
    event,
    until: event + 1,
    us: trace.timeUs(event),
    gravity,
    node,
    nodes: node === null ? [] : [node],
    phrase: said ?? stepSentence(run, event),
  };
}

/** The last result, cached so that an unchanged highlight keeps its object identity. */
interface Known {
  readonly revision: number;
  readonly event: number;
  readonly host: Beat | undefined;
  readonly beat: Beat;
  readonly among: readonly Beat[];
  readonly beats: readonly Beat[];
}

/**
 * Enables highlights for all runs. `findHighlightEvent` returns the event that matches the
 * highlight of a run's scenario, or -1.
 */
export function tellPoints(eventOf: (run: RunView) => number): void {
  marking.said = (run, events) =>
    beatsOf(run).all.find(({ until, phrase }) => until === events && phrase.key === POINT)?.phrase;
  const marked = new WeakMap<RunView, Known>();
  marking.reached = (run, from, to) => {
    // Getting the key events also refreshes the cached highlight.
    if (beatsOf(run).all.length === 0) return null;
    const beat = marked.get(run)?.beat;
    const isTold = beat?.phrase.key === POINT && beat.until > from && beat.until <= to;
    return isTold ? beat.until : null;
  };
  marking.mark = (run, among) => {
    const event = eventOf(run);
    if (event < 0) {
      // Drop the cached highlight, which may belong to an earlier scenario or fork of the same
      // session.
      marked.delete(run);
      return among;
    }
    const { revision } = run;
    const before = marked.get(run);
    const isSame = before?.revision === revision && before.event === event;
    if (isSame && before.among === among) return before.beats;
    const at = among.findIndex(
      (beat) => beat.kind !== 'broken' && beat.event <= event && event < beat.until,
    );
    const host = among[at];
    const beat = isSame && before.host === host ? before.beat : told(run, event, host);
    const next = among.findIndex((one) => one.event > event);
    const place = next < 0 ? among.length : next;
    const beats = host === undefined ? among.toSpliced(place, 0, beat) : among.with(at, beat);
    marked.set(run, { revision, event, host, beat, among, beats });
    return beats;
  };
}
