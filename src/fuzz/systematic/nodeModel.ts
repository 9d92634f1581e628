/**
 * The nodes of a program as state machines without a clock. Each transition is computed once, by calling the handler on
 * the first state that had the node's key.
 */
import { LayerHandlerContext } from '../../engine/nodes/handlerContext';
import type { KernelHandlerApi } from '../../engine/nodes/handlerContext';
import type { AnyMessage, Micros, NodeId, ProtocolLayer, StepEffect } from '../../engine/protocol';
import type { RunSpec } from '../../engine/types/runSpec';
import { createSimulatedNode } from '../../engine/nodes/simulatedNode';
import type { ProtocolLayerInstance } from '../../engine/nodes/simulatedNode';
import { ProgramError } from '../../lib/programs/programError';
import { StateKeys } from './stateKeys';
import type { ProgramState } from './stateKeys';

/** A lower limit would mask a bit set of votes. */
const MAX_FIELD_VALUES = 32;
/** Each event takes this long on the node's clock. The fraction of a millisecond makes clock readings easy to mask. */
const EVENT_US = 1001;
/** A timer that changes nothing is fired again until this many timeouts have passed, because it may be a tick. */
const TICK_TIMEOUTS = 2;
const MAX_TICKS = 1000;
const MAX_MESSAGES_TO_SELF = 100;

export interface ModelMessage {
  /** The message's index in the model, and the same as a member of a bit set. */
  readonly id: number;
  readonly bit: bigint;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly receiver: number;
  readonly message: AnyMessage;
}

/** A node's state together with what its handlers have done since the last move. */
interface Draft {
  readonly state: ProgramState;
  /** The duration of each running timer. */
  readonly timers: ReadonlyMap<string, Micros>;
  readonly us: Micros;
  readonly effects: readonly StepEffect[];
}

export interface ModelNode extends Omit<Draft, 'effects'> {
  readonly id: number;
  readonly index: number;
  readonly name: NodeId;
  /** The moves so far: by message ID, and those that need no message. */
  readonly deliveries: (readonly Move[] | undefined)[];
  ownMoves?: readonly Move[];
}

export type Trigger =
  | { readonly kind: 'start' | 'restart' }
  | { readonly kind: 'deliver'; readonly message: ModelMessage }
  | { readonly kind: 'timer'; readonly timer: string; readonly firings: number };

export interface Move {
  readonly trigger: Trigger;
  readonly before: ModelNode;
  /** Null if the handler threw an error. */
  readonly after: ModelNode | null;
  readonly effects: readonly StepEffect[];
  readonly sends: readonly ModelMessage[];
  readonly sentBits: bigint;
  readonly changesBelief: boolean;
  /** Set if the node restarts during its disk write, so that only what it sent before the write remains. */
  readonly interruption?: { readonly state: ProgramState; readonly restart: Move };
}

export const collectBits = (messages: readonly ModelMessage[]): bigint =>
  messages.reduce((bits, { bit }) => bits | bit, 0n);

const ignore = (): void => undefined;

/** Takes the place of the kernel, and records what a handler does. */
class RecordingHost implements KernelHandlerApi {
  us: Micros = 0;
  effects: StepEffect[] = [];
  timers = new Map<string, Micros>();
  readonly messagesInFlight = 0;
  readonly wantsReasons = false;
  send: KernelHandlerApi['send'] = (_actor, _part, to, message) =>
    void this.effects.push({ do: 'send', sent: -1, to, message });
  setTimer: KernelHandlerApi['setTimer'] = (_actor, _part, name, us) =>
    void this.timers.set(name, us);
  cancelTimer: KernelHandlerApi['cancelTimer'] = (_actor, _part, name) =>
    void this.timers.delete(name);
  believes: KernelHandlerApi['believes'] = (_actor, _part, leader, attempt) =>
    void this.effects.push({ do: 'believes', leader, attempt });
  persist = (): void => void this.effects.push({ do: 'persist', writeUs: 0 });
  down = (): null => null;
  becomes = ignore;
  attempt = ignore;
  rule = ignore;
  reason = ignore;
  note = ignore;
  refuse = ignore;
  up = ignore;
  spawn = ignore;
}

export interface ModelOptions {
  readonly firesTimers: boolean;
  readonly restarts: boolean;
  readonly timeoutUs: Micros;
}

