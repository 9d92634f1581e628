/**
 * The kinds of instants that conditions know, each with its words and how it is found in what a run recorded,
 * for any algorithm: from facts, elections, findings and the trace. A new kind is one entry of the table.
 */
import type { EventKind, Fact, NodeId } from '../engine/protocol';
import type { InstantName } from '../scenario/types';
import { canGrant, isGrant } from './grants';
import type { RunView } from './types';

/** What looking for an instant needs of a run. */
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

/** Whom and what a condition means. */
interface Wanted {
  /** Null: whichever. */
  readonly nodes: readonly NodeId[] | null;
  /** Wire name of a message; empty: none was named. */
  readonly type: string;
  /** Id of a rule; empty: none was named. */
  readonly rule: string;
}

/** The first event in [from, to) of this kind; -1 if there is none. */
type Find = (run: Looked, wanted: Wanted, from: number, to: number) => number;

interface InstantKind {
  /** That it happens, anywhere. */
  readonly any: string;
  /** What a node does, after its name. Left out: it is no matter of one node. */
  readonly does?: string;
  /** Who and what, where it takes more than one node. */
  readonly all?: readonly [string, string];
  /** That it happens to `{{node}}`, where its name and `does` do not say it. */
  readonly at?: string;
  readonly find: Find;
  /** False where no run of this algorithm has it. Left out: all may. */
  readonly happens?: (run: Pick<RunView, 'algorithm'>) => boolean;
  /** One of each type of message. */
  readonly typed?: true;
  /** Offered to everybody, without being made first. */
  readonly ready?: true;
  /** Asking costs so much that several events are better looked at together. */
  readonly dear?: true;
}

const isMeant = ({ nodes }: Wanted, node: NodeId): boolean => nodes?.includes(node) ?? true;

/** Place of the first fact of `event` or later; facts are in the order of their events. */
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

/** Something that a fact says of a node. */
function ofNode(isMet: (fact: NodeFact, run: Looked) => boolean): Find {
  return (run, wanted, from, to) =>
    factIn(
      run,
      from,
      to,
      (fact) => 'node' in fact && isMeant(wanted, fact.node) && isMet(fact, run),
    );
}

/** Roles whose glyph says that a node would like to lead. */
const STANDING: ReadonlySet<string> = new Set(['hand', 'electing']);

/** True if another live node began to think that it leads before this one did, and still does. */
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

/** What a node does itself; a message that ends or waits at its door is none of it. */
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

/** Every step in question is made again by replay. */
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

/** More than one would lead: it happens, and it lasts. */
export const RIVALS = {
  any: 'two nodes both claim to be the leader',
  does: 'claims to be the leader while another node does too',
  all: ['two nodes', 'claim to be the leader'],
} as const;

/** In the order in which a person is offered them. */
const KINDS = {
  /** A node sends a message that grants somebody something. */
  grants: {
    any: 'a node grants a vote or a promise',
    does: 'grants a vote or a promise',
    find: grantIn,
    happens: canGrant,
  },
  /** A node takes a role that stands for leadership. */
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
  /** By the run's own record. */
  election: { any: 'an election starts', find: electionIn, ready: true },
  /** A node begins to think that it leads while another still does. */
  rivals: {
    ...RIVALS,
    find: ofNode(
      (fact, run) => fact.fact === 'belief' && fact.leader === fact.node && hasRival(run, fact),
    ),
    ready: true,
  },
  /** A lesson counts too. */
  broken: { any: 'a property is violated', find: breachIn, ready: true, dear: true },
  crashes: {
    any: 'a node crashes',
    does: 'crashes',
    find: ofNode(({ fact }) => fact === 'crashed'),
    ready: true,
  },
  /** A node handles anything, or a command is done to it. */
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
  /** By the id of the rule; whoever names one knows the algorithm's table. */
  applies: { any: 'a rule is applied', find: ruleIn, dear: true },
} as const satisfies Readonly<Record<InstantName, InstantKind>>;

export type { InstantName };

export const INSTANTS: Readonly<Record<InstantName, InstantKind>> = KINDS;

export const INSTANT_NAMES = Object.keys(KINDS) as readonly InstantName[];
