/** Divides a run into chapters. A fault, a repair, the user's request or the loss of the working leader begins one. */
import type { RunView } from '../../session/types';
import { findWorkingLeader } from '../cluster-status/workingLeader';
import type { KeyEvent } from '../key-events/keyEvent';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { getKeyEvents } from '../key-events/keyEventList';
import { hasRounds } from '../rounds/rounds';

export interface Chapters {
  /** The event count just after each chapter's first event, in order. The first is 0. */
  readonly starts: readonly number[];
  /** The starts that are the user's actions. */
  readonly userStarts: ReadonlySet<number>;
}

/** A branch of an exercise is told like any other failover. */
export const isToldInRounds = (run: RunView): boolean =>
  hasRounds(run) && run.scenario.branch === undefined;

const beginsChapter = ({ kind }: KeyEvent): boolean =>
  (KEY_EVENT_KINDS[kind].isClusterChange && kind !== 'resume') ||
  kind === 'act' ||
  kind === 'timeout';

function findChapters(run: RunView, keyEvents: readonly KeyEvent[]): Chapters {
  if (isToldInRounds(run)) return { starts: [0], userStarts: new Set() };
  const commands = keyEvents.filter(beginsChapter);
  const losses = run.leadershipPeriods.flatMap(({ toEvent, leader }) =>
    toEvent !== null && findWorkingLeader(run, toEvent) === leader ? [toEvent + 1] : [],
  );
  const resumes = run.facts.flatMap(({ fact, event }) => (fact === 'resumed' ? [event + 1] : []));
  const requests = run.commands.flatMap(({ command, origin, outcome }) =>
    command.do === 'request' && origin === 'hand' && outcome ? [outcome.event + 1] : [],
  );
  const starts = new Set([
    0,
    ...commands.map(({ until }) => until),
    ...losses,
    ...resumes,
    ...requests,
  ]);
  const isByUser = ({ event }: KeyEvent): boolean =>
    run.commands[run.trace.event(event).command ?? -1]?.origin === 'hand';
  return {
    starts: [...starts].sort((a, b) => a - b),
    userStarts: new Set([...commands.filter(isByUser).map(({ until }) => until), ...requests]),
  };
}

/** The list of key events is replaced whenever it changes. */
const cache = new WeakMap<readonly KeyEvent[], Chapters & { readonly facts: number }>();

export function getChapters(run: RunView): Chapters {
  const keyEvents = getKeyEvents(run).all;
  let chapters = cache.get(keyEvents);
  if (chapters?.facts !== run.facts.length)
    cache.set(keyEvents, (chapters = { ...findChapters(run, keyEvents), facts: run.facts.length }));
  return chapters;
}
