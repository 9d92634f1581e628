/**
 * A test helper that drives a small cluster step by step, using the vocabulary of the published
 * test cases: `hup`, `cut`, `settle` and `expectSent`. By default, timers fire only through `hup`
 * and `fire`, and `settle` delivers messages until none are left.
 */
import { getNonCandidateNodeSpecs } from '../nodes/nonCandidateNodeSpecs';
import { selectAlgorithmVariant } from '../algorithmVariants';
import { Kernel } from '../kernel';
import type {
  Algorithm,
  AnyMessage,
  ClientOperation,
  CommandAction,
  Fact,
  Json,
  LayerState,
  NodeId,
  Step,
  TopologySpec,
} from '../protocol';
import type { CommandSpec, NetworkLinkSpec, RunSpec } from '../types/runSpec';
import { Trace } from '../packedTrace';
import { freezeDeep } from './freezeDeep';

/** Options for a test cluster. Times in `params` are in milliseconds, as in a scenario. */
export interface TestClusterOptions {
  readonly nodes: number;
  readonly params?: { readonly [name: string]: Json };
  readonly seed?: string;
  readonly topology?: TopologySpec;
  readonly leader?: NodeId;
  readonly logs?: { readonly [node: NodeId]: readonly number[] };
  /** One-way delay. Defaults to 1 ms, which makes message rounds easy to count. */
  readonly delayUs?: number;
  readonly writeUs?: number;
  /** If true, timers fire by themselves. For tests that use `advance`. */
  readonly timers?: boolean;
}

/** A sent message with its endpoints, for assertions. */
export interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: AnyMessage;
}

/** Returns the algorithm's default parameters with `given` applied on top, in scenario units. */
function fillDefaultParams(
  algorithm: Algorithm,
  given: { readonly [name: string]: Json } = {},
): { readonly [name: string]: Json } {
  const all: { [name: string]: Json } = {};
  for (const spec of algorithm.params) all[spec.name] = spec.default;
  if (algorithm.variantNames[0] !== undefined) all['variant'] = algorithm.variantNames[0];
  return { ...all, ...given };
}

/** Returns the parameters, including defaults, as handlers read them. */
export function resolveTestParams(
  algorithm: Algorithm,
  given: { readonly [name: string]: Json } = {},
): object {
  return algorithm.resolveParams(fillDefaultParams(algorithm, given));
}

/** A run specification for tests that do not go through a scenario document. */
export function createTestRunSpec(baseAlgorithm: Algorithm, options: TestClusterOptions): RunSpec {
  const algorithm = selectAlgorithmVariant(baseAlgorithm, options.params);
  const ids = Array.from({ length: options.nodes }, (_, index) => `n${index + 1}`);
  const link: NetworkLinkSpec = {
    delay: { dist: 'fixed', us: options.delayUs ?? 1000 },
    loss: 0,
    duplicate: 0,
    fifo: false,
  };
  const hasInitialState = options.leader !== undefined || options.logs !== undefined;
  const { seed = 'driver', topology = algorithm.topology?.default } = options;
  return {
    algorithm,
    seed,
    given: fillDefaultParams(algorithm, options.params),
    params: resolveTestParams(algorithm, options.params),
    actors: [
      ...ids.map((id, index) => ({
        id,
        kind: algorithm.candidates,
        candidate: true,
        priority: index + 1,
      })),
      ...getNonCandidateNodeSpecs(algorithm, fillDefaultParams(algorithm, options.params)),
    ],
    topology: (topology && algorithm.topology?.build?.(topology, ids, seed)) ?? null,
    link,
    links: new Map(),
    crashedInbox: 'lost',
    disk: { loUs: options.writeUs ?? 0, hiUs: options.writeUs ?? 0 },
    disks: new Map(),
    clocks: new Map(),
    initial: {
      timers: 'fresh',
      state: hasInitialState ? { leader: options.leader ?? null, logs: options.logs ?? {} } : null,
    },
    commands: [],
    untilUs: null,
    ...(options.timers === true ? {} : { manualTimers: true }),
  };
}

/** A cluster controlled by a test. Past states and messages are deep-frozen to catch mutation. */
export class TestClusterDriver {
  readonly kernel: Kernel;
  readonly facts: Fact[] = [];
  readonly steps: Step[] = [];
  readonly trace: Trace;
  private readonly commands: CommandSpec[] = [];
  private mark = 0;
  /** The time that `advance` has reached, which may be later than the last event. */
  private waitedUs = 0;

