/**
 * Bully's agreement properties: B1 (in a stable cluster, all nodes follow the highest live node),
 * B2 (they agree within a time bound) and B5 (each side of a partition follows its own highest
 * node). Beliefs are read from the simulator's global state.
 */
import type { Fact, NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { Breach, Property, RunFacts } from '../../../properties/types';
import { ASSUMES, assumedOf, failingInside, surroundings } from './assumptions';
import { detectionUs, highestLive, isOfElection, settlingUs } from './view';
import type { Params } from './view';

/** Kinds of facts after which the cluster needs time to converge again. */
const DISTURBING: readonly Fact['fact'][] = ['crashed', 'up', 'paused', 'resumed', 'links'];

function isDisturbed(facts: readonly Fact[]): boolean {
  return facts.some(
    (fact) => DISTURBING.includes(fact.fact) || (fact.fact === 'command' && fact.effect === 'done'),
  );
}

function isChange(step: Step, facts: readonly Fact[]): boolean {
  if (isOfElection(step.message?.type) || isDisturbed(facts)) return true;
  if (facts.some((fact) => fact.fact === 'belief')) return true;
  return step.effects.some((effect) => effect.do === 'send' && isOfElection(effect.message.type));
}

/** A live node that does not follow the highest live node of its group. */
export interface Dissent {
  readonly node: NodeId;
  readonly names: NodeId | null;
  readonly highest: NodeId;
}

/**
 * Returns the first node that does not follow the group's highest live node, or null if all agree.
 */
function dissenter(world: WorldView, group: readonly NodeId[], run: RunFacts): Dissent | null {
  const highest = highestLive(world, group, run.rank);
  if (highest === null) return null;
  for (const node of group) {
    const { up, belief } = world.node(node);
    if (up && belief.leader !== highest) return { node, names: belief.leader, highest };
  }
  return null;
}

function isLeader(world: WorldView, id: NodeId): boolean {
  const { up, belief } = world.node(id);
  return up && belief.leader === id;
}

function told(names: NodeId | null): string {
  return names === null ? 'has no coordinator' : `follows ${names}`;
}

/** B1 is checked once the cluster has been idle for longer than the failure detection time. */
export const quietAgreement: Property = {
  id: 'B1',
  kind: 'IF',
  claim:
    'Once the cluster is stable, all live nodes agree that the live node with the highest ID is the coordinator.',
  assumes: ASSUMES,
  source: 'Garcia-Molina 1982; Coulouris et al., election properties E1 and E2',
  start: (run) => {
    const around = surroundings(run.params as Params);
    const changed = history<'us', Micros>();
    /**
     * The time of the last change that has been checked, so that each idle period is checked once.
     */
    const looked = history<'us', Micros>();
    const contradiction = (world: WorldView): string => {
      const quietUs = detectionUs(around.waits.longest(), world.candidates.length);
      const isQuiet = world.us - (changed.get('us') ?? 0) > quietUs;
      if (!isQuiet || around.afloat() > 0) return '';
      const found = dissenter(world, run.candidates, run);
      // A node that is still holding an election is not stable yet. B2 covers elections that take
      // too long.
      if (found === null || found.names === null) return '';
      const leaders = run.candidates.filter((id) => isLeader(world, id));
      if (leaders.length === 2) {
        return `${leaders.join(' and ')} both remain coordinators, and neither is aware of the other`;
      }
      return `${found.node} follows ${found.names}, even though ${found.highest} is up and has a higher ID`;
    };
    return remembering([...around.memory, changed, looked], {
      see: (step, facts) => {
        around.see(step);
        if (isChange(step, facts)) changed.set('us', step.event.us);
        const since = changed.get('us') ?? 0;
        const quietUs = detectionUs(around.waits.longest(), step.world.candidates.length);
        if (looked.get('us') === since || step.event.us - since <= quietUs) return null;
        looked.set('us', since);
        const why = contradiction(step.world);
        return why === '' ? null : breach(step, why, run.candidates);
      },
      judge: (world) => {
        const why = contradiction(world);
        const event = world.events - 1;
        return why === '' ? null : { event, us: world.us, why, nodes: run.candidates };
      },
      assumed: (ledger) => assumedOf(ledger, around),
    });
  },
};

/**
 * Tracks faults and crashes, and reports the first group of nodes that has not agreed on a leader
 * in time.
 */
export function settling(
  run: RunFacts,
  groupsOf: (world: WorldView) => readonly (readonly NodeId[])[],
  dissent: typeof dissenter = dissenter,
) {
  const around = surroundings(run.params as Params);
  const at = history<'since' | 'crashes' | 'looked' | 'change', number>();
  const now = (): { readonly since: Micros; readonly crashes: number } => {
    return { since: at.get('since') ?? 0, crashes: at.get('crashes') ?? 0 };
  };
  const firstDissent = (world: WorldView): Dissent | null => {
    for (const group of groupsOf(world)) {
      const found = dissent(world, group, run);
      if (found !== null) return found;
    }
    return null;
  };
  const unsettled = (world: WorldView): string => {
    const { since, crashes } = now();
    const waitedUs = world.us - since;
    if (waitedUs <= settlingUs(around.waits.longest(), crashes, world.candidates.length)) return '';
    const found = firstDissent(world);
    if (found === null) return '';
    const { node, names, highest } = found;
    return `${node} still ${told(names)} ${Math.round(waitedUs / 1000)} ms after the last fault, even though ${highest} is up and has the highest ID`;
  };
  const see = (step: Step, facts: readonly Fact[]): Breach | null => {
    around.see(step);
    if (isDisturbed(facts)) {
      at.set('since', step.event.us);
      const fresh = facts.filter((fact) => fact.fact === 'crashed').length;
      if (fresh > 0) at.set('crashes', now().crashes + fresh);
    }
    if (isChange(step, facts)) at.set('change', step.event.number);
    // Once all nodes agree again, earlier crashes no longer extend the time bound.
    const isSettled =
      facts.some(({ fact }) => fact === 'belief' || fact === 'role') &&
      firstDissent(step.world) === null;
    if (isSettled) at.set('crashes', 0);
    const change = at.get('change') ?? 0;
    const allowedUs = settlingUs(
      around.waits.longest(),
      now().crashes,
      step.world.candidates.length,
    );
    const isLate = step.event.us - now().since > allowedUs;
    if (!isLate || at.get('looked') === change) return null;
    at.set('looked', change);
    const why = unsettled(step.world);
    return why === '' ? null : breach(step, why, run.candidates);
  };
  const judge = (world: WorldView): Breach | null => {
    const why = unsettled(world);
    const event = world.events - 1;
    return why === '' ? null : { event, us: world.us, why, nodes: run.candidates };
  };
  return { around, memory: [...around.memory, at], see, judge };
}

/**
 * The time bound of B2 is the detection time, plus an OK timeout and a COORDINATOR timeout for each
 * crash during the election.
 */
export const timelyAgreement: Property = {
  id: 'B2',
  kind: 'IF',
  liveness: true,
  claim: 'Soon after the last fault, all live nodes agree on a coordinator.',
  assumes: ASSUMES,
  source:
    'Coulouris et al., bully algorithm: every reply arrives within T = 2 × delay + processing time',
  start: (run) => {
    const { around, memory, see, judge } = settling(run, () => [run.candidates]);
    return remembering(memory, {
      see,
      judge,
      assumed: (ledger) => assumedOf(ledger, around),
    });
  },
};

/** True if all links within each group are up and all links between groups are down. */
function isCleanCut(world: WorldView): boolean {
  const groupOf = new Map<NodeId, number>();
  world.groups.forEach((group, i) => group.forEach((id) => groupOf.set(id, i)));
  return world.candidates.every((a) =>
    world.candidates.every((b) => {
      const isInside = groupOf.get(a) === groupOf.get(b);
      return a === b || world.linked(a, b) === isInside;
    }),
  );
}

/** B5 applies only to the first clean partition of a run, and only while that partition lasts. */
export const agreementPerSide: Property = {
  id: 'B5',
  kind: 'IF',
  liveness: true,
  claim: 'During a network partition, each side elects its own highest live node.',
  assumes: 'The partition does not change, and there are no faults within any side.',
  source: 'Follows from the rules, because a node cannot distinguish a partition from a crash',
  start: (run) => {
    const cuts = history<'changes' | 'now', number>();
    const sides = (world: WorldView): readonly (readonly NodeId[])[] => {
      // In a later partition, nodes may still follow leaders from the earlier one, so B5 makes no
      // guarantee.
      if (cuts.get('now') !== 1 || cuts.get('changes') !== 1) return [];
      return world.groups.map((group) => group.filter((id) => run.candidates.includes(id)));
    };
    const { around, memory, see, judge } = settling(run, sides);
    return remembering([...memory, cuts], {
      see: (step, facts) => {
        if (facts.some((fact) => fact.fact === 'links')) {
          const isCut = step.world.groups.length > 1 && isCleanCut(step.world);
          cuts.set('changes', (cuts.get('changes') ?? 0) + 1);
          cuts.set('now', isCut ? 1 : 0);
        }
        return see(step, facts);
      },
      judge,
      assumed: (ledger) => {
        const why = failingInside(ledger, around);
        return { held: why === '', why };
      },
      remark: () => (cuts.get('changes') === undefined ? 'the network was never partitioned' : ''),
    });
  },
};
