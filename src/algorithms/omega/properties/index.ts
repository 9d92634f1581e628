/** The properties of Ω: eventual leadership, and the timeout rule that leads to it. */
import type { Micros, NodeId } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import { createLivenessProperty } from '../../../properties/election/createLivenessProperty';
import { createStatelessChecker, createViolation } from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';

interface Params {
  readonly timeoutUs: Micros;
  readonly growTimeout: boolean;
  readonly stopAfter: number | null;
}

interface State {
  readonly suspected: readonly NodeId[];
  readonly timeoutUs: Micros;
}

/** "Eventually" cannot be checked in a finite run, so the check allows this many initial timeouts. */
const TIME_LIMIT_FACTOR = 40;
/** A node needs up to three periods to forget the last fault, so longer ones exceed the limit. */
const MAX_TIMEOUT_FACTOR = 13;

const eventualLeadership = createLivenessProperty(
  {
    id: 'eventualLeadership',
    claim:
      'Once the network is timely, all live nodes come to trust the live node with the highest ID, and keep trusting it.',
    condition: (live) => {
      const { id } = live.reduce((best, node) => (node.priority > best.priority ? node : best));
      const other = live.find(({ belief }) => belief.leader !== id);
      if (other === undefined) return null;
      const why = formatClause`${id} is the live node with the highest ID, but ${other.id} trusts ${other.belief.leader ?? 'no node'}`;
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
        (id) => (node(id).state as never as State).timeoutUs > MAX_TIMEOUT_FACTOR * timeoutUs,
      );
      return slow === undefined
        ? ''
        : formatClause`the timeout of ${slow} is too long for the time limit`;
    },
  },
);

const timeoutGrows: Property = {
  id: 'timeoutGrows',
  kind: 'MUST',
  isInternal: true,
  claim:
    'If timeouts may grow, a node increases its timeout exactly when it withdraws a suspicion.',
  assumes: '',
  source: 'Cachin, Guerraoui and Rodrigues, Algorithm 2.7',
  start: () =>
    createStatelessChecker((step) => {
      const { event, node, params } = step;
      if (event.kind !== 'timer' || node === null || !(params as Params).growTimeout) return null;
      const [before, after] = [step.before, step.after] as never as readonly [State, State];
      const wasWrong = before.suspected.some((id) => !after.suspected.includes(id));
      if (Math.sign(after.timeoutUs - before.timeoutUs) === (wasWrong ? 1 : 0)) return null;
      const why = wasWrong
        ? formatClause`${node} withdrew a suspicion without increasing its timeout`
        : formatClause`${node} changed its timeout without withdrawing a suspicion`;
      return createViolation(step, why, [node]);
    }),
};

export const properties: readonly Property[] = [eventualLeadership, timeoutGrows];
