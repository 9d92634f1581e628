/**
 * Wraps the handlers passed to `defineAlgorithm()` in the protocol layer interface that the
 * simulation engine calls.
 */
/* oxlint-disable conclave/no-restricted-syntax -- handlers are looked up by name, and copies keep their key order */
import type { Context, ProtocolLayer, LayerState, MessageSchema } from '../engine/protocol';
import type { AnyDefinition, ElectionState } from './types';

type State = ElectionState & LayerState;

/** A catch-all message schema. All fields of a message are hashed, sorted by name. */
const ANY_FIELDS: MessageSchema = { '*': 'json' };

export function mapValues<T, U>(
  record: { readonly [key: string]: T },
  map: (value: T, key: string) => U,
): { [key: string]: U } {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));
}

function copyDeep<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyDeep) as T;
  if (Object.getPrototypeOf(value) !== Object.prototype) {
    throw new Error(
      'State and messages must be JSON. Use arrays and plain objects, not Map or Set.',
    );
  }
  const copy = { ...value };
  for (const key in copy) copy[key] = copyDeep(copy[key]);
  return copy;
}

function copyShallow(state: LayerState): LayerState {
  return { ...state, stable: { ...state.stable } };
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

export function getFailureDetectionTimerName({
  failureTimer,
  onTimer = {},
}: AnyDefinition): string {
  return failureTimer ?? Object.keys(onTimer)[0] ?? '';
}

export function createProtocolLayer(definition: AnyDefinition): ProtocolLayer {
  const { id, initialState, copyState, messages, onMessage, onTimer = {}, checks } = definition;
  const { onStart, onRestart = onStart, onInitialState, onRequest, actions } = definition;
  // Copy deeply by default, because the engine shares nested values with past states, the disk and
  // messages in flight.
  const isolate = copyState === undefined ? copyDeep : <T>(value: T): T => value;

  /**
   * Returns a function that runs a handler and then tells the engine about any change of role,
   * leader or term.
   */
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
    messages: mapValues(onMessage, (_, type) => messages?.[type] ?? ANY_FIELDS),
    timers: Object.keys(onTimer),
    suspect: getFailureDetectionTimerName(definition),
    init: (env) => {
      const state = { leader: null, stable: {}, ...initialState?.(env as never) };
      if (
        checks?.properties?.includes('oneLeaderPerTerm') === true &&
        getNodeTerm(state) === undefined
      ) {
        throw new Error(`${id} checks oneLeaderPerTerm, but its initial state has no term.`);
      }
      return state;
    },
    copyState: (copyState as ProtocolLayer['copyState'] | undefined) ?? copyShallow,
    onStart: (s, ctx) => start('start', s, ctx, (state) => onStart(state, ctx as never)),
    onRestart: (s, ctx) => start('restart', s, ctx, (state) => onRestart(state, ctx as never)),
    on: mapValues(
      onMessage,
      (handle, type): ProtocolLayer['on'][string] =>
        (s, message, ctx) =>
          run(type, s, ctx, (state) => handle(state, isolate(message) as never, ctx as never)),
    ),
    timeouts: mapValues(
      onTimer,
      (handle, name): ProtocolLayer['timeouts'][string] =>
        (s, ctx, key) =>
          run(name, s, ctx, (state) => handle(state, ctx as never, key)),
    ),
    ...(onInitialState && {
      onInitialState: (s, initial, ctx) =>
        start('start', s, ctx, (state) => onInitialState(state, isolate(initial), ctx as never)),
    }),
    ...(onRequest && {
      onRequest: (s, request, ctx) =>
        run('request', s, ctx, (state) => onRequest(state, isolate(request), ctx as never)),
    }),
    ...(actions && {
      actions: mapValues(
        actions,
        (handle, name): NonNullable<ProtocolLayer['actions']>[string] =>
          (s, args, ctx) =>
            run(name, s, ctx, (state) => handle(state, isolate(args), ctx as never)),
      ),
    }),
  };
}
