/**
 * Lets handlers report their role, leader and term by changing their state. The wrappers compare the state before and
 * after each handler, and tell the engine.
 */
/* oxlint-disable conclave/no-restricted-syntax -- copies keep their key order */
import type { Context, LayerState, NodeId, ProtocolLayer } from '../engine/protocol';
import { mapValues } from '../lib/collections/mapValues';

/** The variables that the simulator reads after every handler. */
export interface ElectionState {
  /** The node that this node considers the leader, which may be itself. Initially null. */
  leader: NodeId | null;
  /** The term, ballot or round number, if the algorithm has one. */
  term?: number;
  /**
   * The node's role. Defaults to `leader` while the node considers itself the leader, and to
   * `follower` otherwise.
   */
  role?: string;
  /** The variables that `ctx.persist()` writes to disk. Only these survive a crash. */
  stable?: object;
}

type State = ElectionState & LayerState;

function copyDeep<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyDeep) as T;
  if (Object.getPrototypeOf(value) !== Object.prototype) {
    throw new Error(
      'State and messages must be JSON. Use arrays and plain objects, not Map or Set.',
    );
  }
  const copy = { ...value };
  for (const key in value) {
    const item = value[key];
    if (typeof item === 'object' && item !== null) copy[key] = copyDeep(item);
  }
  return copy;
}

/**
 * Returns the node's term. It is read from `stable` if the algorithm keeps it there to survive
 * crashes.
 */
export function getNodeTerm(state: Pick<ElectionState, 'term' | 'stable'>): number | undefined {
  return state.term ?? (state.stable as Pick<ElectionState, 'term'> | undefined)?.term;
}

function readStatus(state: State, ctx: Context) {
  const { leader, role = leader === ctx.self ? 'leader' : 'follower' } = state;
  return { leader, role, term: getNodeTerm(state) };
}

type Status = ReturnType<typeof readStatus>;

const isRunningForLeader = ({ role }: Status): boolean => role === 'candidate' || role === 'leader';

/** Tells the engine how a handler changed the role, leader and term. `before` is null when the node starts. */
function reportChanges(before: Status | null, after: Status, cause: string, ctx: Context): void {
  const { leader, role, term } = after;
  const isNewTerm = term !== before?.term;
  const continuesRound =
    before !== null &&
    !isNewTerm &&
    (before.role === role || (role === 'leader' && before.role !== 'follower'));
  // If the algorithm has no terms, the node's rank is used as its election round number and fencing
  // token.
  if (isRunningForLeader(after) && !continuesRound) ctx.attempt(term ?? ctx.rank(ctx.self));
  if (role !== before?.role) ctx.becomes(role, cause);
  if (leader !== before?.leader || isNewTerm) {
    ctx.believes(leader, term ?? (leader === null ? null : ctx.rank(leader)));
  }
}

/**
 * Wraps the layer's handlers. With `copiesDeeply`, they may mutate nested values, which the engine otherwise shares with
 * past states, the disk and messages in flight.
 */
export function inferStatus(layer: ProtocolLayer, copiesDeeply: boolean): ProtocolLayer {
  const { init, onStart, onRestart, on, timeouts, onInitialState, onRequest, actions } = layer;
  if (layer.calls ?? layer.ups ?? layer.onLeads ?? layer.onConnect)
    throw new Error('A layer with calls, ups, onLeads or onConnect needs manualStatus.');
  const isolate = copiesDeeply ? copyDeep : <T>(value: T): T => value;
  const createRunner =
    (isStart: boolean) =>
    (cause: string, layerState: LayerState, ctx: Context, handle: (state: State) => void): void => {
      const state = Object.assign(layerState, isolate(layerState)) as State;
      const before = isStart ? null : readStatus(state, ctx);
      handle(state);
      reportChanges(before, readStatus(state, ctx), cause, ctx);
    };
  const start = createRunner(true);
  const run = createRunner(false);

  return {
    ...layer,
    init: (env) => ({ leader: null, stable: {}, ...(init(env) as object) }),
    onStart: (s, ctx) => start('start', s, ctx, (state) => onStart(state, ctx)),
    onRestart: (s, ctx) => start('restart', s, ctx, (state) => onRestart(state, ctx)),
    on: mapValues(
      on,
      (handle, type): ProtocolLayer['on'][string] =>
        (s, message, ctx) =>
          run(type, s, ctx, (state) => handle(state, isolate(message), ctx)),
    ),
    timeouts: mapValues(
      timeouts,
      (handle, name): ProtocolLayer['timeouts'][string] =>
        (s, ctx, key) =>
          run(name, s, ctx, (state) => handle(state, ctx, key)),
    ),
    ...(onInitialState && {
      onInitialState: (s, initial, ctx) =>
        start('start', s, ctx, (state) => onInitialState(state, isolate(initial), ctx)),
    }),
    ...(onRequest && {
      onRequest: (s, request, ctx) =>
        run('request', s, ctx, (state) => onRequest(state, isolate(request), ctx)),
    }),
    ...(actions && {
      actions: mapValues(
        actions,
        (handle, name): NonNullable<ProtocolLayer['actions']>[string] =>
          (s, args, ctx) =>
            run(name, s, ctx, (state) => handle(state, isolate(args), ctx)),
      ),
    }),
  };
}
