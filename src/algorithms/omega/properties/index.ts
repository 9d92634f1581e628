/** The properties of Ω: eventual leadership, and the timeout rule that leads to it. */
import type { Micros } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createLivenessProperty } from '../../../properties/election/createLivenessProperty';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { Property } from '../../../properties/types';
import type { Params, State } from '../protocol/types';

/** "Eventually" cannot be checked in a finite run, so the check allows this many initial timeouts. */
const TIME_LIMIT_FACTOR = 40;
/** A node needs up to three periods to forget the last fault, so longer ones exceed the limit. */
const MAX_TIMEOUT_FACTOR = 13;

const getTimeoutUs = (state: object): Micros => (state as State).timeoutUs;

const eventualLeadership = createLivenessProperty(
  {
    id: 'eventualLeadership',
    claim:
      'Once the network is timely, all live nodes come to trust the live node with the highest ID, and keep trusting it.',
    condition: (live) => {
      const { id } = live.reduce((best, node) => (node.priority > best.priority ? node : best));
      const other = live.find(({ belief }) => belief.leader !== id);
      if (other === undefined) return null;
      const why = `${formatNode(id)} is the live node with the highest ID, but ${formatNode(other.id)} trusts ${formatNode(other.belief.leader)}`;
      return { why, nodes: [...new Set([id, other.id])] };
    },
  },
  {
    source: 'Cachin, Guerraoui and Rodrigues: eventual accuracy and eventual agreement',
    timeLimitUs: (params) => TIME_LIMIT_FACTOR * (params as Params).timeoutUs,
    maxDelayUs: (params) => (params as Params).timeoutUs / 2 - 1,
    findUnmetAssumption: (_, { params, candidates, node }) => {
      const { timeoutUs, stopAfter } = params as Params;
      if (stopAfter !== null) return 'the detector was stopped';
      const slow = candidates.find(
        (id) => getTimeoutUs(node(id).state) > MAX_TIMEOUT_FACTOR * timeoutUs,
      );
      return slow === undefined
        ? ''
        : `the timeout of ${formatNode(slow)} is too long for the time limit`;
    },
  },
);

const timeoutGrows = defineProperty({
  id: 'timeoutGrows',
  isInternal: true,
  claim:
    'If timeouts may grow, a node increases its timeout exactly when it withdraws a suspicion.',
  source: 'Cachin, Guerraoui and Rodrigues, Algorithm 2.7',
  holds(step) {
    if (step.event.kind !== 'timer' || !(step.params as Params).growTimeout) return true;
    const transition = readNodeTransition<State>(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const wasWrong = before.suspected.some((id) => !after.suspected.includes(id));
    if (Math.sign(after.timeoutUs - before.timeoutUs) === (wasWrong ? 1 : 0)) return true;
    return wasWrong
      ? `${formatNode(node)} withdrew a suspicion without increasing its timeout`
      : `${formatNode(node)} changed its timeout without withdrawing a suspicion`;
  },
});

export const properties: readonly Property[] = [eventualLeadership, timeoutGrows];
