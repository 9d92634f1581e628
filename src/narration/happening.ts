/**
 * Summarizes the facts of consecutive events with the same timestamp, grouped by their effect on
 * leadership. Key event captions are written from this summary.
 */
import type { Attempt, Fact, NodeId, UnseatReason } from '../engine/protocol';
import type { Election, RunView } from '../session/types';
import { chronicleOf } from './chronicle';
import type { Believer } from './chronicle';

export type CommandFact = Extract<Fact, { fact: 'command' }>;

/** Identifies a leadership that was gained or lost. */
export interface Seating {
  readonly node: NodeId;
  readonly attempt: Attempt;
}

export interface Happening {
  readonly event: number;
  /** Number of events processed once all summarized events have happened. */
  readonly until: number;
  readonly command: CommandFact | null;
  readonly refusals: readonly Extract<Fact, { fact: 'refused' }>[];
  readonly attempts: readonly { readonly node: NodeId; readonly key: Attempt }[];
  readonly seated: readonly Seating[];
  readonly unseated: readonly (Seating & { readonly why: UnseatReason })[];
  readonly crashed: readonly NodeId[];
  readonly resumed: readonly NodeId[];
  readonly groups: readonly (readonly NodeId[])[] | null;
  readonly roles: readonly { readonly node: NodeId; readonly why: string }[];
  readonly election: Election | null;
  /** The live nodes that believed they were the leader just before and just after these events. */
  readonly before: readonly Believer[];
  readonly after: readonly Believer[];
}

/** Summarizes the facts of the events in [event, until). */
export function happeningOf(
  run: RunView,
  event: number,
  until: number,
  facts: readonly Fact[],
  election: Election | null,
): Happening {
  const { believers } = chronicleOf(run);
  const of = <K extends Fact['fact']>(kind: K): Extract<Fact, { fact: K }>[] =>
    facts.filter((fact): fact is Extract<Fact, { fact: K }> => fact.fact === kind);
  return {
    event,
    until,
    command: of('command')[0] ?? null,
    refusals: of('refused'),
    attempts: of('attempt'),
    seated: of('seated'),
    unseated: of('unseated'),
    crashed: of('crashed').map((fact) => fact.node),
    resumed: of('resumed').map((fact) => fact.node),
    groups: of('links').at(-1)?.groups ?? null,
    roles: of('role'),
    election,
    before: believers.after(event),
    after: believers.after(until),
  };
}

/**
 * Returns the nodes that believe they are the leader now but did not before, or did so in a
 * different attempt.
 */
export function newBelievers(happening: Happening): readonly Believer[] {
  return happening.after.filter(
    ({ node, attempt }) =>
      !happening.before.some((old) => old.node === node && old.attempt === attempt),
  );
}
