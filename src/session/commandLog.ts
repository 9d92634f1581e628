/**
 * The commands of a run as a person sees them: those of the scenario and those done by hand, with
 * their drawn times and what became of them.
 */
import type { Fact, Micros } from '../engine/protocol';
import { usOf } from '../scenario/assemble';
import type { Command, Deed } from '../scenario/types';
import type { CommandRecord } from './types';

type Outcome = NonNullable<CommandRecord['outcome']>;

/** The command log with what became of each command, kept as the facts grow. */
export class CommandLog {
  /** Replaced, never changed, when a command fires. */
  records: readonly CommandRecord[];
  private walked = 0;

  /** `times`: the drawn instant of each command, by its place in the list. */
  constructor(
    readonly commands: readonly Command[],
    times: readonly Micros[],
  ) {
    this.records = commands.map((command, index) => ({
      index,
      command,
      us: times[index] ?? 0,
      origin: command.origin ?? 'script',
      outcome: null,
    }));
  }

  /** Takes in the facts added since the last call. */
  upTo(facts: readonly Fact[]): this {
    for (; this.walked < facts.length; this.walked++) {
      const fact = facts[this.walked];
      if (fact?.fact === 'refused') this.takeRefusal(fact);
      if (fact?.fact !== 'command') continue;
      const { index, event, us, targets, effect, why, message } = fact;
      const about = message === undefined ? {} : { message };
      const outcome: Outcome = { event, us, targets, effect, why, ...about };
      this.records = this.records.map((one) => (one.index === index ? { ...one, outcome } : one));
    }
    return this;
  }

  /** As with other commands, one that names several nodes is missed only if none of them carries it out. */
  private takeRefusal({ index, node, why }: Extract<Fact, { fact: 'refused' }>): void {
    const record = this.records[index];
    if (record === undefined || record.outcome === null) return;
    const targets = record.outcome.targets.toSpliced(record.outcome.targets.indexOf(node), 1);
    const outcome: Outcome =
      targets.length > 0
        ? { ...record.outcome, targets }
        : { ...record.outcome, targets, effect: 'missed', why };
    this.records = this.records.with(index, { ...record, outcome });
  }
}

/** A deed as a command of a person at an instant; `after`: events of that instant before it. */
export function byHand(deed: Deed, us: Micros, after: number): Command {
  return { atMs: us / 1000, ...(after > 0 && { after }), ...deed, origin: 'hand' };
}

/**
 * Splits the log at an event: what stays, and the later hand commands that a fork drops. Only the end
 * of the log is ever dropped, because a command is known by its place in it: a hand command that a
 * document lists before others is part of its script.
 */
export function splitAt(
  records: readonly CommandRecord[],
  event: number,
): { readonly kept: readonly Command[]; readonly dropped: readonly CommandRecord[] } {
  const isLater = ({ origin, outcome }: CommandRecord): boolean =>
    origin === 'hand' && (outcome === null || outcome.event >= event);
  let end = records.length;
  for (let last = records[end - 1]; last !== undefined && isLater(last); last = records[end - 1]) {
    end--;
  }
  return { kept: records.slice(0, end).map(({ command }) => command), dropped: records.slice(end) };
}

/** How many commands at the start of the log are the scenario's own: what a person did in the run stands after them. */
export function scriptLength(records: readonly Pick<CommandRecord, 'origin'>[]): number {
  return records.findLastIndex(({ origin }) => origin !== 'hand') + 1;
}

/** No command of either list that is not in the other, at the same place, fires before this. Null: they are equal. */
export function firstChangeUs(
  before: readonly Command[],
  after: readonly Command[],
): Micros | null {
  const from = before.findIndex((command, index) => command !== after[index]);
  const changed = [
    ...(from < 0 ? [] : before.slice(from)),
    ...after.slice(from < 0 ? before.length : from),
  ];
  if (changed.length === 0) return null;
  return Math.min(...changed.map(({ atMs }) => usOf(typeof atMs === 'number' ? atMs : atMs[0])));
}
