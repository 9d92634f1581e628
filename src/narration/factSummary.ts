/**
 * Summarizes the facts of consecutive events with the same timestamp, grouped by their effect on
 * leadership. Key event captions are written from this summary.
 */
import type { Attempt, Fact, NodeId, LeadershipEndReason } from '../engine/protocol';
import type { Election, RunView } from '../session/types';
import { getRunHistory } from './runHistory';
import type { LeaderClaim } from './runHistory';

export type CommandFact = Extract<Fact, { fact: 'command' }>;

/** Identifies a leadership that was gained or lost. */
export interface LeadershipChange {
  readonly node: NodeId;
  readonly attempt: Attempt;
}

export interface SimultaneousFactsSummary {
  readonly event: number;
  /** Number of events processed once all summarized events have happened. */
  readonly until: number;
  readonly command: CommandFact | null;
  readonly refusals: readonly Extract<Fact, { fact: 'refused' }>[];
  readonly attempts: readonly { readonly node: NodeId; readonly key: Attempt }[];
  readonly seated: readonly LeadershipChange[];
  readonly unseated: readonly (LeadershipChange & { readonly why: LeadershipEndReason })[];
  readonly crashed: readonly NodeId[];
  readonly resumed: readonly NodeId[];
  readonly groups: readonly (readonly NodeId[])[] | null;
  readonly roles: readonly { readonly node: NodeId; readonly why: string }[];
  readonly election: Election | null;
  /** The live nodes that believed they were the leader just before and just after these events. */
  readonly before: readonly LeaderClaim[];
  readonly after: readonly LeaderClaim[];
}

/** Summarizes the facts of the events in [event, until). */
export function summarizeSimultaneousFacts(
  run: RunView,
  event: number,
  until: number,
  facts: readonly Fact[],
  election: Election | null,
): SimultaneousFactsSummary {
  const { believers } = getRunHistory(run);
  const factsOfKind = <K extends Fact['fact']>(kind: K): Extract<Fact, { fact: K }>[] =>
    facts.filter((fact): fact is Extract<Fact, { fact: K }> => fact.fact === kind);
  return {
    event,
    until,
    command: factsOfKind('command')[0] ?? null,
    refusals: factsOfKind('refused'),
    attempts: factsOfKind('attempt'),
    seated: factsOfKind('seated'),
    unseated: factsOfKind('unseated'),
    crashed: factsOfKind('crashed').map((fact) => fact.node),
    resumed: factsOfKind('resumed').map((fact) => fact.node),
    groups: factsOfKind('links').at(-1)?.groups ?? null,
    roles: factsOfKind('role'),
    election,
    before: believers.after(event),
    after: believers.after(until),
  };
}

/**
 * Returns the nodes that believe they are the leader now but did not before, or did so in a
 * different attempt.
 */
export function findNewLeaderClaims(summary: SimultaneousFactsSummary): readonly LeaderClaim[] {
  return summary.after.filter(
    ({ node, attempt }) =>
      !summary.before.some((old) => old.node === node && old.attempt === attempt),
  );
}
