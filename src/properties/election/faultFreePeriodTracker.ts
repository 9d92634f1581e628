/**
 * Tracks how long a cluster has been free of faults. No algorithm can guarantee progress in an asynchronous
 * network, so every generic liveness property applies only after such a quiet period.
 */
import type {
  Fact,
  GraphSize,
  Micros,
  NodeId,
  NodeView,
  Step,
  WorldView,
} from '../../engine/protocol';
import { hasEdge, listReachableNodes } from '../../lib/graphs/graphSearch';
import { formatNode } from '../../lib/nodeNames';
import { formatRoundedTime } from '../../lib/textFormats';
import { createRewindableValue, createRewindableMap } from '../rewindableState';
import type { Rewindable } from '../rewindableState';

/** The timing and fault model of a liveness property. The functions receive the resolved parameters. */
export interface LivenessAssumptions {
  /** The time that the algorithm may take after the last fault. */
  readonly timeLimitUs: (params: object, graph: GraphSize) => Micros;
  /** A message or disk write that takes longer than this counts as a fault. */
  readonly maxDelayUs: (params: object) => Micros;
  /** True if progress requires a majority of all nodes to be up. */
  readonly needsMajority?: boolean;
  /** False if progress is guaranteed only in runs without any fault. */
  readonly recovers?: boolean;
  /** The kinds of node that are not candidates, but without which no progress is expected. */
  readonly serverKinds?: readonly string[];
  /** True if a majority of each such kind is enough. */
  readonly needsServerMajority?: boolean;
}

/**
 * The kinds of record that indicate a fault or its repair. A workload can cause some of them
 * without any command.
 */
const FAULT_FACTS: readonly Fact['fact'][] = ['crashed', 'up', 'resumed'];

function isFault(fact: Fact): boolean {
  if (fact.fact !== 'command') return FAULT_FACTS.includes(fact.fact);
  return fact.effect === 'done' && fact.action.do !== 'request';
}

/**
 * Returns the live nodes in `scope`, plus the live candidates that have a network link to or from
 * one of them.
 */
function findLiveNodes(world: WorldView, scope: readonly NodeId[]): readonly NodeView[] {
  const isLinked = (a: NodeId, b: NodeId): boolean =>
    hasEdge(world.topology, a, b) && (world.linked(a, b) || world.linked(b, a));
  const isConnected = (id: NodeId): boolean =>
    scope.some((other) => other === id || isLinked(id, other));
  // In a topology, a live node also affects the nodes that it reaches through others.
  const near = world.candidates.filter((id) => isConnected(id) && world.node(id).up);
  const reached = new Set(
    world.topology ? near.flatMap((id) => listReachableNodes(world, id)) : near,
  );
  return world.candidates.filter((id) => reached.has(id)).map(world.node);
}

/** A cut link is a partition only if the nodes cannot reach each other through others either. */
function describeCutLinks(world: WorldView, live: readonly NodeId[]): string {
  const cuts = live.flatMap((from) =>
    live.flatMap((to) => (from === to || world.linked(from, to) ? [] : { from, to })),
  );
  const cut = cuts.find(({ from, to }) => hasEdge(world.topology, from, to)) ?? cuts[0];
  if (cut === undefined) return '';
  return world.groups.some((group) => live.every((id) => group.includes(id)))
    ? `the network link from ${formatNode(cut.from)} to ${formatNode(cut.to)} is down`
    : 'the network is partitioned';
}

/** Describes a fault that is still in effect; empty if there is none. */
function findOngoingFault(
  world: WorldView,
  live: readonly NodeView[],
  servers: readonly NodeView[],
  model: LivenessAssumptions,
): string {
  const hasMajority = (kind: string): boolean => {
    const all = servers.filter((one) => one.kind === kind);
    return 2 * all.filter(({ up }) => up).length > all.length;
  };
  const down = servers.find(
    ({ up, kind }) => !up && !(model.needsServerMajority && hasMajority(kind)),
  );
  if (down !== undefined) return `${formatNode(down.id)} is down`;
  const needed = [...live, ...servers.filter(({ up }) => up)];
  const cut = describeCutLinks(
    world,
    needed.map(({ id }) => id),
  );
  if (cut !== '') return cut;
  const [first] = live;
  if (world.topology && first && listReachableNodes(world, first.id).length < live.length) {
    return 'crashed nodes have split the network';
  }
  if (model.needsMajority === true && live.length * 2 <= world.candidates.length) {
    return 'no majority of the nodes is up';
  }
  if (world.holding.length > 0) return 'events are on hold';
  for (const { id, paused, diskStuck, clock } of needed) {
    if (paused) return `${formatNode(id)} is paused`;
    if (diskStuck) return `the disk of ${formatNode(id)} is stalled`;
    if (clock.ppm !== 0) return `the clock of ${formatNode(id)} drifts`;
  }
  return '';
}

