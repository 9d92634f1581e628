/**
 * Predicts what a node would do if a timer fired. The handler runs on copies of the states with a
 * context that only records applied rules, so the run is unaffected.
 */
import type { Context, NodeView, ProtocolLayer, LayerState, TimerView } from '../engine/protocol';
import { ProgramError } from '../lib/programs/programError';
import type { RunView } from './types';

const noop = (): void => undefined;

/**
 * Returns the IDs of the rules that the timer would apply at its due time, in order, given the
 * current state.
 */
export function predictTimerRules(
  run: Pick<RunView, 'algorithm' | 'world' | 'playhead'>,
  node: NodeView,
  timer: TimerView,
): readonly string[] {
  const { world, playhead } = run;
  const { params } = node;
  const { parts = {}, order = [] } = run.algorithm.kinds[node.kind] ?? {};
  const applied: string[] = [];
  const of = (kind: string) => world.ids.filter((id) => world.node(id).kind === kind);
  const all = of(node.kind);
  const { localUs, wallUs, ppm } = node.clock;
  const leftUs = Math.ceil(
    (Math.max(0, timer.dueUs - playhead.us) * (1_000_000 + ppm)) / 1_000_000,
  );
  const peers = all.filter((id) => id !== node.id);
  const env = {
    self: node.id,
    all,
    peers,
    neighbors: world.topology?.neighbors.get(node.id) ?? peers,
    diameter: world.topology?.diameter ?? 1,
    of,
    params,
    rank: (id: string) => world.node(id).priority,
    wallTime: wallUs + leftUs,
    random: { between: (lo: number) => lo },
  };
  const layers = order.map((name, layerIndex) => {
    const part = parts[name] as ProtocolLayer;
    const apply = (id: string): void => void applied.push(layerIndex === 0 ? id : `${name}:${id}`);
    const ctx: Context = {
      ...env,
      now: (part.wallClock?.(params) === true ? wallUs : localUs) + leftUs,
      send: noop,
      broadcast: noop,
      setTimer: noop,
      cancelTimer: noop,
      becomes: noop,
      believes: noop,
      attempt: noop,
      persist: noop,
      note: noop,
      spawn: noop,
      refuse: noop,
      rule: apply,
      when: (id, holds) => {
        if (holds) apply(id);
        return holds;
      },
      given: (_id, holds) => holds,
      down: (call) => {
        const below = layers[layerIndex + 1];
        return below?.part.calls?.[call.call]?.(below.state, call, below.ctx) ?? null;
      },
      up: (event) => {
        const above = layers[layerIndex - 1];
        above?.part.ups?.[event.call]?.(above.state, event, above.ctx);
      },
    };
    return { part, ctx, state: part.copyState(world.part(node.id, name)) as LayerState };
  });
  const host = layers[order.indexOf(timer.part)];
  try {
    host?.part.timeouts[timer.name]?.(host.state, host.ctx, timer.key);
  } catch (error) {
    // The run reports a program's error if the timer really fires.
    if (!(error instanceof ProgramError)) throw error;
  }
  return applied;
}
