/**
 * Predicts what a node would do if a timer fired. The handler runs on copies of the states with a
 * context that only records applied rules, so the run is unaffected.
 */
import type { Context, NodeView, Part, PartState, TimerView } from '../engine/protocol';
import type { RunView } from './types';

const nothing = (): void => undefined;

/**
 * Returns the IDs of the rules that the timer would apply at its due time, in order, given the
 * current state.
 */
export function rulesAtRing(
  run: Pick<RunView, 'algorithm' | 'world' | 'params' | 'playhead'>,
  node: NodeView,
  timer: TimerView,
): readonly string[] {
  const { world, params, playhead } = run;
  const { parts = {}, order = [] } = run.algorithm.kinds[node.kind] ?? {};
  const applied: string[] = [];
  const of = (kind: string) => world.ids.filter((id) => world.node(id).kind === kind);
  const all = of(node.kind);
  const { localUs, wallUs, ppm } = node.clock;
  const leftUs = Math.ceil(
    (Math.max(0, timer.dueUs - playhead.us) * (1_000_000 + ppm)) / 1_000_000,
  );
  const env = {
    self: node.id,
    all,
    peers: all.filter((id) => id !== node.id),
    of,
    params,
    rank: (id: string) => world.node(id).priority,
    wallTime: wallUs + leftUs,
    random: { between: (lo: number) => lo },
  };
  const hosted = order.map((name, place) => {
    const part = parts[name] as Part;
    const apply = (id: string): void => void applied.push(place === 0 ? id : `${name}:${id}`);
    const ctx: Context = {
      ...env,
      now: (part.wallClock?.(params) === true ? wallUs : localUs) + leftUs,
      send: nothing,
      broadcast: nothing,
      setTimer: nothing,
      cancelTimer: nothing,
      becomes: nothing,
      believes: nothing,
      attempt: nothing,
      persist: nothing,
      note: nothing,
      spawn: nothing,
      refuse: nothing,
      rule: apply,
      when: (id, holds) => {
        if (holds) apply(id);
        return holds;
      },
      given: (_id, holds) => holds,
      down: (call) => {
        const below = hosted[place + 1];
        return below?.part.calls?.[call.call]?.(below.state, call, below.ctx) ?? null;
      },
      up: (event) => {
        const above = hosted[place - 1];
        above?.part.ups?.[event.call]?.(above.state, event, above.ctx);
      },
    };
    return { part, ctx, state: part.copyState(world.part(node.id, name)) as PartState };
  });
  const host = hosted[order.indexOf(timer.part)];
  host?.part.timeouts[timer.name]?.(host.state, host.ctx, timer.key);
  return applied;
}