export class NodeModel {
  readonly keys = new StateKeys(MAX_FIELD_VALUES);
  private readonly host = new RecordingHost();
  private readonly layer: ProtocolLayer;
  private readonly contexts: readonly LayerHandlerContext[];
  private readonly nodes = new Map<string, ModelNode>();
  private readonly messages = new Map<string, ModelMessage>();

  constructor(
    private readonly spec: RunSpec,
    private readonly options: ModelOptions,
  ) {
    const actors = spec.actors.map((one, at) => createSimulatedNode(spec, one, at, spec.params));
    const runtimes = actors.map(({ parts }) => parts[0] as ProtocolLayerInstance);
    this.layer = (runtimes[0] as ProtocolLayerInstance).part;
    // With the same draw every time, a random timeout does not multiply the states.
    const nodeRandom = { between: (lo: number, hi: number) => Math.floor((lo + hi) / 2) };
    this.contexts = actors.map((actor, at) => {
      const runtime = { ...runtimes[at], nodeRandom } as ProtocolLayerInstance;
      return new LayerHandlerContext(this.host, actor, 0, runtime);
    });
  }

  listStarts(): readonly Move[] {
    return this.contexts.map((ctx, index) => {
      const state = this.layer.init(ctx) as ProgramState;
      const timers = new Map<string, Micros>();
      return this.boot({ id: -1, index, name: ctx.self, state, timers, us: 0, deliveries: [] });
    });
  }

  /** The first move is the plain delivery. */
  listDeliveries(node: ModelNode, message: ModelMessage): readonly Move[] {
    return (node.deliveries[message.id] ??= this.withInterruption(
      this.createMove(node, { kind: 'deliver', message }, () =>
        this.deliver(node.index, { ...node, effects: [] }, message),
      ),
    ));
  }

  /** Lists the timeouts and the restart. */
  listOwnMoves(node: ModelNode): readonly Move[] {
    const { firesTimers, restarts } = this.options;
    return (node.ownMoves ??= [
      ...(firesTimers ? [...node.timers.keys()] : []).flatMap((timer) =>
        this.withInterruption(this.fireUntilChange(node, timer)),
      ),
      ...(restarts ? [this.boot(node, 'restart')] : []),
    ]);
  }

  getKey({ state, timers }: Pick<Draft, 'state' | 'timers'>): string {
    const names = this.layer.timers.filter((name) => timers.has(name));
    return `${this.keys.getNodeKey(state, names)} ${state.term}`;
  }

  private call(
    index: number,
    draft: Draft,
    waitUs: Micros,
    handle: (state: ProgramState, ctx: LayerHandlerContext) => void,
  ): Draft {
    const { host } = this;
    const state = this.layer.copyState(draft.state) as ProgramState;
    host.us = draft.us + waitUs;
    host.timers = new Map(draft.timers);
    host.effects = [...draft.effects];
    const ctx = this.contexts[index] as LayerHandlerContext;
    handle(state, ctx);
    // A message to the node itself is its next event.
    for (let at = draft.effects.length, left = MAX_MESSAGES_TO_SELF; left > 0; at++) {
      const effect = host.effects[at];
      if (effect === undefined) break;
      if (effect.do !== 'send' || effect.to !== ctx.self) continue;
      left--;
      ctx.from = ctx.self;
      this.layer.on[effect.message.type]?.(state, effect.message, ctx);
    }
    const effects = host.effects.filter((one) => one.do !== 'send' || one.to !== ctx.self);
    return { state, timers: host.timers, us: host.us, effects };
  }

  private deliver(index: number, draft: Draft, { from, message }: ModelMessage): Draft {
    return this.call(index, draft, EVENT_US, (state, ctx) => {
      ctx.from = from;
      this.layer.on[message.type]?.(state, message, ctx);
    });
  }

  private fire(index: number, draft: Draft, timer: string, waitUs: Micros): Draft {
    return this.call(index, draft, waitUs, (state, ctx) => {
      this.host.timers.delete(timer);
      this.layer.timeouts[timer]?.(state, ctx, '');
    });
  }

  private boot(node: ModelNode, kind: 'start' | 'restart' = 'start'): Move {
    return this.createMove(node, { kind }, () => {
      const fresh = this.layer.init(this.contexts[node.index] as LayerHandlerContext);
      const state = { ...fresh, stable: node.state.stable } as ProgramState;
      const draft = { state, timers: new Map(), us: node.us, effects: [] };
      const handle = kind === 'start' ? this.layer.onStart : this.layer.onRestart;
      return this.call(node.index, draft, EVENT_US, handle);
    });
  }

