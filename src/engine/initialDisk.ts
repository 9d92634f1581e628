/**
 * Sets up the disk of a node that crashes at 0 ms, before its start handler has written the
 * scenario's `initial.logs`.
 */
import type { Actor, PartRuntime } from './actor';
import { PartContext } from './context';
import type { Host } from './context';
import type { World } from './world';

const ignore = (): null => null;

/**
 * Runs `onInitialState` with all its effects discarded, and keeps only the durable state that it
 * sets up.
 */
export function writeInitialDisk(world: World, actor: Actor): void {
  const { seating } = world.spec.initial;
  const runtime = actor.parts[0] as PartRuntime;
  const { onSeat } = runtime.part;
  if (seating === null || onSeat === undefined || !Object.hasOwn(seating.logs, actor.id)) return;
  const host: Host = {
    us: world.us,
    params: world.params,
    wantsReasons: false,
    send: ignore,
    setTimer: ignore,
    cancelTimer: ignore,
    becomes: ignore,
    believes: ignore,
    attempt: ignore,
    persist: ignore,
    rule: ignore,
    reason: ignore,
    note: ignore,
    refuse: ignore,
    down: ignore,
    up: ignore,
    spawn: ignore,
  };
  const state = runtime.part.init(runtime.env);
  onSeat(state, seating, new PartContext(host, actor, 0, runtime));
  runtime.durable = { ...state.stable };
}
