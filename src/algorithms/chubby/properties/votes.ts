/** The rules of the vote, checked from the messages alone: one vote at a time (C9), and a majority for every lease (C10). */
import type { Micros, NodeId } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { Params } from '../protocol/types';
import { getLocalTime, getReplicaTransition, hasClients } from './stateAccessors';

export const oneVoteAtATime = defineProperty({
  id: 'C9',
  appliesTo: (run) => !hasClients(run),
  isInternal: true,
  claim: 'A replica votes for no other candidate until its latest promise has expired.',
  source: 'Burrows 2006, section 2.1: replicas promise not to elect a different master',
  rules: ['VR2', 'RN2'],
  memory: () => ({
    promises: createRewindableMap<NodeId, { readonly to: NodeId; readonly sinceUs: Micros }>(),
    /** A promise counts from its handler, although a disk write may delay the message. */
    decidedUs: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { promises, decidedUs }) {
    const { node, effects, params } = step;
    if (node === null) return true;
    const { leaseUs } = params as Params;
    if (effects.some((effect) => effect.do === 'rule') && step.event.kind !== 'written')
      decidedUs.set(node, getLocalTime(step, node));
    for (const effect of effects) {
      if (effect.do !== 'send') continue;
      const { message, to } = effect;
      const isVote = message.type === 'VOTE' && message['granted'] === true;
      if (!isVote && message.type !== 'RENEW_ACK') continue;
      const [now, last] = [decidedUs.get(node) ?? 0, promises.get(node)];
      if (isVote && last !== undefined && last.to !== to && now < last.sinceUs + leaseUs)
        return `${formatNode(node)} votes for ${formatNode(to)} while it is still promised to ${formatNode(last.to)}`;
      promises.set(node, { to, sinceUs: now });
    }
    return true;
  },
});

/** Requests are remembered for this many rounds, which is longer than a master counts replies to them. */
const REMEMBERED_REQUESTS = 32;

export const majorityForEveryLease = defineProperty({
  id: 'C10',
  appliesTo: (run) => !hasClients(run),
  isInternal: true,
  claim: 'A master gets or renews its lease only with the votes of a majority.',
  source: 'Burrows 2006, section 2.1: the master must continue to win a majority of the vote',
  rules: ['RN3'],
  memory: () => ({
    replies: createRewindableMap<NodeId, readonly { request: string; from: NodeId }[]>(),
  }),
  holds(step, { replies }) {
    const transition = getReplicaTransition(step);
    if (transition === null || step.event.kind === 'start') return true;
    const { node, before, after } = transition;
    const { message, from, world } = step;
    const total = world.candidates.length;
    const voters = new Set([node]);
    if (from !== null && (message?.type === 'RENEW_ACK' || message?.['granted'] === true)) {
      const request = JSON.stringify([message['ballot'], message['round']]);
      const earlier = (replies.get(node) ?? []).slice(-REMEMBERED_REQUESTS * total);
      const all = [...earlier, { request, from }];
      replies.set(node, all);
      for (const reply of all) if (reply.request === request) voters.add(reply.from);
    }
    const isExtended = after.leaseEnd !== null && after.leaseEnd !== before?.leaseEnd;
    if (!isExtended || voters.size * 2 > total) return true;
    return `${formatNode(node)} takes a lease with only ${voters.size} of ${total} votes`;
  },
});
