/**
 * The cost of the sandbox: checked runs of the example programs, relative to the same handlers run natively through
 * `defineAlgorithm()`. Each round starts with an empty cache and new seeds, like an assignment's tests.
 */
import type { Algorithm, Context, MessageContext } from '../src/engine/protocol';
import type { Node, Program, State } from '../src/programs/api';
import { PROGRAM_EXAMPLES } from '../src/programs/examples';
import { loadProgram } from '../src/programs/loadProgram';
import { loadProperties } from '../src/properties/registry';
import { buildRunSpec } from '../src/scenario/buildRunSpec';
import type { Scenario } from '../src/scenario/types';
import { defineAlgorithm } from '../src/sdk/defineAlgorithm';
import { RunRecorder } from '../src/session/replay/runRecorder';
import type { Bench, BenchResult } from './types';

const RUNS = 100;
const ROUNDS = 3;

const FAULTS: NonNullable<Scenario['commands']> = [
  { atMs: 1000, do: 'crash', node: 'leader' },
  { atMs: 2000, do: 'restart', node: 'crashed' },
  { atMs: 3000, do: 'partition', groups: [['leader', 'any'], ['rest']] },
  { atMs: 4000, do: 'heal' },
];

interface NativeState {
  own: State;
  leader: string | null;
  term: number | undefined;
  role: string | undefined;
  stable: { saved?: unknown };
}

/** Supports only what the examples use. */
function createNativeAlgorithm(program: Program, sandboxed: Algorithm): Algorithm {
  const nodes = new WeakMap<Context, Node>();
  let written: unknown;
  const createNode = (ctx: Context) =>
    ({
      id: ctx.rank(ctx.self),
      all: ctx.all.map(ctx.rank),
      peers: ctx.peers.map(ctx.rank),
      next: (ctx.rank(ctx.self) % ctx.all.length) + 1,
      send: (to: number, type: string, body: object) =>
        ctx.send(ctx.all[to - 1] ?? '', { type, ...body }),
      broadcast: (type: string, body: object) => ctx.broadcast({ type, ...body }),
      setTimer: (name: string, ms: number, maxMs = ms) =>
        ctx.setTimer(name, ms === maxMs ? ms * 1000 : ctx.random.between(ms * 1000, maxMs * 1000)),
      cancelTimer: (name: string) => ctx.cancelTimer(name),
      persist: (value: unknown) => void (written = value),
    }) as unknown as Node;
  const run = (state: NativeState, ctx: Context, handle: (node: Node) => void): void => {
    let node = nodes.get(ctx);
    if (node === undefined) nodes.set(ctx, (node = createNode(ctx)));
    handle(node);
    if (written !== undefined) {
      state.stable.saved = written;
      written = undefined;
      ctx.persist();
    }
    const { leader, term, role } = state.own;
    state.leader = leader === null ? null : (ctx.all[leader - 1] ?? null);
    state.term = term;
    state.role = role;
  };
  const mapHandlers = <T>(handlers: Record<string, T>, wrap: (handler: T) => unknown) =>
    Object.fromEntries(Object.entries(handlers).map(([name, handler]) => [name, wrap(handler)]));
  return defineAlgorithm({
    id: sandboxed.id,
    leadershipRule: sandboxed.leadershipRule,
    recovers: sandboxed.recovers,
    checks: sandboxed.checks,
    heartbeats: program.heartbeats,
    initialState: () => ({ own: null, term: 0, role: undefined }),
    // Too shallow for stepping back, but the fastest choice for the native side.
    copyState: (state: NativeState) => ({ ...state, stable: { saved: state.stable.saved } }),
    onStart: (state: NativeState, ctx: Context) =>
      run(state, ctx, (node) =>
        program.onStart((state.own = program.init(node, state.stable.saved)), node),
      ),
    onMessage: mapHandlers(
      program.onMessage,
      (handler) => (state: NativeState, message: object, ctx: MessageContext) =>
        run(state, ctx, (node) => handler(state.own, node, message, ctx.rank(ctx.from))),
    ),
    onTimer: mapHandlers(
      program.onTimer ?? {},
      (handler) => (state: NativeState, ctx: Context) =>
        run(state, ctx, (node) => handler(state.own, node)),
    ),
  } as never);
}

/** Returns the CPU time in microseconds and the number of events. */
async function measureRuns(algorithm: Algorithm, sandboxed: Algorithm, round: number) {
  const properties = await loadProperties(sandboxed);
  const commands = algorithm.recovers === false ? [] : FAULTS;
  const start = process.cpuUsage();
  let events = 0;
  for (let run = 0; run < RUNS; run++) {
    const scenario = {
      v: 2,
      algorithm: algorithm.id,
      nodes: 5,
      seed: `${round}/${run}`,
      commands,
      untilMs: 8000,
    } as const;
    const recorder = new RunRecorder(buildRunSpec(scenario, algorithm), properties);
    while (recorder.step());
    if (recorder.ended?.detail !== '') throw new Error(recorder.ended?.detail);
    recorder.findings();
    events += recorder.events;
  }
  const { user, system } = process.cpuUsage(start);
  return { cpuUs: user + system, events };
}

async function measureSlowdown(name: keyof typeof PROGRAM_EXAMPLES): Promise<BenchResult> {
  const source = PROGRAM_EXAMPLES[name];
  const url = `data:text/javascript,${encodeURIComponent(source)}`;
  const { default: program } = (await import(/* @vite-ignore */ url)) as { default: Program };
  const ratios: number[] = [];
  // Round 0 warms up both sides.
  for (let round = 0; round <= ROUNDS; round++) {
    const loaded = await loadProgram(`${source}// ${round}`);
    if (!loaded.ok) throw new Error(loaded.problems[0]?.problem);
    const native = await measureRuns(
      createNativeAlgorithm(program, loaded.value),
      loaded.value,
      round,
    );
    const sandboxed = await measureRuns(loaded.value, loaded.value, round);
    if (native.events !== sandboxed.events)
      throw new Error(`${name} ran differently in the sandbox`);
    if (round > 0) ratios.push(sandboxed.cpuUs / native.cpuUs);
  }
  const median = ratios.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? Infinity;
  return { id: `program/${name}/slowdown`, value: median, unit: 'ratio', atMost: 3 };
}

export const bench: Bench = {
  name: 'program',
  run: async () => [
    await measureSlowdown('raft-election'),
    await measureSlowdown('bully'),
    await measureSlowdown('chang-roberts'),
  ],
};