  constructor(algorithm: Algorithm, options: TestClusterOptions) {
    const spec = createTestRunSpec(algorithm, options);
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map((actor) => actor.id));
    this.kernel.observe({
      trace: this.trace,
      facts: this.facts,
      reasons: true,
      onStep: (step) => {
        // Freezing a past state is safe, because the kernel copies states before running a handler.
        freezeDeep(step.before);
        freezeDeep(step.message);
        this.steps.push(step);
      },
    });
    for (const _ of spec.actors) this.kernel.step();
  }

  /**
   * Executes a command now, along with its immediate consequences, such as a restart. If the
   * command changes link settings, pass them in the kernel's format as `rules`.
   */
  do(action: CommandAction, rules?: Partial<NetworkLinkSpec>): this {
    return this.doAll([action], rules);
  }

  /** Executes several commands back to back at the current time. */
  doAll(actions: readonly CommandAction[], rules?: Partial<NetworkLinkSpec>): this {
    const us = Math.max(this.waitedUs, this.kernel.us);
    const after = this.kernel.us === us ? this.kernel.instantCount : 0;
    for (const action of actions) {
      const command = { atMs: us / 1000, after, ...action } as CommandSpec['command'];
      const key = String(this.commands.length);
      const changed = rules === undefined ? {} : { rules };
      this.commands.push({ command, atLoUs: us, atHiUs: us, after, key, ...changed });
    }
    this.kernel.setCommands(this.commands);
    for (const _ of actions) this.kernel.step();
    while (this.kernel.nextUs() === us) this.kernel.step();
    return this;
  }

  /** Fires the node's failure detection timer, which starts an election. */
  hup(node: NodeId): this {
    return this.do({ do: 'timeout', node });
  }

  /** Fires the named timer now. */
  fire(node: NodeId, timer: string): this {
    return this.do({ do: 'timeout', node, timer });
  }

  request(node: NodeId, op: ClientOperation): this {
    return this.do({ do: 'request', node, op });
  }

  /** Cuts both directions between two nodes. */
  cut(a: NodeId, b: NodeId): this {
    return this.do({ do: 'cut', from: a, to: b });
  }

  /** Cuts a node off from all others. */
  isolate(node: NodeId): this {
    return this.do({ do: 'partition', groups: [[node], ['rest']] });
  }

  heal(): this {
    return this.do({ do: 'heal' });
  }

  /** Steps until no messages are in flight and no disk writes are pending. */
  settle(): this {
    for (let iteration = 0; iteration < 100_000; iteration++) {
      if (this.kernel.flights().length === 0 && !this.isWriting()) return this;
      if (!this.kernel.step()) return this;
    }
    throw new Error('The cluster did not stabilize');
  }

  private isWriting(): boolean {
    const { view } = this.kernel;
    return view.ids.some((id) => view.node(id).writingUntilUs !== null);
  }

  /** Advances virtual time by `us`. */
  advance(us: number): this {
    const end = Math.max(this.waitedUs, this.kernel.us) + us;
    this.waitedUs = end;
    for (
      let next = this.kernel.nextUs();
      next !== null && next <= end;
      next = this.kernel.nextUs()
    ) {
      this.kernel.step();
    }
    return this;
  }

  /** A node's state, typed by the caller. */
  state<S extends LayerState>(node: NodeId): S {
    return this.kernel.view.node(node).state as S;
  }

  role(node: NodeId): string {
    return this.kernel.view.node(node).role;
  }

  /** Messages sent since the last call, in sending order. */
  sent(): readonly SentMessage[] {
    const messages: SentMessage[] = [];
    for (const step of this.steps.slice(this.mark)) {
      for (const effect of step.effects) {
        if (effect.do === 'send' && effect.sent >= 0 && step.node !== null) {
          messages.push({ from: step.node, to: effect.to, message: effect.message });
        }
      }
    }
    this.mark = this.steps.length;
    return messages;
  }

  /**
   * Returns the messages of one type as `from>to` strings. Includes only those sent since the last
   * call to this method or `sent`.
   */
  expectSent(type: string): readonly string[] {
    return this.sent()
      .filter((sent) => sent.message.type === type)
      .map((sent) => `${sent.from}>${sent.to}`);
  }

  /** Returns the number of messages of each type sent in the whole run. */
  counts(): Readonly<Record<string, number>> {
    const counts: Record<string, number> = {};
    for (const step of this.steps) {
      for (const effect of step.effects) {
        if (effect.do !== 'send' || effect.sent < 0) continue;
        counts[effect.message.type] = (counts[effect.message.type] ?? 0) + 1;
      }
    }
    return counts;
  }
}
