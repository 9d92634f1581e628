/**
 * Summarizes how a series of events with the same timestamp changed leadership. Captions are
 * written from this summary.
 */
import type { Attempt, Fact, NodeId, LeadershipEndReason } from '../../engine/protocol';
import type { Election, RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import type { SelfDeclaredLeader } from '../runHistoryIndex';

export type CommandFact = Extract<Fact, { fact: 'command' }>;

/** Identifies a leadership that was gained or lost. */
export interface LeadershipChange {
  readonly node: NodeId;
  readonly attempt: Attempt;
}

export interface SimultaneousFactsSummary {
  readonly event: number;
  /** The index just after the last summarized event. */
  readonly until: number;
  readonly command: CommandFact | null;
  readonly refusals: readonly Extract<Fact, { fact: 'refused' }>[];
  /** The elections that nodes started. */
  readonly attempts: readonly { readonly node: NodeId; readonly key: Attempt }[];
  /** The nodes that joined an election in progress as candidates. */
  readonly joins: readonly { readonly node: NodeId; readonly event: number }[];
  readonly seated: readonly LeadershipChange[];
  readonly unseated: readonly (LeadershipChange & { readonly why: LeadershipEndReason })[];
  readonly crashed: readonly NodeId[];
  readonly resumed: readonly NodeId[];
  readonly groups: readonly (readonly NodeId[])[] | null;
  readonly roles: readonly { readonly node: NodeId; readonly why: string }[];
  readonly election: Election | null;
  /** The live nodes that believed they were the leader just before these events. */
  readonly before: readonly SelfDeclaredLeader[];
  readonly after: readonly SelfDeclaredLeader[];
}

/**
 * Summarizes the leadership changes caused by the events in [event, until), which share a
 * timestamp.
 */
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
  const { joinReason } = run.algorithm.presentation;
  const roles = factsOfKind('role');
  const joinEvents = new Set(roles.filter(({ why }) => why === joinReason).map((one) => one.event));
  const isJoin = (attempt: Fact): boolean => joinEvents.has(attempt.event);
  return {
    event,
    until,
    command: factsOfKind('command')[0] ?? null,
    refusals: factsOfKind('refused'),
    attempts: factsOfKind('attempt').filter((attempt) => !isJoin(attempt)),
    joins: factsOfKind('attempt').filter(isJoin),
    seated: factsOfKind('seated'),
    unseated: factsOfKind('unseated'),
    crashed: factsOfKind('crashed').map((fact) => fact.node),
    resumed: factsOfKind('resumed').map((fact) => fact.node),
    groups: factsOfKind('links').at(-1)?.groups ?? null,
    roles,
    election,
    before: believers.after(event),
    after: believers.after(until),
  };
}

/**
 * Returns the nodes that have just started to believe they are the leader, including those that led
 * in an earlier term or ballot.
 */
export function findNewLeaderClaims(
  summary: SimultaneousFactsSummary,
): readonly SelfDeclaredLeader[] {
  return summary.after.filter(
    ({ node, attempt }) =>
      !summary.before.some((old) => old.node === node && old.attempt === attempt),
  );
}
