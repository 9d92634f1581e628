/**
 * The exploration without a clock. If messages can be delayed at will, safety must hold for every order of deliveries,
 * and for every order of timeouts too if timers can fire early. The orders are tried breadth first.
 */
import type { RunSpec } from '../../engine/types/runSpec';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { ERROR_PROPERTY } from '../search/judgedRun';
import { RECOVERY_PROPERTY } from '../search/recoveryCheck';
import type { ConfirmedFinding, OrderExplorationSummary } from '../search/types';
import { isAgreed } from './explorationContext';
import type { Budget, ExplorationContext } from './explorationContext';
import { NodeModel, collectBits } from './nodeModel';
import type { ModelMessage, ModelNode, Move } from './nodeModel';
import { PathChecker, extendPath } from './pathChecker';
import type { Path } from './pathChecker';
import { listScenariosForMoves } from './replayMoves';

/** Each phase takes a cluster by its index, bounds the new terms and the restarts, and ends at a share of the budget. */
const PHASES = [
  { cluster: 0, terms: 1, restarts: 0, until: 0.2 },
  { cluster: 0, terms: 1, restarts: 2, until: 0.35 },
  { cluster: 0, terms: 2, restarts: 0, until: 0.55 },
  { cluster: 0, terms: 2, restarts: 2, until: 0.65 },
  { cluster: 1, terms: 1, restarts: 1, until: 0.75 },
  { cluster: 1, terms: 2, restarts: 0, until: 0.9 },
  { cluster: 2, terms: 2, restarts: 0, until: 1 },
] as const;
/** A violation that the engine does not confirm this many times is an artifact of the keys. */
const MAX_ATTEMPTS = 6;

interface ClusterState {
  readonly path: Path | null;
  readonly nodes: readonly ModelNode[];
  /** The messages that can be delivered, in sending order, and the same as a bit set. */
  readonly messages: readonly ModelMessage[];
  readonly bits: bigint;
  /** The nodes that have won a term. It distinguishes states after a leader has stepped down. */
  readonly winners: string;
  readonly restarts: number;
}

const getKey = (nodes: readonly ModelNode[], winners: string): string =>
  nodes.reduce((key, { id }) => `${key} ${id}`, winners);

const isRestart = ({ trigger, interruption }: Move): boolean =>
  trigger.kind === 'restart' || interruption !== undefined;

/** Lists the moves of a path, except those that only sent messages that nothing received. */
function listNeededMoves(path: Path | null, sendsOnly: (move: Move) => boolean): readonly Move[] {
  const moves: Move[] = [];
  let received = 0n;
  for (let at = path; at !== null; at = at.previous) {
    const { move } = at;
    if (at !== path && sendsOnly(move) && (move.sentBits & received) === 0n) continue;
    if (move.trigger.kind === 'deliver') received |= move.trigger.message.bit;
    if (move.trigger.kind !== 'start') moves.unshift(move);
  }
  return moves;
}

class OrderExplorer {
  transitions = 0;
  finding: ConfirmedFinding | null = null;
  /** True if the last exploration left out a move because of its bounds. */
  hasReachedBound = false;
  readonly firesTimers: boolean;
  private readonly spec: RunSpec;
  private readonly model: NodeModel;
  private readonly checker: PathChecker;
  /** If the network duplicates, a message can be delivered again and again. */
  private readonly keepsMessages: boolean;
  /** For the key of each state, the messages that have been seen with it. */
  private seen = new Map<string, bigint>();
  private queue: ClusterState[] = [];
  private lastTerm = 0;
  private maxRestarts = 0;
  /** The nodes at the start, if they are alike because they only wait for a timeout in a full mesh. */
  private alike: readonly ModelNode[] = [];

  constructor(
    private readonly context: ExplorationContext,
    private readonly start: Scenario,
    private readonly attempts: Map<string, number>,
  ) {
    const { algorithm, faults, forcesTimeouts, detectionMs } = context.space;
    this.spec = buildRunSpec(start, algorithm);
    this.firesTimers = forcesTimeouts && context.safety.length > 0;
    this.keepsMessages = faults.includes('duplicate') && !this.spec.link.fifo;
    this.checker = new PathChecker(this.spec, context.safety);
    this.model = new NodeModel(this.spec, {
      firesTimers: this.firesTimers,
      restarts: faults.includes('restart'),
      timeoutUs: detectionMs * 1000,
    });
  }

