/**
 * Liveness property P7: with a majority up, a proposer that is not preempted reaches a decision. In
 * Multi-Paxos, a leader is elected and its requests are chosen.
 */
import type { MultiParams, MultiState, SingleParams, SingleState } from '../protocol/types';
import type { Fact, NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import { cell, history, remembering } from '../../../properties/history';
import type { Cell, History } from '../../../properties/history';
import type { Breach, Checker, Ledger, Property, RunFacts } from '../../../properties/types';
import { coreOf, isDisturbed, roundUs, tampered, unfit } from './quiet';
import { formOf } from './view';

/** A leader must be elected within this many of the longest retry timeouts. */
const WAITS_TO_LEAD = 50;

interface Memory {
  readonly quietSince: Cell<Micros>;
  /** Nodes that are proposing or have a timer set to propose. */
  readonly active: History<NodeId, boolean>;
  /**
   * Since when there has been exactly one active proposer. Null if there is not exactly one,
   * undefined before the first step.
   */
  readonly aloneSince: Cell<Micros | null | undefined>;
  /** The oldest request that the leader of this ballot has not seen chosen. */
  readonly open: Cell<{ node: NodeId; ballot: number; slot: number; us: Micros } | null>;
  /** Every parameter set used so far, because parameters can change during a run. */
  readonly versions: Cell<readonly object[]>;
}

function broken(world: WorldView, why: string, nodes: readonly NodeId[]): Breach {
  return { event: world.events - 1, us: world.us, why, nodes };
}

// Single-decree Paxos

/** True if the node is proposing or has a timer set to propose. */
function isActive(world: WorldView, node: NodeId): boolean {
  const { up, state, timers } = world.node(node);
  const { chosen, phase } = state as SingleState;
  if (!up || chosen !== null) return false;
  return phase !== 'idle' || timers.some(({ name }) => name === 'propose' || name === 'retry');
}

/**
 * Returns the nodes that stepped or crashed. The first call returns all nodes, because checking may
 * start mid-run.
 */
function touched({ aloneSince }: Memory, step: Step, facts: readonly Fact[]): readonly NodeId[] {
  if (aloneSince.now === undefined) return step.world.candidates;
  const crashed = facts.flatMap((fact) => (fact.fact === 'crashed' ? [fact.node] : []));
  return step.node === null ? crashed : [...crashed, step.node];
}

function watchProposers(memory: Memory, step: Step, facts: readonly Fact[]): void {
  const { active, aloneSince } = memory;
  for (const node of touched(memory, step, facts)) {
    const is = isActive(step.world, node);
    if (aloneSince.now !== undefined && (active.get(node) ?? false) === is) continue;
    active.set(node, is);
    const count = step.world.candidates.filter((id) => active.get(id) === true).length;
    aloneSince.now = count === 1 ? step.event.us : null;
  }
}

/** Reports a violation if the only proposer has had enough time and still has no decision. */
function undecided(memory: Memory, run: RunFacts, world: WorldView, ledger: Ledger): Breach | null {
  const since = memory.aloneSince.now;
  if (since === null || since === undefined) return null;
  const { proposeAtUs } = run.params as SingleParams;
  const retryUs = longest(memory);
  const firstUs = Math.max(...proposeAtUs);
  const fromUs = Math.max(since, memory.quietSince.now, firstUs);
  // Allow for one rejected ballot and a second one above all ballots reported in Nacks.
  if (world.us - fromUs <= 4 * roundUs(ledger) + 3 * retryUs) return null;
  const node = world.candidates.find((id) => memory.active.get(id) === true);
  if (node === undefined || !coreOf(world).includes(node)) return null;
  const ms = (world.us - fromUs) / 1000;
  return broken(
    world,
    `${node} has been the only proposer for ${ms} ms without reaching a decision`,
    [node],
  );
}

// Multi-Paxos

function watchRequests({ open }: Memory, step: Step): void {
  const { node, after } = step;
  if (node === null || after === null) return;
  const { role, ballot, stable, nextSlot, proposals } = after as MultiState;
  const { now } = open;
  const isOver = now?.node === node && (role !== 'leader' || stable.ledger.length >= now.slot);
  if (isOver || (now !== null && role === 'leader' && ballot > now.ballot)) open.now = null;
  if (open.now !== null || step.event.kind !== 'request' || role !== 'leader') return;
  const slot = nextSlot - 1;
  if (proposals.some((one) => one.slot === slot)) {
    open.now = { node, ballot, slot, us: step.event.us };
  }
}

function leaderless(memory: Memory, world: WorldView): Breach | null {
  const waitedUs = world.us - memory.quietSince.now;
  if (world.seats.length > 0 || waitedUs <= WAITS_TO_LEAD * longest(memory)) return null;
  return broken(
    world,
    `there has been no leader for ${waitedUs / 1000} ms, even though a majority is running and connected`,
    [],
  );
}

function unchosen(memory: Memory, world: WorldView, ledger: Ledger): Breach | null {
  const { now } = memory.open;
  if (now === null) return null;
  const waitedUs = world.us - Math.max(now.us, memory.quietSince.now);
  const isSeated = world.seats.some(
    ({ node, attempt }) => node === now.node && attempt === now.ballot,
  );
  const { heartbeatUs } = world.params as MultiParams;
  if (!isSeated || waitedUs <= 4 * heartbeatUs + 4 * roundUs(ledger)) return null;
  return broken(
    world,
    `${now.node}’s proposal for slot ${now.slot} has been pending for ${waitedUs / 1000} ms`,
    [now.node],
  );
}

// Shared by both variants

/** Returns the longest retry timeout used at any point in the run. */
function longest({ versions }: Memory): Micros {
  return Math.max(...versions.now.map((one) => (one as SingleParams).retryUsMax));
}

/** Describes the timing assumption that failed, or returns an empty string if all held. */
function tooSlow(params: object, ledger: Ledger): string {
  const { retryUsMin, retryUsMax, nack } = params as SingleParams | MultiParams;
  const round = roundUs(ledger);
  if (formOf(params) === 'single') {
    if (!nack) return 'without Nacks, a proposer cannot learn how high its next ballot must be';
    return retryUsMin > 2 * round ? '' : 'the retry timeout does not allow for two round trips';
  }
  const { heartbeatUs } = params as MultiParams;
  if (round * 5 > retryUsMin)
    return 'a round trip took more than one fifth of the shortest election timeout';
  if (heartbeatUs + 2 * round > retryUsMin)
    return 'heartbeats are too infrequent for the shortest election timeout';
  if (retryUsMax - retryUsMin < 3 * round)
    return 'the election timeout range is too narrow to prevent dueling proposers';
  return '';
}

function watch(memory: Memory, run: RunFacts, step: Step, facts: readonly Fact[]): void {
  const { versions, quietSince } = memory;
  if (versions.now.at(-1) !== step.params) versions.now = [...versions.now, step.params];
  if (isDisturbed(step, facts)) quietSince.now = step.event.us;
  if (formOf(step.params) === 'single') watchProposers(memory, step, facts);
  else watchRequests(memory, step);
}

function check(run: RunFacts): Checker {
  const memory: Memory = {
    quietSince: cell<Micros>(0),
    active: history(),
    aloneSince: cell<Micros | null | undefined>(undefined),
    open: cell<Memory['open']['now']>(null),
    versions: cell<readonly object[]>([run.params]),
  };
  const { quietSince, active, aloneSince, open, versions } = memory;
  const isSingle = formOf(run.params) === 'single';
  return remembering([quietSince, active, aloneSince, open, versions], {
    see: (step, facts) => {
      watch(memory, run, step, facts);
      return null;
    },
    judge: (world, ledger) => {
      if (unfit(world) !== '') return null;
      if (isSingle) return undecided(memory, run, world, ledger);
      return leaderless(memory, world) ?? unchosen(memory, world, ledger);
    },
    assumed: (ledger, world) => {
      const slow = versions.now.map((one) => tooSlow(one, ledger)).find((why) => why !== '');
      const why = unfit(world) || tampered(world, ledger) || (slow ?? '');
      return { held: why === '', why };
    },
    remark: unfit,
  });
}

/** Used for PaxosLease, which has its own liveness property. */
const idle: Checker = { see: () => null, mark: () => null, rewind: () => undefined };

export const decides: Property = {
  id: 'P7',
  kind: 'IF',
  liveness: true,
  claim: 'Progress: a proposer that is not preempted soon reaches a decision.',
  assumes:
    'A majority is running and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Lamport, Paxos Made Simple, section 2.4: Progress',
  start: (run) => (formOf(run.params) === null ? idle : check(run)),
};
