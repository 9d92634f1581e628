/**
 * Safety properties that distinguish an election from a program that only reaches the expected result. They read `leader`,
 * `term` and who sends to whom, but never a message's type or contents, so they apply to any solution.
 */
import type { Micros, NodeId, Step } from '../engine/protocol';
import { formatNameList } from '../lib/formatNameList';
import { areApartInRing } from '../lib/graphs/ringOrder';
import { formatNode } from '../lib/nodeNames';
import { listInitiators } from '../programs/listInitiators';
import type { ProgramNodeState } from '../programs/programHandlers';
import { outranks } from '../properties/election/createLivenessProperty';
import type { WinningId } from '../properties/election/createLivenessProperty';
import {
  createRewindableMap,
  createStatefulChecker,
  createViolation,
} from '../properties/rewindableState';
import type { RewindableMap } from '../properties/rewindableState';
import { isStartOrRestart } from '../properties/stepAccessors';
import type { CheckerRunInfo, Property } from '../properties/types';
import type { AssignmentPropertyId } from './types';

/** An event on one node. */
interface NodeStep {
  readonly step: Step;
  readonly node: NodeId;
  readonly term: number;
  readonly leader: NodeId | null;
  /** True if the event changed `leader`, or the term of a node that names itself. */
  readonly isNewLeader: boolean;
  /** The sender, if the event is a delivery. */
  readonly from: NodeId | null;
}

interface CheckContext extends CheckerRunInfo {
  readonly timeoutUs: Micros;
  readonly createMap: <K, V>() => RewindableMap<K, V>;
}

interface Definition {
  readonly claim: string;
  /** The returned function describes a violation, or returns null. */
  readonly start: (context: CheckContext) => (event: NodeStep) => string | null;
}

/** An election that began while a node was down may still end this many timeouts after its restart. */
const RESTART_GRACE_TIMEOUTS = 2;

const listSends = ({ effects }: Step) => effects.filter((effect) => effect.do === 'send');

const defineInitiatorWins = (end: WinningId): Definition => ({
  claim: `The only leader that a node may name is the initiator with the ${end} ID.`,
  start: ({ candidates, params, rank }) => {
    const winner = listInitiators(candidates, params).reduce((best, id) =>
      outranks(end, rank(id), rank(best)) ? id : best,
    );
    return ({ node, leader }) =>
      leader === null || leader === winner
        ? null
        : `${formatNode(node)} named ${formatNode(leader === node ? 'itself' : leader)} as the leader, but the ${end} initiator is ${formatNode(winner)}`;
  },
});

const defineDefersTo = (end: WinningId, comparative: string): Definition => ({
  claim: `A node does not become the leader while a node with a ${comparative} ID is up.`,
  start: ({ candidates, rank, timeoutUs, createMap }) => {
    const restartsUs = createMap<NodeId, Micros>();
    return ({ step, node, leader, isNewLeader }) => {
      const { event, world } = step;
      if (event.kind === 'restart') restartsUs.set(node, event.us);
      if (!isNewLeader || leader !== node) return null;
      const rivals = candidates.filter(
        (id) =>
          outranks(end, rank(id), rank(node)) &&
          world.node(id).up &&
          event.us - (restartsUs.get(id) ?? -Infinity) > RESTART_GRACE_TIMEOUTS * timeoutUs,
      );
      // The explanation is about the node that should have won.
      const better = rivals.find((id) => !rivals.some((one) => outranks(end, rank(one), rank(id))));
      return better
        ? `${formatNode(node)} became the leader although ${formatNode(better)} was up`
        : null;
    };
  },
});

