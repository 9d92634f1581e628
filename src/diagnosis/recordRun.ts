/** Replays a program's run, and links each call of a handler to the message or timer that caused it. */
import { Kernel } from '../engine/kernel';
import { Trace } from '../engine/packedTrace';
import type {
  Algorithm,
  Fact,
  LayerState,
  Micros,
  NodeId,
  Step,
  WorldView,
} from '../engine/protocol';
import { ProgramError } from '../lib/programs/programError';
import type { ProgramLanguage } from '../lib/programs/programLanguage';
import { observeCalls } from '../programs/callObserver';
import type { ObservedCall } from '../programs/callObserver';
import type { ProgramNodeState } from '../programs/programHandlers';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import { HandlerCall } from './handlerCall';
import type { SentMessage, SetTimer, Trigger } from './handlerCall';
import type { Failure } from './types';

export interface RecordedRun {
  readonly algorithm: Algorithm;
  readonly calls: readonly HandlerCall[];
  /** Each node's last call. */
  readonly latest: ReadonlyMap<NodeId, HandlerCall>;
  readonly facts: readonly Fact[];
  readonly trace: Trace;
  /** The state at the failure. */
  readonly world: WorldView;
  readonly endUs: Micros;
}

class Recorder {
  readonly calls: HandlerCall[] = [];
  readonly latest = new Map<NodeId, HandlerCall>();
  private readonly messages = new Map<number, SentMessage>();
  /** The trace does not number a node's messages to itself. They arrive in order. */
  private readonly ownMessages: SentMessage[] = [];
  private readonly timers = new Map<string, SetTimer & { readonly dueUs: Micros }>();

  constructor(
    private readonly trace: Trace,
    private readonly world: WorldView,
    private readonly language: ProgramLanguage,
  ) {}

  /** `observed` is null if the handler failed. */
  addCall(event: Step['event'], observed: ObservedCall | null, before: LayerState | null): void {
    const node = event.actor as NodeId;
    const { world } = this;
    const previous = this.latest.get(node) ?? null;
    const leader =
      observed === null
        ? (previous?.leader ?? null)
        : (world.candidates.find((id) => world.node(id).priority === observed.result.leader) ??
          null);
    const trigger = this.findTrigger(event, node, before ?? world.node(node).state);
    const call = new HandlerCall(
      event.number,
      event.us,
      node,
      trigger,
      previous,
      observed,
      leader,
      this.language,
    );
    if (call.received !== null) Object.assign(call.received, { receiver: call, fate: 'delivered' });
    this.calls.push(call);
    this.latest.set(node, call);
  }

  /** Effects that waited for a disk write belong to the node's last call too. */
  addEffects({ node, from, event, effects }: Step): void {
    if (event.kind === 'drop' && node === from)
      this.takeOwnMessage(node as NodeId).fate = 'crashed';
    const call = this.latest.get(node ?? '');
    if (call === undefined) return;
    for (const effect of effects) {
      if (effect.do === 'send') this.addMessage(call, effect.sent, effect, event.us);
      if (effect.do !== 'setTimer') continue;
      const { name, us } = effect;
      const timer = { setter: call, name, durationUs: us, dueUs: event.us + us };
      call.timers.push(timer);
      this.timers.set(`${node} ${name}`, timer);
    }
  }

  recordFates(): void {
    for (const [index, sent] of this.messages) sent.fate = this.trace.sent(index).fate;
  }

  private addMessage(
    sender: HandlerCall,
    index: number,
    { to, message }: Pick<SentMessage, 'to' | 'message'>,
    sentUs: Micros,
  ): SentMessage {
    const isCopy = index >= 0 && this.trace.isCopy(index);
    const sent: SentMessage = {
      sender,
      to,
      message,
      sentUs,
      isCopy,
      fate: 'flying',
      receiver: null,
    };
    sender.sent.push(sent);
    if (index >= 0) this.messages.set(index, sent);
    else this.ownMessages.push(sent);
    return sent;
  }

  private takeOwnMessage(node: NodeId): SentMessage {
    const index = this.ownMessages.findIndex(({ to }) => to === node);
    return this.ownMessages.splice(index, 1)[0] as SentMessage;
  }

  /** The `duplicate` command makes a copy outside any handler. */
  private findMessage(index: number): SentMessage {
    const known = this.messages.get(index);
    if (known !== undefined) return known;
    const name = this.trace.sent(index).name.replace(/\D+$/, '');
    const [, original] = [...this.messages].findLast(
      ([other]) => this.trace.sent(other).name === name,
    ) as [number, SentMessage];
    return this.addMessage(original.sender, index, original, original.sentUs);
  }

  private findTrigger(
    { kind, message, timer, us }: Step['event'],
    node: NodeId,
    state: LayerState,
  ): Trigger {
    if (kind === 'deliver') {
      const isOwn = message === null || message < 0;
      const received = isOwn ? this.takeOwnMessage(node) : this.findMessage(message);
      return { kind: 'message', received };
    }
    const set = timer === null ? undefined : this.timers.get(`${node} ${timer.name}`);
    if (set !== undefined) return { kind: 'timer', timer: set, lateUs: us - set.dueUs };
    if (kind === 'start') return { kind };
    return { kind: 'restart', saved: (state as ProgramNodeState).stable.saved };
  }
}

/** Replays the run up to the failure. If a handler fails in that event, its call is the last. */
export function recordRun(scenario: Scenario, algorithm: Algorithm, failure: Failure): RecordedRun {
  const spec = buildRunSpec(scenario, algorithm);
  const kernel = new Kernel(spec);
  const trace = new Trace(spec.actors.map(({ id }) => id));
  const facts: Fact[] = [];
  const recorder = new Recorder(trace, kernel.view, algorithm.programLanguage ?? 'javascript');
  let observed: ObservedCall | null = null;
  const onStep = (step: Step): void => {
    if (observed !== null) recorder.addCall(step.event, observed, step.before);
    observed = null;
    recorder.addEffects(step);
  };
  kernel.observe({ trace, facts, onStep });
  try {
    observeCalls(
      (call) => (observed = call),
      () => {
        while (kernel.events <= failure.event && kernel.step());
      },
    );
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    recorder.addCall(trace.event(kernel.events - 1), null, null);
  }
  recorder.recordFates();
  const { calls, latest } = recorder;
  const endUs = Math.max(kernel.us, Math.round(failure.atMs * 1000));
  return { algorithm, calls, latest, facts, trace, world: kernel.view, endUs };
}
