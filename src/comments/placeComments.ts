/**
 * Finds the step of each comment. The place depends only on the scenario, so no edit has to update a
 * comment, and reversing an edit brings it back. The search uses a copy of the run, because the page's
 * own must not be computed far ahead.
 */
import { COMMANDS } from '../engine/commands/commandTable';
import type { EventCondition, Micros, NodeId } from '../engine/protocol';
import { countStartupEvents } from '../lib/countStartupEvents';
import { getStatusAfter } from '../measure/statusHistory';
import { msToUs } from '../scenario/buildRunSpec';
import type { ScenarioComment } from '../scenario/types';
import { createSession } from '../session/createSession';
import { findFirstMatchingEvent } from '../session/goals/findMatchingEvents';
import type { CommandRecord, RunView, Session } from '../session/types';
import { findOutcomeAt } from '../narration/outcomes/findOutcomes';
import { getRoundNumber, getStartEvent, hasRounds } from '../narration/rounds/rounds';
import { findStepAt, getStepCompleteUs } from '../narration/steps/stepList';
import type { RunStep } from '../narration/steps/stepList';

export interface PlacedComment {
  readonly comment: ScenarioComment;
  /** The position in the scenario's `comments`. */
  readonly index: number;
  /** A `changed` comment is at a similar step. A `missing` one waits at the command before its step. */
  readonly state: 'found' | 'changed' | 'missing';
  /** Set if the comment is `missing` only because the search stopped at `MAX_COMMENT_EVENTS`. */
  readonly limit?: 'run' | 'search';
  /** The step's first event. */
  readonly first: number;
  /** The event count just after the step. */
  readonly until: number;
  readonly us: Micros;
}

/** Bounds the time that a comment costs: in all, and from its command on. */
export const MAX_COMMENT_EVENTS = { run: 200_000, search: 30_000, batch: 200 };

export const copyRun = (run: RunView): Session =>
  createSession(
    { ...run.scenario, commands: run.commands.map(({ command }) => command) },
    run.algorithm,
  );

/** Returns the whole step that tells the event. A routine event is a step by itself. */
export function findWholeStep(run: Session, event: number): RunStep {
  run.computeTo(run.trace.timeUs(event), MAX_COMMENT_EVENTS.search);
  const begun = findStepAt(run, event + 1);
  if (!begun?.events.includes(event)) return findStepAt(run, event + 1, { everyEvent: true })!;
  run.computeTo(getStepCompleteUs(run, begun), MAX_COMMENT_EVENTS.search);
  return findStepAt(run, event + 1)!;
}

/** Returns the event whose step tells the command, or null if the run does not reach it. */
export function findCommandEvent(run: Session, { index, us }: CommandRecord): number | null {
  run.computeTo(us, MAX_COMMENT_EVENTS.run - run.trace.length);
  const { command, outcome } = run.commands[index]!;
  if (outcome === null) return null;
  const isTold = COMMANDS[command.do].isToldByItsEvent && outcome.effect === 'done';
  return Math.min(outcome.event + (isTold ? 1 : 0), run.trace.length - 1);
}

/** Yields the events from `from` on, and up to `lastUs`, that meet the condition. Its `nth` is ignored. */
export function* iterateMatches(
  run: Session,
  { nth: _nth, ...condition }: EventCondition,
  from: number,
  lastUs: Micros,
): Generator<number, void> {
  for (let next = from, isOver = false; next < from + MAX_COMMENT_EVENTS.search;) {
    const end = Math.min(run.trace.countAt(lastUs), from + MAX_COMMENT_EVENTS.search);
    const match = findFirstMatchingEvent(run, [condition], next, end);
    if (match !== null) yield match.event;
    else if (isOver) return;
    else isOver = run.computeTo(lastUs, MAX_COMMENT_EVENTS.batch);
    next = match === null ? Math.max(next, end) : match.event + 1;
  }
}