const DEFINITIONS: Readonly<Record<AssignmentPropertyId, Definition>> = {
  neighborsOnly: {
    claim: 'A node sends messages only to its neighbors in the ring.',
    start:
      ({ candidates }) =>
      ({ step, node }) => {
        const far = listSends(step).find(({ to }) => areApartInRing(candidates, node, to));
        return far
          ? `${formatNode(node)} sent ${far.message.type} to ${formatNode(far.to)}, which is not its neighbor`
          : null;
      },
  },
  hearsFromAll: {
    claim:
      'A node names a leader only after a chain of messages has reached it from every other node.',
    start: ({ candidates, createMap }) => {
      /** For each node, and for each message by its index, the nodes in its causal past. */
      const pasts = createMap<NodeId | number, readonly NodeId[]>();
      return ({ step, node, leader, from, isNewLeader }) => {
        // A duplicate has no entry of its own, so it gets all that its sender knows.
        const news = from === null ? [] : (pasts.get(step.event.message ?? -1) ?? pasts.get(from));
        const past = [...new Set([node, ...(pasts.get(node) ?? []), ...(news ?? [])])];
        pasts.set(node, past);
        for (const { sent } of listSends(step)) pasts.set(sent, past);
        if (!isNewLeader || leader === null || past.length === candidates.length) return null;
        const unheard = candidates.filter((id) => !past.includes(id)).join(', ');
        return `${formatNode(node)} named ${formatNode(leader === node ? 'itself' : leader)} as the leader before it could have heard from ${formatNode(unheard)}`;
      };
    },
  },
  decisionIsFinal: {
    claim: 'Once a node has named a leader, it never changes `leader`.',
    start: ({ createMap }) => {
      const decisions = createMap<NodeId, NodeId | null>();
      return ({ step, node, leader }) => {
        const before = isStartOrRestart(step) ? null : (decisions.get(node) ?? null);
        decisions.set(node, leader);
        if (before === null || before === leader) return null;
        return `${formatNode(node)} changed its leader from ${formatNode(before)} to ${formatNode(leader ?? '`null`')}`;
      };
    },
  },
  onlyInitiatorsStart: {
    claim: 'A node that is not an initiator sends nothing until it has received a message.',
    start: ({ candidates, params, createMap }) => {
      const initiators = listInitiators(candidates, params);
      const woken = createMap<NodeId, true>();
      return ({ step, node, from }) => {
        if (initiators.includes(node) || woken.get(node)) return null;
        if (from !== null) woken.set(node, true);
        const [first] = from === null ? listSends(step) : [];
        return first
          ? `${formatNode(node)} sent ${first.message.type} before it had received a message, although it is not an initiator`
          : null;
      };
    },
  },
  highestInitiatorWins: defineInitiatorWins('highest'),
  lowestInitiatorWins: defineInitiatorWins('lowest'),
  defersToHigherId: defineDefersTo('highest', 'higher'),
  defersToLowerId: defineDefersTo('lowest', 'lower'),
  electedByMajority: {
    claim:
      'A node names itself as the leader only after a majority of the nodes has elected it in its current term.',
    start: ({ candidates, createMap }) => {
      /** For each node, the highest term that it has had. For each link, that of its sender at the last delivery. */
      const terms = createMap<string, number>();
      return ({ step, node, term, leader, from, isNewLeader }) => {
        terms.set(node, Math.max(term, terms.get(node) ?? term));
        if (from !== null) terms.set(`${from}>${node}`, terms.get(from) ?? 0);
        if (!isNewLeader || leader !== node) return null;
        if (
          candidates.length > 1 &&
          !isStartOrRestart(step) &&
          (step.before as ProgramNodeState).leader === node
        )
          return `${formatNode(node)} entered term ${term} and still names itself as the leader, although it has not won that term`;
        const voters = candidates.filter(
          (id) => id === node || (terms.get(`${id}>${node}`) ?? -Infinity) >= term,
        );
        if (voters.length * 2 > candidates.length) return null;
        const others = voters.filter((id) => id !== node);
        const heard =
          others.length === 0 ? 'from none' : `only from ${formatNode(formatNameList(others))}`;
        return `${formatNode(node)} named itself the leader in term ${term}, but of the other nodes in that term, it had heard ${heard}. A majority is ${Math.floor(candidates.length / 2) + 1} of the ${candidates.length} nodes`;
      };
    },
  },
  followsLeaderOfTerm: {
    claim:
      "A node starts to follow another node only if that node has won the follower's current term.",
    start: ({ createMap }) => {
      const wins = createMap<string, true>();
      return ({ step, node, term, leader, isNewLeader }) => {
        if (!isNewLeader || leader === null) return null;
        if (leader === node) wins.set(`${node} ${term}`, true);
        if (isStartOrRestart(step) || wins.get(`${leader} ${term}`)) return null;
        return `${formatNode(node)} named ${formatNode(leader)} as its leader in term ${term}, but ${formatNode(leader)} had not named itself the leader in that term`;
      };
    },
  },
  termNeverDecreases: {
    claim: "A node's term never decreases, even across a restart.",
    start: ({ createMap }) => {
      const current = createMap<NodeId, number>();
      // A crash may lose a term that no other node can have seen.
      const revealed = createMap<NodeId, number>();
      return ({ step, node, term }) => {
        const before = (isStartOrRestart(step) ? revealed : current).get(node) ?? term;
        current.set(node, term);
        if (listSends(step).length > 0) revealed.set(node, term);
        if (term >= before) return null;
        return isStartOrRestart(step)
          ? `${formatNode(node)} had sent messages in term ${before}, but restarted in term ${term}`
          : `${formatNode(node)} went from term ${before} back to term ${term}`;
      };
    },
  },
};

export const ASSIGNMENT_PROPERTY_IDS = Object.keys(DEFINITIONS) as readonly AssignmentPropertyId[];

export const isAssignmentProperty = (id: string): id is AssignmentPropertyId =>
  Object.hasOwn(DEFINITIONS, id);

/** `timeoutUs` is the program's timeout. */
export function createAssignmentProperty(id: AssignmentPropertyId, timeoutUs: Micros): Property {
  const { claim, start } = DEFINITIONS[id];
  return {
    id,
    kind: 'MUST',
    claim,
    assumes: '',
    source: 'The assignment',
    start: (run) => {
      const memory: RewindableMap<unknown, unknown>[] = [];
      const createMap = <K, V>(): RewindableMap<K, V> => {
        const map = createRewindableMap<K, V>();
        memory.push(map);
        return map;
      };
      const check = start({ ...run, timeoutUs, createMap });
      return createStatefulChecker(memory, {
        see: (step) => {
          const { node, event } = step;
          if (node === null || step.after === null) return null;
          const { leader, term = 0 } = step.after as ProgramNodeState;
          const before = isStartOrRestart(step) ? null : (step.before as ProgramNodeState | null);
          const isNewLeader =
            leader !== before?.leader || (leader === node && term !== (before.term ?? 0));
          const from = event.kind === 'deliver' ? step.from : null;
          const why = check({ step, node, term, leader, isNewLeader, from });
          return why === null ? null : createViolation(step, why, [node]);
        },
      });
    },
  };
}