  explore({ terms, restarts }: (typeof PHASES)[number], isSpent: () => boolean): void {
    const starts = this.model.listStarts();
    const nodes = starts.map(({ before }) => before);
    let first: ClusterState = {
      path: null,
      nodes,
      messages: [],
      bits: 0n,
      winners: '',
      restarts: 0,
    };
    for (const move of starts) {
      if (move.after === null) return;
      first = this.apply(first, move, move.after);
    }
    this.lastTerm = Math.max(...first.nodes.map(({ state }) => state.term ?? 0)) + terms;
    this.maxRestarts = restarts;
    this.hasReachedBound = false;
    this.seen = new Map();
    this.queue = [first];
    this.alike = first.messages.length === 0 && this.spec.topology === null ? first.nodes : [];
    while (this.queue.length > 0) {
      const level = this.queue;
      this.queue = [];
      for (const state of level) {
        if (this.finding !== null || isSpent()) return;
        this.expand(this.keepsMessages ? this.addFreeMessages(state, isSpent) : state);
      }
    }
  }

  private listMoves({ nodes, messages }: ClusterState): readonly Move[] {
    const moves: Move[] = [];
    const isOrdered = this.spec.link.fifo;
    for (const message of messages) {
      const { from, to, receiver } = message;
      if (isOrdered && messages.find((one) => one.from === from && one.to === to) !== message)
        continue;
      moves.push(...this.model.listDeliveries(nodes[receiver] as ModelNode, message));
    }
    for (const node of nodes) moves.push(...this.model.listOwnMoves(node));
    return moves;
  }

  private readonly sendsOnly = (move: Move): boolean =>
    this.keepsMessages && move.after === move.before && !isRestart(move);

  /** Makes at once all moves that only send messages, because they rule out no other move. */
  private addFreeMessages(given: ClusterState, isSpent: () => boolean): ClusterState {
    let state = given;
    for (let last = null; state !== last && !isSpent();) {
      last = state;
      for (const move of this.listMoves(state)) {
        if (!this.sendsOnly(move) || move.sends.length === 0) continue;
        if ((move.sentBits | state.bits) === state.bits) continue;
        this.transitions++;
        state = this.apply(state, move, move.before);
      }
    }
    if (state !== given) this.markAsSeen(getKey(state.nodes, state.winners), state.bits);
    return state;
  }

  private expand(state: ClusterState): void {
    // Of several nodes that are still alike, it does not matter which acts first.
    const waiting = this.alike.filter((node) => state.nodes[node.index] === node).slice(1);
    let isStuck = true;
    for (const move of this.listMoves(state)) {
      const { before, after, trigger } = move;
      if (this.sendsOnly(move)) continue;
      if (trigger.kind === 'deliver' && (after !== before || move.sends.length > 0))
        isStuck = false;
      if (after !== before && waiting.includes(before)) continue;
      const isOutOfBounds =
        (after?.state.term ?? 0) > this.lastTerm ||
        (isRestart(move) && state.restarts >= this.maxRestarts);
      if (isOutOfBounds) this.hasReachedBound = true;
      else if (after === null) this.confirm(ERROR_PROPERTY, extendPath(state.path, move));
      else this.follow(state, move, after);
    }
    if (isStuck && this.isMissingLeader(state)) this.confirm(RECOVERY_PROPERTY.id, state.path);
  }

  private follow(state: ClusterState, move: Move, after: ModelNode): void {
    this.transitions++;
    const next = this.apply(state, move, after);
    const isNew = this.markAsSeen(getKey(next.nodes, next.winners), next.bits);
    if (isNew) this.queue.push(next);
    // Whether a node may lead, or may lose its term, also depends on the path to a state.
    const needsCheck = isNew || after.state.leader === after.name || isRestart(move);
    if (!move.changesBelief || !needsCheck) return;
    const violated = this.checker.findViolation(state.path, move);
    if (violated !== null) this.confirm(violated, next.path);
  }

