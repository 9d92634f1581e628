/**
 * The kinds of event condition, each with its labels and a search function that works for any
 * algorithm using facts, elections, property results and the trace. To add a kind, add one entry to
 * the table.
 */
import { countChanges } from '../../measure/statusHistory';
import type { EventConditionName, EventKind, Fact, NodeId } from '../../engine/protocol';
import { hasVoteGrantMessages, isVoteGrantMessage } from './isVoteGrantMessage';
import type { RunView } from '../types';

/** The run data needed to search for event conditions. */
export type RunDataForConditions = Pick<
  RunView,
  | 'trace'
  | 'facts'
  | 'elections'
  | 'selfBeliefs'
  | 'findings'
  | 'message'
  | 'step'
  | 'algorithm'
  | 'world'
>;

/** The nodes, message type and rule that a condition is restricted to. */
interface EventFilter {
  /** Null matches any node. */
  readonly nodes: readonly NodeId[] | null;
  /** Wire name of a message type; empty if not specified. */
  readonly type: string;
  /** Rule ID; empty if not specified. */
  readonly rule: string;
  /** Property ID; empty if not specified. */
  readonly property: string;
}

/** Returns the first matching event in [from, to), or -1 if there is none. */
type EventFinder = (
  run: RunDataForConditions,
  filter: EventFilter,
  from: number,
  to: number,
) => number;

interface EventConditionKind {
  /** The label used when the condition names no node. */
  readonly any: string;
  /**
   * Verb phrase that follows a node's name. Omitted if the condition is not about a single node.
   */
  readonly does?: string;
  /** The subject and verb phrase of the label, for conditions that involve several nodes. */
  readonly all?: readonly [string, string];
  /**
   * A label template with a `{{node}}` placeholder, for labels that do not start with the node's
   * name.
   */
  readonly at?: string;
  readonly find: EventFinder;
  /**
   * Returns false if the condition can never occur under the run's algorithm. If omitted, it can
   * always occur.
   */
  readonly happens?: (run: Pick<RunView, 'algorithm'>) => boolean;
  /** The condition requires a message type. */
  readonly typed?: true;
  /** The condition is listed by default, without the user having to create it. */
  readonly isPredefined?: true;
  /** Searching is expensive, so callers should check several events at once. */
  readonly isExpensive?: true;
}

const matchesNode = ({ nodes }: EventFilter, node: NodeId): boolean =>
  nodes?.includes(node) ?? true;

function findFactEvent(
  { facts }: RunDataForConditions,
  from: number,
  to: number,
  isMet: (fact: Fact) => boolean,
): number {
  for (let at = countChanges(facts, from); at < facts.length; at++) {
    const fact = facts[at] as Fact;
    if (fact.event >= to) break;
    if (isMet(fact)) return fact.event;
  }
  return -1;
}

type NodeFact = Extract<Fact, { readonly node: NodeId }>;

/** Creates a search function for occurrences at a single node, such as a crash. */
function createNodeFactFinder(
  isMet: (fact: NodeFact, run: RunDataForConditions) => boolean,
): EventFinder {
  return (run, filter, from, to) =>
    findFactEvent(
      run,
      from,
      to,
      (fact) => 'node' in fact && matchesNode(filter, fact.node) && isMet(fact, run),
    );
}

/** Glyphs of the roles in which a node is running for leader. */
const CANDIDATE_GLYPHS: ReadonlySet<string> = new Set(['hand', 'electing']);

/** True if another running node believed it was the leader before this node did, and still does. */
function hasConflictingLeader(
  { selfBeliefs }: RunDataForConditions,
  { node, us }: NodeFact,
): boolean {
  const own = selfBeliefs.findLastIndex((one) => one.node === node && one.fromUs <= us);
  return selfBeliefs.some(
    (one, at) => at < own && one.node !== node && (one.toUs === null || one.toUs > us),
  );
}

const findElectionStart: EventFinder = ({ elections }, _filter, from, to) => {
  let found = -1;
  for (let at = elections.length - 1; at >= 0; at--) {
    const { startEvent } = elections[at] as (typeof elections)[number];
    if (startEvent < from) break;
    if (startEvent < to) found = startEvent;
  }
  return found;
};

const findViolation: EventFinder = (run, { property }, from, to) => {
  let found = -1;
  for (const { id, breach: violation } of run.findings()) {
    if (property !== '' && id !== property) continue;
    if (violation === null || violation.event < from || violation.event >= to) continue;
    if (found < 0 || violation.event < found) found = violation.event;
  }
  return found;
};

/** Events that a node handles itself. Dropped and queued messages do not count. */
const NODE_STEP_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['start', 'deliver', 'timer', 'written', 'restart', 'request', 'act'] as const),
]);

const findNodeActivity: EventFinder = (run, filter, from, to) => {
  const { trace, world } = run;
  const { nodes } = filter;
  const commandEvent = findFactEvent(
    run,
    from,
    to,
    (fact) =>
      fact.fact === 'command' && (nodes === null || fact.targets.some((id) => nodes.includes(id))),
  );
  const end = commandEvent < 0 ? to : commandEvent;
  for (let event = from; event < end; event++) {
    if (!NODE_STEP_KINDS.has(trace.kind(event))) continue;
    if (matchesNode(filter, world.ids[trace.actorOf(event)] ?? '')) return event;
  }
  return commandEvent;
};

