/**
 * Test helper that records a run event by event from the world, node states and the trace. It uses
 * no narration code, so captions can be verified against it.
 */
import type {
  Fact,
  NodeId,
  NodeView,
  Leadership,
  Step,
  Micros,
  WorldView,
} from '../../engine/protocol';
import type { Trace } from '../../engine/packedTrace';

/** The state of one node between two events. */
export interface NodeSnapshot {
  readonly up: boolean;
  readonly paused: boolean;
  /** `stuck` means the disk is stalled. `hangs` means the node is also blocked in a write. */
  readonly disk: 'works' | 'stuck' | 'hangs';
  readonly role: string;
  readonly leader: NodeId | null;
  readonly attempt: number | null;
  /** The node's current Raft term, or null for other algorithms. */
  readonly term: number | null;
  /** The Paxos ballot in which the node last accepted a value, or null for other algorithms. */
  readonly accepted: number | null;
  /** The length of the node's Raft log, and how many of its entries a snapshot has replaced. */
  readonly log: { readonly length: number; readonly compacted: number };
  /**
   * The voters in this node's configuration: one set, or two during joint consensus. Null if the
   * algorithm does not track membership.
   */
  readonly voters: Voters;
}

type Voters = readonly (readonly NodeId[])[] | null;

/** The state of the whole cluster between two events. */
export interface ClusterSnapshot {
  readonly us: Micros;
  readonly nodes: ReadonlyMap<NodeId, NodeSnapshot>;
  readonly leaderships: readonly Leadership[];
  /** The directed links that are down, written as `n1>n2`. */
  readonly cuts: ReadonlySet<string>;
  readonly silentLinks?: ReadonlySet<string> | undefined;
  readonly topology?: WorldView['topology'];
  /** True while a `block` command is in effect for any message type. */
  readonly hasBlockedMessages: boolean;
  /** The voters in the cluster's effective configuration, or null if every node is a voter. */
  readonly voters: Voters;
}

/** A delivered message, identified by the events that handled it and sent it. */
export interface MessageDeliveryRecord {
  readonly event: number;
  readonly sentBy: number;
}

/** The first reply from each voter to one candidate in one term. */
export type VoteReplies = Map<NodeId, boolean>;

const EMPTY_SNAPSHOT: ClusterSnapshot = {
  us: 0,
  nodes: new Map(),
  leaderships: [],
  cuts: new Set(),
  hasBlockedMessages: false,
  voters: null,
};

export class IndependentRunRecord {
  /** Cluster snapshots, indexed by the number of events processed. */
  readonly after: ClusterSnapshot[] = [EMPTY_SNAPSHOT];
  /** All deliveries, keyed by `from>to`. */
  readonly deliveries = new Map<string, MessageDeliveryRecord[]>();
  /** The event of each send, keyed by `from>to`. */
  readonly sent = new Map<string, number[]>();
  /** For each node, the events in which it started to believe it is the leader. */
  readonly claimedAt = new Map<NodeId, number[]>();
  readonly ballots = new Map<string, VoteReplies>();
  /**
   * How long the timer that fires in this event had been running, measured on its node's clock.
   * Null if no timer fires.
   */
  waitedUs: Micros | null = null;
  /** True if the node's clock was changed while the timer that fires in this event was running. */
  clockWasSet = false;
  /** For each node, the last event that set its clock. */
  readonly clockSet = new Map<NodeId, number>();
  readonly maxLogLength = new Map<NodeId, number>();
  /** Every election attempt in the run. `key` is its term or ballot number. */
  readonly attempts: { readonly event: number; readonly node: NodeId; readonly key: number }[] = [];
  /** When each timer was last set, keyed by node ID and timer name. */
  private readonly setAt = new Map<string, { readonly localUs: Micros; readonly event: number }>();
  private facts = 0;
  private hasBlockedMessages = false;

  /**
   * Records a simulation step. Call it immediately after the step, before the simulation state
   * changes again.
   */
  recordStep(step: Step, trace: Trace, facts: readonly Fact[]): void {
    const { world, event } = step;
    this.takeFacts(facts, step);
    this.contacts(step, trace);
    this.timers(step);
    this.votes(step);
    const before = this.after.at(-1) ?? EMPTY_SNAPSHOT;
    const nodes = new Map(before.nodes);
    for (const id of world.ids) {
      const snapshot = captureNode(world.node(id));
      const was = before.nodes.get(id);
      if (snapshot.leader === id && (was?.leader !== id || was.attempt !== snapshot.attempt)) {
        push(this.claimedAt, id, event.number);
      }
      nodes.set(id, snapshot);
      this.logs(world.node(id));
    }
    const { leaderships } = world;
    this.after.push({
      us: event.us,
      nodes,
      leaderships,
      cuts: getCutLinks(world),
      silentLinks: world.silentLinks,
      topology: world.topology,
      hasBlockedMessages: this.hasBlockedMessages,
      voters: getEffectiveVoters(world),
    });
  }

  private takeFacts(facts: readonly Fact[], { world }: Step): void {
    for (; this.facts < facts.length; this.facts++) {
      const fact = facts[this.facts] as Fact;
      if (fact.fact === 'clock') this.clockSet.set(fact.node, fact.event);
      if (fact.fact === 'command' && fact.action.do === 'detect')
        for (const { id, timers, clock } of fact.targets.map((one) => world.node(one)))
          for (const { name } of timers.filter(({ setUs }) => setUs === fact.us))
            this.setAt.set(`${id} ${name}`, { localUs: clock.localUs, event: fact.event });
      if (fact.fact === 'blocks') this.hasBlockedMessages = fact.blocked.length > 0;
    }
  }

