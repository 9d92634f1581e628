/**
 * The `ctx` object passed to handlers. Each protocol layer of each node has one, which forwards
 * calls to the kernel.
 */
import { getNodeLocalTime } from './simulatedNode';
import type { Actor, ProtocolLayerInstance } from './simulatedNode';
import type {
  AnyMessage,
  Attempt,
  Json,
  MessageContext,
  MessageMap,
  CommandSkipReason,
  NodeId,
  InterLayerCall,
  Micros,
  RuleConditionResult,
  RuleConditionValues,
} from '../protocol';

/**
 * The result of evaluating a rule's condition, without the name of the protocol layer, which the
 * kernel adds later.
 */
export type LayerRuleDecision = Omit<RuleConditionResult, 'part'>;

const NO_VALUES: RuleConditionValues = {};

/**
 * The operations that the kernel provides to handlers. `part` is the index of the calling layer.
 */
export interface KernelHandlerApi {
  readonly us: Micros;
  readonly messagesInFlight: number;
  send(actor: Actor, part: number, to: NodeId, message: AnyMessage): void;
  setTimer(actor: Actor, part: number, name: string, us: Micros, key: string): void;
  cancelTimer(actor: Actor, part: number, name: string, key: string): void;
  becomes(actor: Actor, part: number, role: string, why: string): void;
  believes(actor: Actor, part: number, leader: NodeId | null, attempt: Attempt | null): void;
  attempt(actor: Actor, part: number, key: Attempt): void;
  persist(actor: Actor): void;
  rule(actor: Actor, part: number, id: string): void;
  /**
   * True if an observer wants to know why rules were applied. Rule conditions and their values are
   * recorded only then.
   */
  readonly wantsReasons: boolean;
  reason(actor: Actor, part: number, reason: LayerRuleDecision): void;
  note(actor: Actor, part: number, text: string): void;
  refuse(actor: Actor, part: number, why: CommandSkipReason): void;
  down(actor: Actor, part: number, call: InterLayerCall): Json;
  up(actor: Actor, part: number, event: InterLayerCall): void;
  spawn(actor: Actor, node: NodeId, us: Micros): void;
}

/** The `ctx` object for one protocol layer of one node. */
export class LayerHandlerContext implements MessageContext {
  readonly self: NodeId;
  readonly peers: readonly NodeId[];
  readonly neighbors: readonly NodeId[];
  readonly diameter: number;
  readonly all: readonly NodeId[];
  readonly rank: (id: NodeId) => number;
  readonly of: (kind: string) => readonly NodeId[];
  readonly random: { between(lo: number, hi: number): number };
  private readonly readsWall: ProtocolLayerInstance['part']['wallClock'];
  /** Sender of the message being handled; set by the kernel before a message handler runs. */
  from: NodeId = '';

  constructor(
    private readonly host: KernelHandlerApi,
    private readonly actor: Actor,
    private readonly part: number,
    runtime: ProtocolLayerInstance,
  ) {
    this.self = runtime.env.self;
    this.peers = runtime.env.peers;
    this.neighbors = runtime.env.neighbors;
    this.diameter = runtime.env.diameter;
    this.all = runtime.env.all;
    this.rank = runtime.env.rank;
    this.of = runtime.env.of;
    this.random = runtime.nodeRandom;
    this.readsWall = runtime.part.wallClock;
  }

  get now(): Micros {
    // Fast path: nearly every step reads the time, and most layers never use the wall clock.
    if (this.readsWall === undefined) return getNodeLocalTime(this.actor, this.host.us);
    return this.readsWall(this.params) ? this.wallTime : getNodeLocalTime(this.actor, this.host.us);
  }
  get wallTime(): Micros {
    return getNodeLocalTime(this.actor, this.host.us) + this.actor.clock.aheadUs;
  }
  countMessagesInFlight(): number {
    return this.host.messagesInFlight;
  }
  /** The node's parameters, which a `set` command may have changed since the last step. */
  get params(): object {
    return this.actor.env.params;
  }

  send(to: NodeId, message: AnyMessage & { type: keyof MessageMap & string }): void {
    this.host.send(this.actor, this.part, to, message);
  }
  reply(message: AnyMessage): void {
    this.host.send(this.actor, this.part, this.from, message);
  }
  broadcast(message: AnyMessage): void {
    for (const peer of this.neighbors) this.host.send(this.actor, this.part, peer, message);
  }
  setTimer(name: string, us: Micros, key = ''): void {
    this.host.setTimer(this.actor, this.part, name, us, key);
  }
  cancelTimer(name: string, key = ''): void {
    this.host.cancelTimer(this.actor, this.part, name, key);
  }
  becomes(role: string, why: string): void {
    this.host.becomes(this.actor, this.part, role, why);
  }
  believes(leader: NodeId | null, attempt: Attempt | null): void {
    this.host.believes(this.actor, this.part, leader, attempt);
  }
  attempt(key: Attempt): void {
    this.host.attempt(this.actor, this.part, key);
  }
  persist(): void {
    this.host.persist(this.actor);
  }
  rule(id: string, values?: RuleConditionValues): void {
    if (this.host.wantsReasons) this.reason(id, 'rule', true, values);
    this.host.rule(this.actor, this.part, id);
  }
  // This method is small enough to be inlined, so the JavaScript engine can avoid allocating
  // `values` when they are not recorded.
  when(id: string, holds: boolean, values?: RuleConditionValues): boolean {
    if (this.host.wantsReasons) this.reason(id, 'when', holds, values);
    if (holds) this.host.rule(this.actor, this.part, id);
    return holds;
  }
  given(id: string, holds: boolean, values?: RuleConditionValues): boolean {
    if (this.host.wantsReasons) this.reason(id, 'given', holds, values);
    return holds;
  }
  private reason(
    rule: string,
    as: RuleConditionResult['as'],
    holds: boolean,
    values = NO_VALUES,
  ): void {
    this.host.reason(this.actor, this.part, { rule, as, holds, values });
  }
  note(text: string): void {
    this.host.note(this.actor, this.part, text);
  }
  refuse(why: CommandSkipReason): void {
    this.host.refuse(this.actor, this.part, why);
  }
  down(call: InterLayerCall): Json {
    return this.host.down(this.actor, this.part, call);
  }
  up(event: InterLayerCall): void {
    this.host.up(this.actor, this.part, event);
  }
  spawn(node: NodeId, us: Micros): void {
    this.host.spawn(this.actor, node, us);
  }
}
