/** Properties F5 to F7: the conditions under which a LOOKING server may decide on a leader. */
import type { NodeId, Step } from '../../../engine/protocol';
import type { Notification, Vote } from '../protocol/types';
import { breach, history, remembering, stateless } from '../../../properties/history';
import type { Breach, Property, RunFacts } from '../../../properties/types';
import { getOwn } from '../../../lib/getOwn';
import type { Stepped } from './view';
import { beats, deciding, lastOf, looking, paramsOf, stepped } from './view';
import { majorityOf } from '../../../properties/steps';

type Rank = RunFacts['rank'];

function notification(step: Step): Notification | null {
  const { event, message } = step;
  if (event.kind === 'drop' || event.kind === 'arrive') return null;
  return message?.type === 'NOTIFICATION' ? (message as unknown as Notification) : null;
}

/**
 * True if the server decided by counting votes itself, rather than by adopting an existing leader.
 */
function isOwnCount(step: Step, { before }: Stepped): boolean {
  const told = notification(step);
  return told === null || (told.state === 'LOOKING' && !before.finalizing);
}

function firstVote({ node, before }: Stepped): Vote {
  const { currentEpoch, log } = before.stable;
  return { leader: node, zxid: lastOf(log)?.zxid ?? 0, peerEpoch: currentEpoch };
}

/**
 * Checks a decision that a server reached by counting votes. Returns null if the decision is valid.
 */
function notBest(step: Step, seen: Stepped, all: readonly NodeId[], rank: Rank): Breach | null {
  const { node, before, after } = seen;
  const { vote, round, recvset } = before;
  const known = looking(recvset, all);
  // A server that is already following also counts if every field of its vote matches.
  const count = all.filter((id) => {
    const one = getOwn(recvset, id);
    if (one === undefined || one.round !== round || one.leader !== vote.leader) return false;
    return one.zxid === vote.zxid && one.peerEpoch === vote.peerEpoch;
  }).length;
  if (after.vote.leader !== vote.leader) {
    return breach(step, `${node} voted for ${vote.leader} but decided on ${after.vote.leader}`, [
      node,
    ]);
  }
  if (count < majorityOf(all)) {
    const why = `${node} decided on ${vote.leader} with only ${count} of ${all.length} votes`;
    return breach(step, why, [node]);
  }
  const better = [...known, firstVote(seen)].find((one) => beats(one, vote, rank));
  if (better === undefined) return null;
  const why = `${node} decided on ${vote.leader} despite knowing of a better vote for ${better.leader}`;
  return breach(step, why, [node]);
}

export const bestOfQuorum: Property = {
  id: 'F5',
  kind: 'MUST',
  claim: 'A server is elected only with votes from a quorum.',
  assumes: '',
  source: 'FastLeaderElection.java, lookForLeader and totalOrderPredicate',
  start: ({ candidates, rank }) =>
    stateless((step) => {
      const seen = stepped(step);
      if (seen === null) return null;
      const { node, after } = seen;
      if (after.state === 'LOOKING') {
        const old = looking(after.recvset, candidates).find(({ round }) => round !== after.round);
        if (old === undefined) return null;
        const why = `${node} counted a vote from round ${old.round} in round ${after.round}`;
        return breach(step, why, [node]);
      }
      const decided = deciding(step);
      if (decided === null || !isOwnCount(step, decided)) return null;
      return notBest(step, decided, candidates, rank);
    }),
};

export const leaderWasHeard: Property = {
  id: 'F6',
  kind: 'MUST',
  claim:
    'A server joins an existing leader only after both a quorum and the leader itself have confirmed the leadership.',
  assumes: '',
  source: 'FastLeaderElection.java, checkLeader',
  start: ({ candidates }) => {
    /**
     * The number of elections each server has started. Notifications from its earlier elections no
     * longer count.
     */
    const begun = history<NodeId, number>();
    /** The votes and LEADING confirmations each server has received, keyed by election. */
    const told = history<string, true>();
    const key = (node: NodeId, what: string): string => `${node} ${begun.get(node) ?? 0} ${what}`;
    const judge = (step: Step, { node, before, after }: Stepped): Breach | null => {
      const { leader } = after.vote;
      if (leader === node) {
        const round = notification(step)?.round ?? 0;
        if (round === before.round) return null;
        const why = `${node} considers itself elected based on a vote from round ${round}`;
        return breach(step, why, [node]);
      }
      if (told.get(key(node, `${leader} leads`)) !== true) {
        const why = `${node} follows ${leader}, which has not confirmed that it is the leader`;
        return breach(step, why, [node]);
      }
      const named = candidates.filter((id) => told.get(key(node, `${id} for ${leader}`))).length;
      if (named >= majorityOf(candidates)) return null;
      return breach(
        step,
        `${node} follows ${leader}, which was named by only ${named} of the servers`,
        [node],
      );
    };
    return remembering([begun, told], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const begins =
          after.state === 'LOOKING' && (before.state !== 'LOOKING' || before.round === 0);
        if (begins) begun.set(node, (begun.get(node) ?? 0) + 1);
        const word = notification(step);
        if (word !== null && step.from !== null) {
          told.set(key(node, `${step.from} for ${word.leader}`), true);
          if (word.state === 'LEADING') told.set(key(node, `${step.from} leads`), true);
        }
        const decided = deciding(step);
        return decided !== null && !isOwnCount(step, decided) ? judge(step, decided) : null;
      },
    });
  },
};

export const waitedForBetter: Property = {
  id: 'F7',
  kind: 'MUST',
  claim: 'A server waits for better votes before it decides.',
  assumes: '',
  source: 'FastLeaderElection.java, finalizeWait',
  start: () =>
    stateless((step) => {
      const seen = stepped(step);
      if (seen === null) return null;
      const { node, before, after } = seen;
      const waits = paramsOf(step).finalizeWaitUs;
      if (after.state === 'LOOKING') {
        if (!after.finalizing || notification(step) === null) return null;
        const isSet = step.effects.some(
          (effect) => effect.do === 'setTimer' && effect.name === 'finalize' && effect.us >= waits,
        );
        if (isSet) return null;
        return breach(step, `${node} did not wait ${waits / 1000} ms for better votes`, [node]);
      }
      if (deciding(step) === null || !isOwnCount(step, seen)) return null;
      const rang = step.event.kind === 'timer' && step.event.timer?.name === 'finalize';
      if (before.finalizing && (rang || step.byHand || step.event.kind === 'command')) return null;
      return breach(step, `${node} decided without waiting for better votes`, [node]);
    }),
};