  private contacts({ event, effects, node }: Step, trace: Trace): void {
    if (event.kind === 'deliver' && event.message !== null) {
      const { from, to, sentBy } = trace.sent(event.message);
      push(this.deliveries, `${from}>${to}`, { event: event.number, sentBy });
    }
    for (const effect of effects) {
      if (effect.do === 'send') push(this.sent, `${node ?? ''}>${effect.to}`, event.number);
      if (effect.do === 'attempt') {
        this.attempts.push({ event: event.number, node: node ?? '', key: effect.key });
      }
    }
  }

  private timers({ effects, node, world, event }: Step): void {
    if (node === null) return;
    const { localUs } = world.node(node).clock;
    const setAt = event.timer === null ? undefined : this.setAt.get(`${node} ${event.timer.name}`);
    this.waitedUs = setAt === undefined ? null : localUs - setAt.localUs;
    const clockSet = this.clockSet.get(node) ?? -1;
    this.clockWasSet = setAt !== undefined && clockSet > setAt.event;
    for (const effect of effects) {
      if (effect.do !== 'setTimer') continue;
      // A timer that sets itself again for 0 ms continues the same wait.
      if (effect.us === 0 && effect.name === event.timer?.name) continue;
      this.setAt.set(`${node} ${effect.name}`, { localUs, event: event.number });
    }
  }

  private votes({ event, effects, message, from, node, after }: Step): void {
    if (node === null) return;
    const term = (after as { stable?: { currentTerm?: number } } | null)?.stable?.currentTerm;
    if (effects.some((effect) => effect.do === 'attempt') && term !== undefined) {
      this.ballots.set(`${node} ${term}`, new Map([[node, true]]));
    }
    if (event.kind !== 'deliver' || message?.type !== 'RequestVoteReply' || from === null) return;
    const ballot = this.ballots.get(`${node} ${String(message['term'])}`);
    if (ballot !== undefined && !ballot.has(from)) ballot.set(from, message['granted'] === true);
  }

  private logs(view: NodeView): void {
    if (!view.up) return;
    const log = (view.state.stable as { log?: { length?: number } }).log;
    if (log === undefined) return;
    const length = Number(log.length ?? 0);
    this.maxLogLength.set(view.id, Math.max(this.maxLogLength.get(view.id) ?? 0, length));
  }
}

/** The fields of a Raft server's state that the record reads. */
interface RaftServerState {
  readonly role: string;
  readonly stable: {
    readonly currentTerm: number;
    readonly log: { readonly length: number; readonly chunks: readonly { term: number }[][] };
  };
  readonly members?: {
    readonly voters: readonly NodeId[];
    readonly old: readonly NodeId[] | null;
  };
}

/**
 * Returns the voters according to the leader with the newest term or, if there is no leader or a
 * log has an entry of a later term, the live server with the most up-to-date log.
 */
function getEffectiveVoters(world: WorldView): ClusterSnapshot['voters'] {
  const live = world.candidates.filter((id) => world.node(id).up);
  const servers = live.map((id) => ({
    id,
    ...(world.node(id).state as unknown as RaftServerState),
  }));
  if (servers.some(({ members }) => members?.voters === undefined)) return null;
  const lastTermOf = ({ stable }: RaftServerState): number =>
    stable.log.chunks.at(-1)?.at(-1)?.term ?? 0;
  const newestTerm = Math.max(...servers.map(lastTermOf));
  const leaders = servers.filter(
    ({ role, stable }) => role === 'leader' && stable.currentTerm >= newestTerm,
  );
  const rank = (server: RaftServerState): readonly [number, number] =>
    leaders.length > 0
      ? [server.stable.currentTerm, 0]
      : [lastTermOf(server), server.stable.log.length];
  const [best] = [...(leaders.length > 0 ? leaders : servers)].sort((a, b) => {
    const [first, second] = [rank(a), rank(b)];
    return second[0] - first[0] || second[1] - first[1];
  });
  const groups = getVoterGroups(best?.members);
  const isAll = groups?.length === 1 && groups[0]?.length === world.candidates.length;
  return isAll ? null : groups;
}

function getVoterGroups(members: RaftServerState['members']): Voters {
  if (members?.voters === undefined) return null;
  return members.old === null ? [members.voters] : [members.voters, members.old];
}

function push<T>(map: Map<string, T[]>, key: string, value: T): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}

function captureNode({
  up,
  paused,
  diskStuck,
  writingUntilUs,
  role,
  belief,
  state,
}: NodeView): NodeSnapshot {
  const { currentTerm, maxVBal, log, snapshot } = state.stable as {
    currentTerm?: number;
    maxVBal?: number;
    log?: { length?: number };
    snapshot?: { index: number } | null;
  };
  return {
    up,
    paused,
    disk: !diskStuck ? 'works' : writingUntilUs === null ? 'stuck' : 'hangs',
    role,
    leader: up ? belief.leader : null,
    attempt: up ? belief.attempt : null,
    term: currentTerm ?? null,
    accepted: maxVBal ?? null,
    log: { length: log?.length ?? 0, compacted: snapshot?.index ?? 0 },
    voters: getVoterGroups((state as unknown as Partial<RaftServerState>).members),
  };
}

const noCuts: ReadonlySet<string> = new Set();

function getCutLinks(world: WorldView): ReadonlySet<string> {
  const { ids } = world;
  const cuts = new Set<string>();
  for (const from of ids) {
    for (const to of ids) {
      if (from !== to && !world.linked(from, to)) cuts.add(`${from}>${to}`);
    }
  }
  return cuts.size === 0 ? noCuts : cuts;
}