/** Lists the nodes that meet the condition within the step. */
export function listMatchingNodes(
  run: RunView,
  { events }: RunStep,
  { node: _node, nth: _nth, ...condition }: EventCondition,
): readonly NodeId[] {
  const actors = events
    .filter((event) => findFirstMatchingEvent(run, [condition], event, event + 1) !== null)
    .map((event) => run.trace.actorOf(event));
  return run.world.ids.filter((_, actor) => actors.includes(actor));
}

/** Lists the nodes that lead after the first `events` events, or still believe so. */
export function listLeadersAfter(run: RunView, events: number): readonly NodeId[] {
  const { working, conflicting, stale } = getStatusAfter(run.statusChanges, events);
  return run.world.candidates.filter((id) => [working, ...conflicting, ...stale].includes(id));
}

/** Returns the nth match, or else the last one. */
function takeNth(matches: Iterable<number>, nth: number): { event: number; isNth: boolean } | null {
  const found: number[] = [];
  for (const event of matches) if (found.push(event) === nth) break;
  return found.length === 0 ? null : { event: found.at(-1)!, isNth: found.length === nth };
}

type Place = Pick<PlacedComment, 'state' | 'limit' | 'first' | 'until' | 'us'>;

function placeAt(run: Session, event: number | null, state: Place['state']): Place {
  if (event !== null) {
    const { first, until, us } = findWholeStep(run, event);
    return { state, first, until, us };
  }
  run.computeTo(0, MAX_COMMENT_EVENTS.search);
  const until = hasRounds(run) ? getStartEvent(run) : countStartupEvents(run);
  return { state, first: 0, until, us: 0 };
}

/** Identifies a step, counting from the command before it. */
export type StepAnchor = Omit<ScenarioComment, 'say' | 'title' | 'after'>;

/** `own` is the command from which the anchor counts: undefined for the start, and null if it is gone. */
function findPlace(
  run: Session,
  { atMs, was, when, ...filter }: Omit<StepAnchor, 'leaders'>,
  own: CommandRecord | null | undefined,
): Place {
  const commands = run.commands.toSorted((a, b) => a.us - b.us);
  const formerUs = atMs === undefined ? Infinity : msToUs(atMs);
  const ownEvent = own ? findCommandEvent(run, own) : null;
  const isLost = own !== undefined && ownEvent === null;
  const base = isLost
    ? commands.findLast(
        (one) => one.us < (own?.us ?? formerUs) && findCommandEvent(run, one) !== null,
      )
    : own;
  const baseEvent = base ? findCommandEvent(run, base) : null;
  const leaveOut = (limit: Place['limit'] | false = false): Place => ({
    ...placeAt(run, baseEvent, 'missing'),
    ...(limit && { limit }),
  });
  // A similar step before the command would be the wrong one.
  if (own && isLost) return leaveOut(run.trace.length >= MAX_COMMENT_EVENTS.run && 'run');
  if (when === undefined) return placeAt(run, baseEvent, isLost ? 'missing' : 'found');
  // A command that was inserted before the step does not end the search.
  const next = commands.find(({ us }) => us > Math.max(formerUs, base?.us ?? 0));
  const lastUs = next?.us ?? Number.MAX_SAFE_INTEGER;
  function* iterateBeforeNext(condition: EventCondition): Generator<number, void> {
    for (const event of iterateMatches(run, condition, baseEvent ?? 0, lastUs))
      if (event < ((next && run.commands[next.index]!.outcome?.event) ?? Infinity)) yield event;
  }
  const search = (condition: EventCondition, nth = 1): ReturnType<typeof takeNth> =>
    takeNth(iterateBeforeNext(condition), nth);
  const condition = { ...filter, when };
  const { node, ...anyNode } = condition;
  const same = search(condition, condition.nth);
  if (same?.isNth) {
    // The page writes `was`, and then names all nodes of the step.
    const step = findWholeStep(run, same.event);
    const nodes = listMatchingNodes(run, step, condition);
    const hasOtherNodes =
      was !== undefined && when === 'applies' && nodes.join() !== [node].flat().join();
    const isOther = hasOtherNodes || (isLost && step.us !== formerUs);
    return placeAt(run, same.event, isOther ? 'changed' : 'found');
  }
  const end = (baseEvent ?? 0) + MAX_COMMENT_EVENTS.search;
  if (run.trace.length >= end && run.trace.timeUs(end - 1) < Math.min(formerUs, lastUs))
    return leaveOut('search');
  const similar = same ?? (node === undefined || when === 'acts' ? null : search(anyNode));
  return similar ? placeAt(run, similar.event, 'changed') : leaveOut();
}

