/**
 * The kinds of event condition, each with its labels and a search function that works for any
 * algorithm using facts, elections, property results and the trace. To add a kind, add one entry to
 * the table.
 */
import type { EventKind, Fact, NodeId } from '../engine/protocol';
import type { InstantName } from '../scenario/types';
import { canGrant, isGrant } from './grants';
import type { RunView } from './types';

/** The run data needed to search for event conditions. */
export type Looked = Pick<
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
interface Wanted {
  /** Null matches any node. */
  readonly nodes: readonly NodeId[] | null;
  /** Wire name of a message type; empty if not specified. */
  readonly type: string;
  /** Rule ID; empty if not specified. */
  readonly rule: string;
}

/** Returns the first matching event in [from, to), or -1 if there is none. */
type Find = (run: Looked, wanted: Wanted, from: number, to: number) => number;

interface InstantKind {
  /** Label for the condition on any node. */
  readonly any: string;
  /**
   * Verb phrase that follows a node's name. Omitted if the condition is not about a single node.
   */
  readonly does?: string;
  /** Subject and verb phrase, for conditions that involve several nodes. */
  readonly all?: readonly [string, string];
  /**
   * Label template with `{{node}}`, used when the node's name followed by `does` would not read
   * well.
   */
  readonly at?: string;
  readonly find: Find;
  /**
   * Returns false if the condition can never occur under the run's algorithm. If omitted, it can
   * always occur.
   */
  readonly happens?: (run: Pick<RunView, 'algorithm'>) => boolean;
  /** The condition requires a message type. */
  readonly typed?: true;
  /** The condition is listed by default, without the user having to create it. */
  readonly ready?: true;
  /** Searching is expensive, so callers should check several events at once. */
  readonly dear?: true;
}

const isMeant = ({ nodes }: Wanted, node: NodeId): boolean => nodes?.includes(node) ?? true;

/** Binary search for the index of the first fact at or after `event`. Facts are sorted by event. */
function firstFact(facts: readonly Fact[], event: number): number {
  let low = 0;
  let high = facts.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((facts[middle] as Fact).event < event) low = middle + 1;
    else high = middle;
  }
  return low;
}

function factIn(
  { facts }: Looked,
  from: number,
  to: number,
  isMet: (fact: Fact) => boolean,
): number {
  for (let at = firstFact(facts, from); at < facts.length; at++) {
    const fact = facts[at] as Fact;
    if (fact.event >= to) break;
    if (isMet(fact)) return fact.event;
  }
  return -1;
}

type NodeFact = Extract<Fact, { readonly node: NodeId }>;

/** Creates a finder for facts about a single node. */
function ofNode(isMet: (fact: NodeFact, run: Looked) => boolean): Find {
  return (run, wanted, from, to) =>
    factIn(
      run,
      from,
      to,
      (fact) => 'node' in fact && isMeant(wanted, fact.node) && isMet(fact, run),
    );
}

/** Glyphs of the roles in which a node is running for leader. */
const STANDING: ReadonlySet<string> = new Set(['hand', 'electing']);

/** True if another running node believed it was the leader before this node did, and still does. */
function hasRival({ selfBeliefs }: Looked, { node, us }: NodeFact): boolean {
  const own = selfBeliefs.findLastIndex((one) => one.node === node && one.fromUs <= us);
  return selfBeliefs.some(
    (one, at) => at < own && one.node !== node && (one.toUs === null || one.toUs > us),
  );
}

const electionIn: Find = ({ elections }, _wanted, from, to) => {
  let found = -1;
  for (let at = elections.length - 1; at >= 0; at--) {
    const { startEvent } = elections[at] as (typeof elections)[number];
    if (startEvent < from) break;
    if (startEvent < to) found = startEvent;
  }
  return found;
};

const breachIn: Find = (run, _wanted, from, to) => {
  let found = -1;
  for (const { breach } of run.findings()) {
    if (breach === null || breach.event < from || breach.event >= to) continue;
    if (found < 0 || breach.event < found) found = breach.event;
  }
  return found;
};

/** Events that a node handles itself. Dropped and queued messages do not count. */
const STEPS: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['start', 'deliver', 'timer', 'written', 'restart', 'request', 'act'] as const),
]);

const actIn: Find = (run, wanted, from, to) => {
  const { trace, world } = run;
  const { nodes } = wanted;
  const told = factIn(
    run,
    from,
    to,
    (fact) =>
      fact.fact === 'command' && (nodes === null || fact.targets.some((id) => nodes.includes(id))),
  );
  const end = told < 0 ? to : told;
  for (let event = from; event < end; event++) {
    if (!STEPS.has(trace.kind(event))) continue;
    if (isMeant(wanted, world.ids[trace.actorOf(event)] ?? '')) return event;
  }
  return told;
};

