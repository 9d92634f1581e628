/** Finds the moves in a run: the commands that are carried out while messages are held. */
import type { CommandRecord, RunView } from '../types';

const MOVE_NAMES = [
  'deliver',
  'drop',
  'duplicate',
  'timeout',
  'request',
  'crash',
  'restart',
] as const;

/** The command that a move records. */
export type MoveName = (typeof MOVE_NAMES)[number];

export interface PlayedMove {
  readonly record: CommandRecord;
  /** The command's event. */
  readonly first: number;
  /** The event count after its effects, which are the events at its time up to the next command. */
  readonly until: number;
}

/** True if the user schedules the run, move by move. Holding only timers or disk writes is a fault like any other. */
export const holdsMessages = ({ world }: Pick<RunView, 'world'>): boolean =>
  world.holding.includes('messages');

/** Adds the events of an executed command. */
export function toPlayedMove({ trace }: RunView, record: CommandRecord): PlayedMove {
  const { event: first, us } = record.outcome!;
  let until = first + 1;
  while (
    until < trace.length &&
    trace.timeUs(until) === us &&
    trace.kind(until) !== 'command' &&
    trace.kind(until) !== 'start'
  )
    until++;
  return { record, first, until };
}

function findMoves(run: RunView): readonly PlayedMove[] {
  const { commands } = run;
  const moves: PlayedMove[] = [];
  if (!commands.some(({ command }) => command.do === 'hold')) return moves;
  let isHolding = false;
  const executed = commands.filter(({ outcome }) => outcome !== null);
  for (const record of executed.sort((a, b) => a.outcome!.event - b.outcome!.event)) {
    const { effect } = record.outcome!;
    const { command } = record;
    if (effect === 'done' && (command.do === 'hold' || command.do === 'unhold'))
      isHolding = command.do === 'hold' && (command.kinds?.includes('messages') ?? true);
    if (isHolding && MOVE_NAMES.includes(command.do as MoveName))
      moves.push(toPlayedMove(run, record));
  }
  return moves;
}

/** The list of commands is replaced whenever one is executed. */
const cache = new WeakMap<object, { events: number; moves: readonly PlayedMove[] }>();

/** Lists the moves as far as the run has been simulated, in order. A skipped move is listed too. */
export function listPlayedMoves(run: RunView): readonly PlayedMove[] {
  let known = cache.get(run.commands);
  if (known?.events !== run.trace.length)
    cache.set(run.commands, (known = { events: run.trace.length, moves: findMoves(run) }));
  return known.moves;
}

export const findPlayedMove = (run: RunView, event: number): PlayedMove | undefined =>
  listPlayedMoves(run).find(({ first, until }) => first <= event && event < until);