const findGrant: EventFinder = (run, filter, from, to) => {
  for (let event = from; event < to; event++) {
    const [first, end] = run.trace.event(event).sends;
    for (let sent = first; sent < end; sent++) {
      if (matchesNode(filter, run.trace.sent(sent).from) && isVoteGrantMessage(run, sent))
        return event;
    }
  }
  return -1;
};

/** Finds an event of this kind at a message's receiver. */
const createMessageFinder =
  (kind: 'deliver' | 'drop' | 'arrive'): EventFinder =>
  ({ trace }, filter, from, to) => {
    for (let event = from; event < to; event++) {
      const sent = trace.kind(event) === kind ? trace.messageOf(event) : -1;
      if (sent < 0) continue;
      const record = trace.sent(sent);
      const isType = filter.type === '' || record.type === filter.type;
      if (isType && matchesNode(filter, record.to)) return event;
    }
    return -1;
  };

/** Expensive, because each step has to be recomputed by replay. */
const findRuleApplication: EventFinder = (run, filter, from, to) => {
  const { trace, world } = run;
  for (let event = from; event < to; event++) {
    if (!NODE_STEP_KINDS.has(trace.kind(event))) continue;
    if (!matchesNode(filter, world.ids[trace.actorOf(event)] ?? '')) continue;
    const { effects } = run.step(event);
    if (effects.some((effect) => effect.do === 'rule' && effect.id === filter.rule)) return event;
  }
  return -1;
};

/** Labels for split brain, used both for the event that starts it and for the lasting state. */
export const SPLIT_BRAIN_LABELS = {
  any: 'two nodes both claim to be the leader',
  does: 'claims to be the leader while another node does too',
  all: ['two nodes', 'claim to be the leader'],
} as const;

/** All kinds of event condition, in the order in which the UI offers them. */
const KINDS = {
  grants: {
    any: 'a node grants a vote or a promise',
    does: 'grants a vote or a promise',
    find: findGrant,
    happens: hasVoteGrantMessages,
  },
  stands: {
    any: 'a node becomes a candidate',
    does: 'becomes a candidate',
    find: createNodeFactFinder(
      (fact, { algorithm: { presentation } }) =>
        fact.fact === 'role' &&
        CANDIDATE_GLYPHS.has(presentation.roles[fact.role]?.glyph ?? 'plain'),
    ),
  },
  seated: {
    any: 'a node becomes the leader',
    does: 'becomes the leader',
    find: createNodeFactFinder(({ fact }) => fact === 'seated'),
    isPredefined: true,
  },
  unseated: {
    any: 'a leader loses leadership',
    does: 'loses leadership',
    find: createNodeFactFinder(({ fact }) => fact === 'unseated'),
    isPredefined: true,
  },
  /** The start of an election, found in the run's election records. */
  election: { any: 'an election starts', find: findElectionStart, isPredefined: true },
  /** A node starts to believe that it is the leader while another node still does. */
  rivals: {
    ...SPLIT_BRAIN_LABELS,
    find: createNodeFactFinder(
      (fact, run) =>
        fact.fact === 'belief' && fact.leader === fact.node && hasConflictingLeader(run, fact),
    ),
    isPredefined: true,
  },
  /**
   * A property is violated, including violations that are expected because an assumption failed.
   */
  broken: {
    any: 'a property is violated',
    find: findViolation,
    isPredefined: true,
    isExpensive: true,
  },
  crashes: {
    any: 'a node crashes',
    does: 'crashes',
    find: createNodeFactFinder(({ fact }) => fact === 'crashed'),
    isPredefined: true,
  },
  /** A node handles any event, or is the target of a command. */
  acts: {
    any: 'any event occurs on a node',
    at: 'any event occurs on {{node, node}}',
    does: 'is involved in any event',
    find: findNodeActivity,
  },
  delivered: {
    any: '{{type}} is delivered',
    at: '{{type}} is delivered to {{node, node}}',
    does: 'receives {{type}}',
    find: createMessageFinder('deliver'),
    typed: true,
  },
  lost: {
    any: 'a message is lost',
    at: 'a message to {{node, node}} is lost',
    does: 'fails to receive a message',
    find: createMessageFinder('drop'),
  },
  waits: {
    any: 'a message has to wait in an inbox',
    at: 'a message has to wait for {{node, node}}',
    find: createMessageFinder('arrive'),
  },
  /** A rule is applied. The rule is identified by its ID in the algorithm's pseudocode. */
  applies: { any: 'a rule is applied', find: findRuleApplication, isExpensive: true },
} as const satisfies Readonly<Record<EventConditionName, EventConditionKind>>;

export type { EventConditionName };

export const EVENT_CONDITIONS: Readonly<Record<EventConditionName, EventConditionKind>> = KINDS;

export const EVENT_CONDITION_NAMES = Object.keys(KINDS) as readonly EventConditionName[];