/** The same step can have another picture: a heartbeat looks alike with one leader or two. */
export function placeAnchor(
  run: Session,
  { leaders, ...anchor }: StepAnchor,
  own: CommandRecord | null | undefined,
): Place {
  const place = findPlace(run, anchor, own);
  if (place.state !== 'found' || leaders === undefined) return place;
  const now = listLeadersAfter(run, place.until);
  const isSame = now.length === leaders.length && now.every((id) => leaders.includes(id));
  return isSame ? place : { ...place, state: 'changed' };
}

function placeComment(run: Session, comment: ScenarioComment): Place {
  const { say: _say, title: _title, after, ...anchor } = comment;
  const own = run.commands.find(({ command }) => command.id === after) ?? null;
  return placeAnchor(run, anchor, after === undefined ? undefined : own);
}

interface Placing {
  readonly inputs: readonly object[];
  readonly placed: readonly PlacedComment[];
}

const placings = new WeakMap<RunView, Placing>();
const NONE: readonly PlacedComment[] = [];

/** Lists the comments in the order of their steps. The result is the same object until the run is edited. */
export function getPlacedComments(run: RunView): readonly PlacedComment[] {
  const { scenario, commands } = run;
  if (scenario.comments === undefined) return NONE;
  const inputs = [scenario, ...commands.map(({ command }) => command)];
  const known = placings.get(run);
  if (known?.inputs.length === inputs.length && known.inputs.every((one, at) => one === inputs[at]))
    return known.placed;
  const copy = copyRun(run);
  const placed = scenario.comments
    .map((comment, index) => ({ comment, index, ...placeComment(copy, comment) }))
    .sort((a, b) => a.until - b.until || a.index - b.index);
  placings.set(run, { inputs, placed });
  return placed;
}

/** A comment whose step no longer happens is shown only where it can be moved. */
export const listShownComments = (run: RunView): readonly PlacedComment[] =>
  getPlacedComments(run).filter(({ state }) => state !== 'missing');

interface ShownComment {
  readonly text: string;
  readonly title: string | undefined;
}

/** Returns the comment of the step that has just ended at the playhead, or null. A later outcome has its own caption. */
export function getCurrentComment(run: RunView): ShownComment | null {
  const { event: events } = run.playhead;
  const shown = listShownComments(run);
  const reached = shown.findLast(({ until }) => until <= events);
  // Lost messages can follow a round's step, and the start's comment is there before the nodes are.
  const isCurrent =
    (reached?.until === events && (reached.us === run.playhead.us || !findOutcomeAt(run))) ||
    (reached && hasRounds(run) && getRoundNumber(reached.us) === getRoundNumber(run.playhead.us));
  const opening = !reached && shown.find(({ comment }) => !comment.after && !comment.when);
  const at = isCurrent ? reached : opening;
  return at ? joinComments(run, at.until) : null;
}

/** An edit can bring several comments to one step. */
function joinComments(run: RunView, events: number): ShownComment | null {
  const all = listShownComments(run).flatMap(({ until, comment }) =>
    until === events ? comment : [],
  );
  const text = all.map(({ say }) => say).join(' ');
  return text === '' ? null : { text, title: all.find(({ title }) => title)?.title };
}

/** Returns the event count after the first commented step that ends in (from, to], or null. */
export const findCommentAfter = (run: RunView, from: number, to: number): number | null =>
  listShownComments(run).find(({ until }) => until > from && until <= to)?.until ?? null;
