/**
 * Candidate properties: a leader has read that it is first in the queue (Z2), steps down when it
 * cannot be sure (Z3), and is the only candidate that believes it leads, as long as the timing
 * assumptions hold (Z8).
 */
import type { ZooKeeperParams } from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { breach, remembering, stateless } from '../../../properties/history';
import type { Ledger, Property } from '../../../properties/types';
import { clientOf, handled, paramsOf } from './view';

const becomesLeader = ({ effects }: Step): boolean =>
  effects.some((effect) => effect.do === 'becomes' && effect.role === 'leader');

/** True if the lowest znode in the step's GetChildrenReply belongs to `node`. */
function readItsOwn(step: Step, node: NodeId): boolean {
  const children = handled(step, 'GetChildrenReply')?.children ?? [];
  let first = children[0];
  for (const child of children) if (first !== undefined && child.node < first.node) first = child;
  return first?.owner === node;
}

export const readBefore: Property = {
  id: 'Z2',
  kind: 'MUST',
  claim: 'A candidate becomes the leader only after reading that its znode is first in the queue.',
  assumes: '',
  source: 'ZooKeeper recipes, Leader Election',
  start: () =>
    stateless((step) => {
      const seen = clientOf(step);
      if (seen === null) return null;
      const { node, before, after } = seen;
      const begins = becomesLeader(step) || (after.leads && !before.leads);
      if (!begins || readItsOwn(step, node)) return null;
      return breach(
        step,
        `${node} became the leader without reading that its znode is first in the queue`,
        [node],
      );
    }),
};

const believesItself = ({ effects }: Step, node: NodeId): boolean =>
  effects.some((effect) => effect.do === 'believes' && effect.leader === node);

export const stopsBlind: Property = {
  id: 'Z3',
  kind: 'MUST',
  claim:
    'Every leader steps down when its session expires. With “careful” on, it also steps down when it is disconnected.',
  assumes: '',
  source: 'ZooKeeper recipes, error handling: Disconnected and Expired',
  start: () =>
    stateless((step) => {
      const seen = clientOf(step);
      if (seen === null) return null;
      const { node, after } = seen;
      if (!after.leads && !believesItself(step, node)) return null;
      if (after.session === null)
        return breach(step, `${node} is acting as leader without a session`, [node]);
      if (after.link === 'connected' || !paramsOf(step).careful) return null;
      return breach(step, `${node} is acting as leader while disconnected`, [node]);
    }),
};

/** Returns the live candidates that believe they are the leader. */
function believers(world: WorldView): readonly NodeId[] {
  return world.candidates.filter((id) => {
    const { up, belief } = world.node(id);
    return up && belief.leader === id;
  });
}

const MILLION = 1_000_000;

/**
 * Returns the reason why a leader might step down only after its session has expired, or an empty
 * string if it cannot.
 */
function tooLate(params: ZooKeeperParams, ledger: Ledger): string {
  const { sessionTimeoutUs, silenceUs, replicas, careful } = params;
  const { delayUsMax, writeUsMax, slowestPpm, fastestPpm } = ledger;
  if (!careful) return '“careful” is off, so a disconnected leader keeps acting as leader';
  if (ledger.pauseUsMax > 0) return 'a node was paused or its disk stalled';
  if (ledger.jumpUsMax > 0) return 'a clock jumped';
  if (ledger.byHand > 0) return 'messages or timers were controlled manually';
  if (forgets(ledger)) return 'a disk was wiped';
  if (replicas > 1 && ledger.lost + ledger.cut + ledger.blocked + ledger.crashes > 0) {
    return 'a server that cannot reach the ensemble leader may still answer its clients';
  }
  // `slowestPpm` and `fastestPpm` are clock rates in parts per million of the nominal rate.
  const stopsUs = (silenceUs * MILLION) / slowestPpm;
  const keepsUs = (sessionTimeoutUs * MILLION) / fastestPpm - 2 * (delayUsMax + writeUsMax);
  return stopsUs < keepsUs
    ? ''
    : 'message delays or clock drift exceeded the safety margin of one third of the session timeout';
}

const forgets = ({ wiped }: Ledger): boolean => wiped > 0;

export const oneBeliever: Property = {
  id: 'Z8',
  kind: 'IF',
  claim: 'At most one candidate believes it is the leader at any time.',
  assumes:
    '“careful” is on, no leader pauses, clocks run at nearly the same rate, message delays are short, and the servers can reach each other.',
  source: 'ZooKeeper recipes, Leader Election; ClientCnxn.java: two thirds of the timeout',
  start: (run) =>
    remembering([], {
      see: (step, facts) => {
        if (!facts.some(({ fact }) => fact === 'belief')) return null;
        const both = believers(step.world);
        if (both.length < 2) return null;
        return breach(step, `${both.join(' and ')} both believe they are the leader`, both);
      },
      assumed: (ledger) => {
        const why = tooLate(run.params as ZooKeeperParams, ledger);
        return { held: why === '', why };
      },
    }),
};
