/**
 * The single-decree learner. A value is chosen when a majority accepts it in one ballot, even an
 * abandoned one. Either the proposer or every node counts acceptances. See L. Lamport, "Paxos Made
 * Simple" (2001), section 2.3.
 */
import type { NodeId } from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import type { Ballot } from '../types';
import type { BallotAcceptances, Ctx, MessageCtx, Messages, SingleState } from './types';

/**
 * The maximum number of ballots for which a learner counts acceptances. The lowest ballots are
 * dropped first.
 */
const MAX_TRACKED_BALLOTS = 32;

export function onAccepted(s: SingleState, m: Messages['Accepted'], ctx: MessageCtx): void {
  if (!ctx.when('AD1', s.chosen === null, { chosen: s.chosen })) {
    ctx.rule('AD3');
    return;
  }
  s.acceptances = addAcceptance(s.acceptances, m.b, ctx.from);
  const votes = s.acceptances.find(({ ballot }) => ballot === m.b)?.from.length ?? 0;
  const needed = getMajoritySize(ctx.all.length);
  if (!ctx.when('AD2', votes >= needed, { votes, needed })) return;
  recordChosenValue(s, m.b, m.v, 'majority', ctx);
  const { learners } = ctx.params;
  if (!ctx.when('CH1', learners !== 'all', { learners })) return;
  ctx.broadcast({ type: 'Chosen', b: m.b, v: m.v });
}

/** Returns the list with the acceptance added, sorted by ascending ballot. */
function addAcceptance(
  kept: readonly BallotAcceptances[],
  ballot: Ballot,
  from: NodeId,
): readonly BallotAcceptances[] {
  const known = kept.find((one) => one.ballot === ballot);
  if (known?.from.includes(from) === true) return kept;
  const others = kept.filter((one) => one.ballot !== ballot);
  const all = [...others, { ballot, from: [...(known?.from ?? []), from] }];
  return all.sort((a, b) => a.ballot - b.ballot).slice(-MAX_TRACKED_BALLOTS);
}

export function onChosen(s: SingleState, m: Messages['Chosen'], ctx: MessageCtx): void {
  if (ctx.when('CH2', s.chosen === null, { chosen: s.chosen }))
    recordChosenValue(s, m.b, m.v, 'told', ctx);
  else ctx.rule('CH3');
}

/** Records the chosen leader and stops proposing. The decision is final. */
export function recordChosenValue(
  s: SingleState,
  ballot: Ballot,
  value: NodeId,
  why: string,
  ctx: Ctx,
): void {
  s.chosen = value;
  s.phase = 'idle';
  ctx.cancelTimer('propose');
  ctx.cancelTimer('retry');
  ctx.becomes(value === ctx.self ? 'leader' : 'learner', why);
  ctx.believes(value, ballot);
}
