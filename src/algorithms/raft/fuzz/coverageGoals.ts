/**
 * Coverage goals that swarm testing must reach for Raft: two leaders, split votes, a deposed leader
 * and log repair.
 */
import type { Json, NodeId } from '../../../engine/protocol';
import type { Command, Scenario } from '../../../scenario/types';
import { Roles, applied, sight, together } from '../../../fuzz/coverage/lookouts';
import type { Lookout, Sights } from '../../../fuzz/coverage/types';
import { minorityCut } from './faultExperiments';
import { askedWhileHanding, toldTwice } from './faultExperimentsSwitches';

const ofRaft: Lookout = (_run, saw) => {
  const roles = new Roles();
  /** The candidates of each term, and the terms that had a leader. */
  const stood = new Map<number, Set<NodeId>>();
  const led = new Set<number>();
  let newest = 0;
  return (step, facts) => {
    if (roles.of(step.node) === 'leader' && applied(step, 'T1')) saw('overthrown');
    if (applied(step, 'AE5')) saw('log-repaired');
    for (const fact of facts) {
      roles.note(fact);
      if (fact.fact === 'belief' && fact.leader === fact.node) led.add(fact.attempt ?? 0);
      if (fact.fact !== 'attempt') continue;
      const before = stood.get(newest)?.size ?? 0;
      if (fact.key > newest && before > 1 && !led.has(newest)) saw('split-vote');
      newest = Math.max(newest, fact.key);
      stood.set(fact.key, (stood.get(fact.key) ?? new Set()).add(fact.node));
    }
  };
};

/**
 * Covers a learner that has not caught up, a learner crash, a change of several voters at once, and
 * removal of the leader.
 */
function newcomers(seed: string): Scenario {
  const change = (atMs: number, action: string, args: Json): Command => ({
    atMs,
    do: 'act',
    node: 'leader',
    action,
    args,
  });
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 6,
    seed,
    initial: { leader: 'n1' },
    untilMs: 4000,
    params: { members: 3 },
    commands: [
      { atMs: [100, 150], do: 'cut', from: 'n4', to: 'rest' },
      change(200, 'addLearner', 'n4'),
      change(300, 'promote', 'n4'),
      { atMs: 400, do: 'heal' },
      { atMs: 500, do: 'crash', node: ['n4', 'n6'] },
      { atMs: 600, do: 'restart', node: ['n4', 'n6'] },
      change(1200, 'change', { add: ['n4', 'n5'], remove: 'n2' }),
      change(1201, 'remove', 'n3'),
      change(2000, 'remove', 'n1'),
    ],
  };
}

/** The leader crashes before it has committed a membership change. */
function interruptChange(seed: string): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 4,
    seed,
    initial: { leader: 'n1' },
    untilMs: 2000,
    params: { members: 3 },
    commands: [
      { atMs: 100, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
      { atMs: 300, do: 'act', node: 'n1', action: 'addLearner', args: 'n4' },
      { atMs: 301, do: 'crash', node: 'n1' },
    ],
  };
}

export const sights: Sights = {
  lookouts: [together, ofRaft],
  own: [
    sight(
      'two-leaders',
      'Two leaders in different terms at the same time, after the old leader is isolated (R12)',
      {
        share: 0.3,
        where: (seed) => minorityCut(seed, 1700),
      },
    ),
    sight('split-vote', 'A term with several candidates and no winner'),
    sight('overthrown', 'A leader sees a higher term and steps down'),
    sight('log-repaired', "A follower deletes entries that conflict with the leader's log"),
  ],
  elsewhere: {
    'rule:CR3': askedWhileHanding,
    'rule:TL4': askedWhileHanding,
    'rule:TN1': toldTwice,
    // Random membership changes rarely target the right node at the right time.
    'rule:MC2': newcomers,
    'rule:MC3': newcomers,
    'rule:MC6': newcomers,
    'rule:MC7': newcomers,
    'rule:MC10': interruptChange,
    'restart:learner': newcomers,
    'restart:outside': newcomers,
  },
};
