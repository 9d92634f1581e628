/**
 * Sets up the disk of a node whose start handler never runs, because the node is down from the
 * start or crashes at 0 ms.
 */
import type { Actor, ProtocolLayerInstance } from './simulatedNode';
import { LayerHandlerContext } from './handlerContext';
import type { KernelHandlerApi } from './handlerContext';
import type { World } from '../simulationState';

const ignore = (): null => null;

/**
 * Runs `onInitialState` with all its effects discarded, and keeps only the durable state that it
 * sets up.
 */
export function writeInitialDiskState(world: World, actor: Actor): void {
  const { state: initialState } = world.spec.initial;
  const runtime = actor.parts[0] as ProtocolLayerInstance;
  const { onInitialState } = runtime.part;
  if (initialState === null || onInitialState === undefined) return;
  const { logs, terms, votedFor } = initialState;
  const isDescribed = Object.hasOwn(logs, actor.id) || (terms ?? votedFor) !== undefined;
  if (actor.up && !isDescribed && world.spec.algorithm.formerBehavior?.losesInitialTerm) return;
  const host: KernelHandlerApi = {
    us: world.us,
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
    messagesInFlight: 0,
  };
  const state = runtime.part.init(runtime.env);
  onInitialState(state, initialState, new LayerHandlerContext(host, actor, 0, runtime));
  runtime.durable = { ...state.stable };
}