  /** Returns true if the key is new, or comes with a message that has not been seen with it. */
  private markAsSeen(key: string, bits: bigint): boolean {
    const known = this.seen.get(key);
    const all = bits | (known ?? 0n);
    if (all !== known) this.seen.set(key, all);
    return all !== known;
  }

  private apply(state: ClusterState, move: Move, after: ModelNode): ClusterState {
    const { trigger, sends, sentBits } = move;
    let { messages, bits, winners } = state;
    if (trigger.kind === 'deliver' && !this.keepsMessages) {
      messages = messages.toSpliced(messages.indexOf(trigger.message), 1);
      bits = collectBits(messages);
    }
    if (sends.length > 0) {
      const added = this.keepsMessages
        ? sends.filter((one, at) => !messages.includes(one) && sends.indexOf(one) === at)
        : sends;
      if (added.length > 0) messages = messages.concat(added);
      bits |= sentBits;
    }
    if (move.changesBelief && after.state.leader === after.name) {
      const win = `(${after.state.term} ${after.index})`;
      if (!winners.includes(win)) winners += win;
    }
    const nodes = state.nodes.with(after.index, after);
    const restarts = state.restarts + Number(isRestart(move));
    return { path: extendPath(state.path, move), nodes, messages, bits, winners, restarts };
  }

  /** True if the nodes do not agree, and no timer can change that. */
  private isMissingLeader({ nodes }: ClusterState): boolean {
    const { context, spec } = this;
    if (context.timeLimitUs === null || spec.algorithm.recovers === false) return false;
    if (nodes.some(({ timers }) => timers.size > 0)) return false;
    const voters = spec.actors.map((actor, index) => ({
      ...actor,
      belief: (nodes[index] as ModelNode).state,
    }));
    return !isAgreed(voters, context);
  }

  private confirm(property: string, path: Path | null): void {
    const attempts = this.attempts.get(property) ?? 0;
    if (this.finding !== null || attempts >= MAX_ATTEMPTS) return;
    this.attempts.set(property, attempts + 1);
    const moves = listNeededMoves(path, this.sendsOnly);
    const isLiveness = property === RECOVERY_PROPERTY.id;
    const { context, start, model } = this;
    for (const scenario of listScenariosForMoves({ context, start, model, moves, isLiveness })) {
      this.finding = context.confirm(scenario);
      if (this.finding !== null) return;
    }
  }
}

export function exploreOrders(
  context: ExplorationContext,
  budget: Budget,
): { readonly finding: ConfirmedFinding | null; readonly summary: OrderExplorationSummary } {
  const explorers = new Map<Scenario, OrderExplorer>();
  const attempts = new Map<string, number>();
  const nodes = new Set<number>();
  const countTransitions = (): number =>
    [...explorers.values()].reduce((total, explorer) => total + explorer.transitions, 0);
  let finding: ConfirmedFinding | null = null;
  for (const phase of PHASES) {
    const { until } = phase;
    const cluster = context.clusters[phase.cluster];
    if (cluster === undefined) break;
    for (const [at, scenario] of cluster.scenarios.entries()) {
      const used = budget(countTransitions());
      const earlier = explorers.get(scenario);
      if (finding !== null || used >= until) break;
      if (earlier?.hasReachedBound === false) continue;
      const explorer = earlier ?? new OrderExplorer(context, scenario, attempts);
      explorers.set(scenario, explorer);
      nodes.add(cluster.nodes);
      const others = countTransitions() - explorer.transitions;
      const limit = used + (until - used) / (cluster.scenarios.length - at);
      explorer.explore(phase, () => budget(others + explorer.transitions) >= limit);
      ({ finding } = explorer);
    }
  }
  const timeouts = [...explorers.values()].some(({ firesTimers }) => firesTimers);
  return { finding, summary: { nodes: [...nodes], transitions: countTransitions(), timeouts } };
}