  /** If no number of firings changes the node's key, the move ends with the first firing that sends a message. */
  private fireUntilChange(node: ModelNode, timer: string): Move {
    const trigger = { kind: 'timer' as const, timer, firings: 0 };
    return this.createMove(node, trigger, () => {
      const fire = (draft: Draft, minUs = 0): Draft =>
        this.fire(node.index, draft, timer, Math.max(minUs, draft.timers.get(timer) ?? 0));
      let draft: Draft = { ...node, effects: [] };
      let firstSending: readonly [Draft, firings: number] | null = null;
      const endUs = node.us + TICK_TIMEOUTS * this.options.timeoutUs;
      for (let minUs = 0; draft.us <= endUs && trigger.firings < MAX_TICKS;) {
        const previous = draft;
        draft = fire(previous, minUs);
        trigger.firings++;
        if (this.getKey(draft) !== this.getKey(node)) {
          const isRoutine = (one: Draft): boolean =>
            one.timers.has(timer) && one.effects.every((effect) => effect.do === 'send');
          const next = isRoutine(draft) ? fire(draft) : null;
          if (next !== null && isRoutine(next))
            this.keys.maskCounters(previous.state, draft.state, next.state);
          if (this.getKey(draft) !== this.getKey(node)) return draft;
        }
        if (draft.effects.length > 0) firstSending ??= [draft, trigger.firings];
        // A tick that counts nothing can only be waiting for the clock, so the wait doubles.
        minUs = draft.state.json === previous.state.json ? 2 * (draft.us - previous.us) : 0;
      }
      [draft, trigger.firings] = firstSending ?? [{ ...node, effects: [] }, 1];
      return draft;
    });
  }

  private withInterruption(move: Move): readonly Move[] {
    const { before, after } = move;
    const write = move.effects.findIndex((effect) => effect.do === 'persist');
    const effects = move.effects.slice(0, Math.max(0, write)).filter((one) => one.do === 'send');
    if (!this.options.restarts || after === null || effects.length === 0) return [move];
    const restart = this.boot(before, 'restart');
    const sends = [...move.sends.slice(0, effects.length), ...restart.sends];
    const interrupted: Move = {
      ...move,
      after: restart.after,
      effects,
      sends,
      sentBits: collectBits(sends),
      changesBelief: true,
      interruption: { state: after.state, restart },
    };
    return [move, interrupted];
  }

  private createMove(before: ModelNode, trigger: Trigger, run: () => Draft): Move {
    let draft: Draft;
    try {
      draft = run();
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      const nothing = { effects: [], sends: [], sentBits: 0n, changesBelief: false };
      return { trigger, before, after: null, ...nothing };
    }
    const sends: ModelMessage[] = [];
    const effects = draft.effects.map((effect) => {
      if (effect.do !== 'send') return effect;
      const message = this.findMessage(before.name, effect.to, effect.message);
      sends.push(message);
      return { ...effect, sent: message.id };
    });
    const changesBelief = effects.some((effect) => effect.do === 'believes');
    const after = this.findNode(before, draft);
    return { trigger, before, after, effects, sends, sentBits: collectBits(sends), changesBelief };
  }

  private findNode(before: ModelNode, { state, timers, us }: Draft): ModelNode {
    const ownKey = this.getKey({ state, timers });
    if (before.id >= 0 && ownKey === this.getKey(before)) return before;
    const { index, name } = before;
    const key = `${index} ${ownKey}`;
    const id = this.nodes.size;
    const node = this.nodes.get(key) ?? { id, index, name, state, timers, us, deliveries: [] };
    this.nodes.set(key, node);
    return node;
  }

  private findMessage(from: NodeId, to: NodeId, message: AnyMessage): ModelMessage {
    const key = `${from}>${to} ${this.keys.getMessageKey(message)}`;
    let found = this.messages.get(key);
    if (found === undefined) {
      const id = this.messages.size;
      const receiver = this.spec.actors.findIndex((actor) => actor.id === to);
      found = { id, bit: 1n << BigInt(id), from, to, receiver, message };
      this.messages.set(key, found);
    }
    return found;
  }
}