export class FaultFreePeriodTracker {
  /**
   * The time at which the last fault was injected or repaired, or else the start of observation.
   */
  private readonly faultUs = createRewindableValue<Micros | null>(null);
  private readonly hasHadFault = createRewindableValue(false);
  /** The last lost or slow message, or slow disk write. */
  private readonly glitch = createRewindableValue<{
    readonly us: Micros;
    readonly why: string;
  } | null>(null);
  private readonly ongoingFault = createRewindableValue('');
  private readonly liveIds = createRewindableValue<readonly NodeId[]>([]);
  /** The live candidates and the live servers. */
  private readonly neededIds = createRewindableValue<readonly NodeId[]>([]);
  /** The send times of the messages in flight between live nodes, by send index. */
  private readonly inFlight = createRewindableMap<number, Micros>();
  /**
   * The index of the oldest message in flight. If there is none, the index that the next message
   * will get.
   */
  private readonly oldestSend = createRewindableValue(0);

  readonly memory: readonly Rewindable[] = [
    this.faultUs,
    this.hasHadFault,
    this.glitch,
    this.ongoingFault,
    this.liveIds,
    this.neededIds,
    this.inFlight,
    this.oldestSend,
  ];

  /** `scope`: the nodes that are expected to make progress. */
  constructor(
    private readonly scope: readonly NodeId[],
    private readonly model: LivenessAssumptions,
    private readonly graph: GraphSize,
  ) {}

  /** The live nodes that are expected to make progress. */
  get live(): readonly NodeId[] {
    return this.liveIds.now;
  }

  observe(step: Step, facts: readonly Fact[]): void {
    const { event, world } = step;
    const isFirst = this.faultUs.now === null;
    const hasFault = step.byHand || facts.some(isFault);
    if (isFirst) this.oldestSend.now = event.sends[0];
    if (hasFault) this.hasHadFault.now = true;
    if (isFirst || hasFault) {
      const live = findLiveNodes(world, this.scope);
      this.faultUs.now = event.us;
      this.liveIds.now = live.map(({ id }) => id);
      const { serverKinds = [] } = this.model;
      const servers = world.ids.map(world.node).filter(({ kind }) => serverKinds.includes(kind));
      this.neededIds.now = [...live, ...servers.filter(({ up }) => up)].map(({ id }) => id);
      this.ongoingFault.now = findOngoingFault(world, live, servers, this.model);
    }
    this.observeArrival(step);
    this.observeEffects(step);
  }

  /** True if the time limit since the last injected fault has passed at `us`. */
  isPastLimit(us: Micros, params: object): boolean {
    return us > (this.faultUs.now ?? us) + this.model.timeLimitUs(params, this.graph);
  }

  /**
   * Explains why the cluster was not healthy throughout the time limit before `us`; returns '' if
   * it was.
   */
  findUnmetAssumption(us: Micros, params: object): string {
    const { timeLimitUs, maxDelayUs, recovers = true } = this.model;
    if (this.ongoingFault.now !== '') return this.ongoingFault.now;
    if (!recovers && this.hasHadFault.now) return 'a fault or a manual action occurred';
    const glitch = this.glitch.now;
    if (glitch !== null && (!recovers || us <= glitch.us + timeLimitUs(params, this.graph)))
      return glitch.why;
    const oldestUs = this.inFlight.get(this.oldestSend.now);
    return oldestUs !== undefined && us - oldestUs > maxDelayUs(params)
      ? 'a message is overdue'
      : '';
  }

  private observeArrival({ event, from, params }: Step): void {
    const { kind, message, actor, us } = event;
    // A node's message to itself has no index, but it can be blocked.
    if (kind === 'drop' && message === null && this.neededIds.now.includes(actor ?? ''))
      this.glitch.now = { us, why: 'a message was lost' };
    if (message === null || (kind !== 'deliver' && kind !== 'drop')) return;
    const sentUs = this.inFlight.get(message);
    this.inFlight.delete(message);
    if (actor === null || from === null || !this.neededIds.now.includes(actor)) return;
    if (kind === 'drop') {
      if (this.neededIds.now.includes(from)) this.glitch.now = { us, why: 'a message was lost' };
    } else if (sentUs === undefined) {
      this.glitch.now = { us, why: 'a message from before the last fault arrived' };
    } else if (us - sentUs > this.model.maxDelayUs(params)) {
      this.glitch.now = { us, why: `a message took ${formatRoundedTime((us - sentUs) / 1000)}` };
    }
  }

  private observeEffects({ event, effects, params, node }: Step): void {
    const { us } = event;
    for (const effect of node !== null && this.neededIds.now.includes(node) ? effects : []) {
      if (effect.do === 'send' && effect.sent >= 0 && this.neededIds.now.includes(effect.to)) {
        this.inFlight.set(effect.sent, us);
      } else if (effect.do === 'persist' && effect.writeUs > this.model.maxDelayUs(params)) {
        this.glitch.now = {
          us: us + effect.writeUs,
          why: `a disk write took ${formatRoundedTime(effect.writeUs / 1000)}`,
        };
      }
    }
    const { oldestSend } = this;
    while (oldestSend.now < event.sends[1] && this.inFlight.get(oldestSend.now) === undefined) {
      oldestSend.now += 1;
    }
  }
}