const grantIn: Find = (run, wanted, from, to) => {
  for (let event = from; event < to; event++) {
    const [first, end] = run.trace.event(event).sends;
    for (let sent = first; sent < end; sent++) {
      if (isMeant(wanted, run.trace.sent(sent).from) && isGrant(run, sent)) return event;
    }
  }
  return -1;
};

const deliveryIn: Find = ({ trace }, wanted, from, to) => {
  for (let event = from; event < to; event++) {
    const sent = trace.kind(event) === 'deliver' ? trace.messageOf(event) : -1;
    if (sent < 0) continue;
    const known = trace.sent(sent);
    if (known.type === wanted.type && isMeant(wanted, known.to)) return event;
  }
  return -1;
};

const lossIn: Find = ({ trace }, wanted, from, to) => {
  for (let event = from; event < to; event++) {
    const sent = trace.kind(event) === 'drop' ? trace.messageOf(event) : -1;
    if (sent < 0) continue;
    const known = trace.sent(sent);
    const isType = wanted.type === '' || known.type === wanted.type;
    if (isType && isMeant(wanted, known.to)) return event;
  }
  return -1;
};

/** Expensive, because each step has to be recomputed by replay. */
const ruleIn: Find = (run, wanted, from, to) => {
  const { trace, world } = run;
  for (let event = from; event < to; event++) {
    if (!STEPS.has(trace.kind(event))) continue;
    if (!isMeant(wanted, world.ids[trace.actorOf(event)] ?? '')) continue;
    const { effects } = run.step(event);
    if (effects.some((effect) => effect.do === 'rule' && effect.id === wanted.rule)) return event;
  }
  return -1;
};

/** Labels shared by the split-brain event condition and the split-brain lasting state. */
export const RIVALS = {
  any: 'two nodes both claim to be the leader',
  does: 'claims to be the leader while another node does too',
  all: ['two nodes', 'claim to be the leader'],
} as const;

/** Listed in the order in which the UI offers them. */
const KINDS = {
  grants: {
    any: 'a node grants a vote or a promise',
    does: 'grants a vote or a promise',
    find: grantIn,
    happens: canGrant,
  },
  stands: {
    any: 'a node becomes a candidate',
    does: 'becomes a candidate',
    find: ofNode(
      (fact, { algorithm: { face } }) =>
        fact.fact === 'role' && STANDING.has(face.roles[fact.role]?.glyph ?? 'plain'),
    ),
  },
  seated: {
    any: 'a node becomes the leader',
    does: 'becomes the leader',
    find: ofNode(({ fact }) => fact === 'seated'),
    ready: true,
  },
  unseated: {
    any: 'a leader loses leadership',
    does: 'loses leadership',
    find: ofNode(({ fact }) => fact === 'unseated'),
    ready: true,
  },
  /** Based on the run's election records. */
  election: { any: 'an election starts', find: electionIn, ready: true },
  /** A node starts to believe that it is the leader while another node still does. */
  rivals: {
    ...RIVALS,
    find: ofNode(
      (fact, run) => fact.fact === 'belief' && fact.leader === fact.node && hasRival(run, fact),
    ),
    ready: true,
  },
  /** Includes expected violations. */
  broken: { any: 'a property is violated', find: breachIn, ready: true, dear: true },
  crashes: {
    any: 'a node crashes',
    does: 'crashes',
    find: ofNode(({ fact }) => fact === 'crashed'),
    ready: true,
  },
  /** A node handles any event, or is the target of a command. */
  acts: {
    any: 'any event occurs on a node',
    at: 'any event occurs on {{node}}',
    does: 'is involved in any event',
    find: actIn,
  },
  delivered: {
    any: '{{type}} is delivered',
    at: '{{type}} is delivered to {{node}}',
    does: 'receives {{type}}',
    find: deliveryIn,
    typed: true,
  },
  lost: {
    any: 'a message is lost',
    at: 'a message to {{node}} is lost',
    does: 'fails to receive a message',
    find: lossIn,
  },
  /** The rule is identified by its ID in the algorithm's pseudocode. */
  applies: { any: 'a rule is applied', find: ruleIn, dear: true },
} as const satisfies Readonly<Record<InstantName, InstantKind>>;

export type { InstantName };

export const INSTANTS: Readonly<Record<InstantName, InstantKind>> = KINDS;

export const INSTANT_NAMES = Object.keys(KINDS) as readonly InstantName[];
