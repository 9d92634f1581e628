/** Converts between a position in a run and the start or the end of a scene. */
import { msToUs } from '../scenario/parsing/timeUnits';
import type { CommandRecord, Playhead, RunView, Session } from '../session/types';
import type { SceneBoundary, TimeBoundary } from './types';

/** True for a time that includes all events of its instant. */
export const isWholeInstant = (boundary: SceneBoundary): boundary is TimeBoundary =>
  'atMs' in boundary && boundary.events === undefined && boundary.commands === undefined;

/** True for a boundary that only marks a place, unlike "n2 leads". Up to version 0.6, the editor marked a step with a bare count. */
export const isPosition = (boundary: SceneBoundary): boolean =>
  'atMs' in boundary ||
  ('nth' in boundary &&
    Object.keys(boundary).length === 2 &&
    ['acts', 'lost'].includes(boundary.when));

const findFirstEventAt = ({ trace }: RunView, us: number): number => trace.countAt(us - 1);

/** In the order of their execution, as far as the run is computed. */
const listCommandsAt = ({ commands }: RunView, us: number): readonly Playhead[] =>
  commands
    .flatMap(({ outcome }) => (outcome?.us === us ? outcome : []))
    .sort((a, b) => a.event - b.event);

/** `run` must be computed through the boundary's time. */
export function locateTime(run: RunView, { atMs, events, commands }: TimeBoundary): Playhead {
  const us = msToUs(atMs);
  const all = run.trace.countAt(us);
  const event =
    commands === undefined
      ? findFirstEventAt(run, us) + (events ?? all)
      : (listCommandsAt(run, us)[commands]?.event ?? all);
  if (event >= all) return { event: all, us };
  // The playhead reaches an instant only with its first event.
  return { event, us: event > findFirstEventAt(run, us) ? us : Math.max(0, us - 1) };
}

/** Returns the boundary just before a command, or null if the run ends earlier. */
export function endBeforeCommand(run: Session, { index, us }: CommandRecord): TimeBoundary | null {
  run.computeTo(us, Infinity);
  const { outcome } = run.commands[index]!;
  if (outcome === null) return null;
  const commands = listCommandsAt(run, outcome.us).findIndex(
    ({ event }) => event === outcome.event,
  );
  return { atMs: outcome.us / 1000, commands };
}

/**
 * A time includes all events of its instant, and a scene that ends at its starting time plays none.
 * Any other position also needs the number of events.
 */
export function toSceneBoundary(
  run: Session,
  from: Playhead,
  { event, us }: Playhead,
): TimeBoundary {
  run.computeTo(us, Infinity);
  const isTime = event === (us > from.us ? run.trace.countAt(us) : from.event);
  return { atMs: us / 1000, ...(!isTime && { events: event - findFirstEventAt(run, us) }) };
}
