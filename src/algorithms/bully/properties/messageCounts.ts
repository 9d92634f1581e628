/**
 * The number of messages needed to replace the highest node, counted from its crash until all nodes agree: B6 for the
 * textbook variant, and B10 for the Garcia-Molina variant.
 */
import type { Fact, NodeId, Step, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import type { Outcome } from '../../../properties/defineProperty';
import { createRewindableValue } from '../../../properties/rewindableState';
import type { CheckerRunInfo } from '../../../properties/types';
import type { Params } from '../protocol/types';
import { createAssumptionMemory, findUnmetAssumption, trackAssumptions } from './assumptions';
import { getGarciaMolinaState, getRecipients, isGarciaMolina } from './stateAccessors';
import type { Rank } from './stateAccessors';

/** Counting is `waiting` for the leader to crash, and ends as `complete` or as `invalid`. */
type Phase = 'waiting' | 'counting' | 'complete' | 'invalid';

function createCountMemory<Counts>(run: CheckerRunInfo, zero: Counts) {
  const [highest = '', second = ''] = run.candidates.toSorted((a, b) => run.rank(b) - run.rank(a));
  return {
    ...createAssumptionMemory(run),
    highest,
    second,
    phase: createRewindableValue<Phase>(run.candidates.length < 3 ? 'invalid' : 'waiting'),
    counts: createRewindableValue(zero),
  };
}

type CountMemory = ReturnType<typeof createCountMemory<unknown>>;

/** True if only the highest node crashes, and no election message is in flight. */
function isCleanCrash(facts: readonly Fact[], { highest, inFlight }: CountMemory): boolean {
  const crashed = facts.filter((fact) => fact.fact === 'crashed');
  return crashed.length === 1 && crashed[0]?.node === highest && inFlight.now <= 0;
}

/** The formulas do not cover any other crash, a restart, a pause or a link change. */
function invalidatesCount(facts: readonly Fact[]): boolean {
  return facts.some(({ fact }) => ['crashed', 'up', 'paused', 'resumed', 'links'].includes(fact));
}

interface MessageCounts {
  readonly ELECTION: number;
  readonly OK: number;
  readonly COORDINATOR: number;
  /** The lowest rank among the nodes that started an election. */
  readonly lowest: number;
  /** The nodes that started an election. */
  readonly began: readonly NodeId[];
}

const NO_MESSAGES: MessageCounts = {
  ELECTION: 0,
  OK: 0,
  COORDINATOR: 0,
  lowest: Infinity,
  began: [],
};

function countFollowers(world: WorldView, run: CheckerRunInfo, leader: NodeId): number {
  return run.candidates.filter((id) => world.node(id).belief.leader === leader).length;
}

/** A node that already knows the winner may answer without holding an election. */
function isLateElection({ message, node, world }: Step, winner: NodeId): boolean {
  return message?.type === 'ELECTION' && node !== null && world.node(node).belief.leader === winner;
}

function addMessages(counts: MessageCounts, step: Step, rank: Rank): MessageCounts {
  const { node } = step;
  const sends = (type: string): number => getRecipients(step, type).length;
  const asked = sends('ELECTION');
  const isInitiator = node !== null && asked > 0;
  return {
    ELECTION: counts.ELECTION + asked,
    OK: counts.OK + sends('OK'),
    COORDINATOR: counts.COORDINATOR + sends('COORDINATOR'),
    lowest: isInitiator ? Math.min(counts.lowest, rank(node)) : counts.lowest,
    began: isInitiator ? [...counts.began, node] : counts.began,
  };
}

function checkMessageCounts(counts: MessageCounts, run: CheckerRunInfo): Outcome {
  const n = run.candidates.length;
  const m = run.candidates.filter((id) => run.rank(id) > counts.lowest).length;
  const expected = { ELECTION: (m * (m + 1)) / 2, OK: (m * (m - 1)) / 2, COORDINATOR: n - 2 };
  for (const type of ['ELECTION', 'OK', 'COORDINATOR'] as const) {
    if (counts[type] === expected[type]) continue;
    const why = `the election took ${counts[type]} ${type} messages instead of ${expected[type]} (elections were held by ${formatNode(counts.began.join(', '))})`;
    return { why, nodes: counts.began };
  }
  return true;
}

export const messageCount = defineProperty({
  id: 'B6',
  kind: 'COUNT',
  claim:
    'If the highest of n nodes crashes and the lowest node to detect the crash has m nodes above it, the election takes m(m + 1)/2 ELECTION, m(m - 1)/2 OK and n - 2 COORDINATOR messages.',
  assumes:
    'There are no other faults, every node holds at most one election, and no ELECTION reaches a node that already knows the winner.',
  source:
    'Derived from the rules. The worst case is n² - n - 1 messages, which matches the O(n²) in Coulouris et al.',
  appliesTo: (run) => !isGarciaMolina(run.params),
  memory: (run) => createCountMemory(run, NO_MESSAGES),
  holds(step, memory, facts) {
    trackAssumptions(step, memory);
    const { run, highest, second, phase, counts, inFlight } = memory;
    const { shortcut, announceTo } = run.params as Params;
    if (shortcut || announceTo !== 'lower') return true;
    const others = run.candidates.length - 1;
    if (phase.now === 'waiting') {
      if (isCleanCrash(facts, memory) && countFollowers(step.world, run, highest) === others)
        phase.now = 'counting';
      else if (invalidatesCount(facts)) phase.now = 'invalid';
      return true;
    }
    if (phase.now !== 'counting') return true;
    counts.now = addMessages(counts.now, step, run.rank);
    const { began, COORDINATOR } = counts.now;
    const hasRepeatedElection = new Set(began).size < began.length;
    if (invalidatesCount(facts) || hasRepeatedElection || isLateElection(step, second)) {
      phase.now = 'invalid';
      return true;
    }
    const mayBeFinished = facts.some(({ fact }) => fact === 'belief') || inFlight.now === 0;
    if (!mayBeFinished || inFlight.now > 0 || COORDINATOR === 0) return true;
    if (countFollowers(step.world, run, second) < others) return true;
    phase.now = 'complete';
    return checkMessageCounts(counts.now, run);
  },
  findUnmetAssumption,
  occurred: ({ phase }) => phase.now === 'complete',
});

interface CallCounts {
  readonly Halt: number;
  readonly NewCoordinator: number;
  readonly Ready: number;
  /** The number of elections that the second-highest node has started. */
  readonly begun: number;
}

const NO_CALLS: CallCounts = { Halt: 0, NewCoordinator: 0, Ready: 0, begun: 0 };

function addCalls(counts: CallCounts, step: Step, second: NodeId): CallCounts {
  const begins =
    step.node === second && step.effects.some((effect) => effect.do === 'attempt') ? 1 : 0;
  return {
    Halt: counts.Halt + getRecipients(step, 'Halt').length,
    NewCoordinator: counts.NewCoordinator + getRecipients(step, 'NewCoordinator').length,
    Ready: counts.Ready + getRecipients(step, 'Ready').length,
    begun: counts.begun + begins,
  };
}

function checkCallCounts(counts: CallCounts, expected: number): Outcome {
  for (const type of ['Halt', 'NewCoordinator', 'Ready'] as const) {
    if (counts[type] === expected) continue;
    const why = `the election took ${counts[type]} ${type} calls instead of ${expected}`;
    return { why, nodes: [] };
  }
  return true;
}

function isSettled(world: WorldView, run: CheckerRunInfo, leader: NodeId): boolean {
  return run.candidates.every((id) => {
    const { s, c } = getGarciaMolinaState(world, id);
    return !world.node(id).up || (s === 'NORMAL' && c === leader);
  });
}

export const callCount = defineProperty({
  id: 'B10',
  kind: 'COUNT',
  claim:
    'If the highest of n nodes crashes, the second-highest replaces it using n - 2 calls each to Halt, NewCoordinator and Ready.',
  assumes: 'There are no other faults, and the second-highest node holds only one election.',
  source: 'Derived from the rules',
  appliesTo: (run) => isGarciaMolina(run.params),
  memory: (run) => createCountMemory(run, NO_CALLS),
  holds(step, memory, facts) {
    trackAssumptions(step, memory);
    const { run, highest, second, phase, counts } = memory;
    if (phase.now === 'waiting') {
      if (isCleanCrash(facts, memory) && isSettled(step.world, run, highest))
        phase.now = 'counting';
      else if (invalidatesCount(facts) && step.event.kind !== 'start') phase.now = 'invalid';
      return true;
    }
    if (phase.now !== 'counting') return true;
    counts.now = addCalls(counts.now, step, second);
    if (invalidatesCount(facts) || counts.now.begun > 1) {
      phase.now = 'invalid';
      return true;
    }
    const hasRoleChange = facts.some(({ fact }) => fact === 'role');
    if (!hasRoleChange || !isSettled(step.world, run, second)) return true;
    phase.now = 'complete';
    return checkCallCounts(counts.now, run.candidates.length - 2);
  },
  findUnmetAssumption,
  occurred: ({ phase }) => phase.now === 'complete',
});
