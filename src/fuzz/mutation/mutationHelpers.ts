/**
 * Helpers that inject a bug into any algorithm by wrapping its handlers and contexts. The original
 * is never modified.
 */
import type {
  Algorithm,
  Context,
  MessageContext,
  ProtocolLayer,
  LayerState,
} from '../../engine/protocol';
import type { Mutant, WorkloadMutant } from './types';

export type MessageHandler = ProtocolLayer['on'][string];
export type TimerHandler = ProtocolLayer['timeouts'][string];

export type LayerMutation = (part: ProtocolLayer) => ProtocolLayer;

/** Returns a copy of the algorithm in which the candidates' outermost protocol layer is mutated. */
export function withMutatedLayer(algorithm: Algorithm, mutate: LayerMutation): Algorithm {
  const { kinds, candidates } = algorithm;
  const kind = kinds[candidates];
  const name = kind?.order[0] ?? '';
  const part = kind?.parts[name];
  if (kind === undefined || part === undefined) {
    throw new Error(`Algorithm ${algorithm.id} has no election layer`);
  }
  const parts = { ...kind.parts, [name]: mutate(part) };
  return { ...algorithm, kinds: { ...kinds, [candidates]: { ...kind, parts } } };
}

/** Converts a change to the election protocol into a mutant's `runWithBug` function. */
export function mutateElectionLayer(mutate: LayerMutation): Mutant['runWithBug'] {
  return (algorithm, play) => play(withMutatedLayer(algorithm, mutate));
}

export function wrapMessageHandler(
  type: string,
  mutate: (handle: MessageHandler) => MessageHandler,
): LayerMutation {
  return (part) => {
    const handle = part.on[type];
    if (handle === undefined) throw new Error(`No handler for message ${type}`);
    return { ...part, on: { ...part.on, [type]: mutate(handle) } };
  };
}

export function wrapTimerHandler(
  name: string,
  mutate: (handle: TimerHandler) => TimerHandler,
): LayerMutation {
  return (part) => {
    const handle = part.timeouts[name];
    if (handle === undefined) throw new Error(`No handler for timer ${name}`);
    return { ...part, timeouts: { ...part.timeouts, [name]: mutate(handle) } };
  };
}

/**
 * Wraps the context object that handlers receive. It affects the handlers of the given message
 * types, and all timer, startup and request handlers.
 */
export function wrapHandlerContexts(
  types: readonly string[],
  wrapContext: (ctx: Context) => Context,
): LayerMutation {
  return (part) => {
    const { onInitialState, onRequest } = part;
    const messages = types.map((type) =>
      wrapMessageHandler(
        type,
        (handle) => (s, m, ctx) => handle(s, m, wrapContext(ctx) as MessageContext),
      ),
    );
    const timers = part.timers.map((name) =>
      wrapTimerHandler(name, (handle) => (s, ctx, key) => handle(s, wrapContext(ctx), key)),
    );
    const wrapped = [...messages, ...timers].reduce((changed, mutate) => mutate(changed), part);
    return {
      ...wrapped,
      onStart: (s, ctx) => part.onStart(s, wrapContext(ctx)),
      onRestart: (s, ctx) => part.onRestart(s, wrapContext(ctx)),
      ...(onInitialState && {
        onInitialState: (s, initialState, ctx) => onInitialState(s, initialState, wrapContext(ctx)),
      }),
      ...(onRequest && { onRequest: (s, op, ctx) => onRequest(s, op, wrapContext(ctx)) }),
    };
  };
}

/** Returns a context with some methods or values replaced. */
export function overrideHandlerContext<C extends Context>(ctx: C, overrides: Partial<C>): C {
  return Object.create(ctx, Object.getOwnPropertyDescriptors(overrides)) as C;
}

/** Returns a context whose `persist` does nothing. */
export function createContextWithoutPersistence<C extends Context>(ctx: C): C {
  return overrideHandlerContext<Context>(ctx, { persist: () => undefined }) as C;
}

/** Casts a layer's state to the algorithm's own state type. */
export function castLayerState<S extends LayerState>(state: LayerState): S {
  return state as S;
}

/** Mutates the election layer of the named variants only. */
export function mutateAlgorithmVariants(
  names: readonly string[],
  mutate: LayerMutation,
): Mutant['runWithBug'] {
  return (algorithm, play) => {
    const variants = { ...algorithm.variants };
    for (const name of names) {
      const { kinds } = withMutatedLayer({ ...algorithm, ...variants[name] }, mutate);
      variants[name] = { ...variants[name], kinds };
    }
    return play({ ...algorithm, variants });
  };
}

/** Mutates the workload's layer on every candidate node. */
export function mutateWorkloadServers(mutate: LayerMutation): WorkloadMutant['broken'] {
  return (workload) => ({ ...workload, app: mutate(workload.app) });
}

/** Mutates the layer of one of the workload's own node kinds. */
export function mutateWorkloadNodeKind(
  name: string,
  mutate: LayerMutation,
): WorkloadMutant['broken'] {
  return (workload) => {
    const kind = workload.kinds[name];
    const part = kind?.parts['app'];
    if (kind === undefined || part === undefined) throw new Error(`Unknown node kind ${name}`);
    const parts: { readonly [part: string]: ProtocolLayer } = { app: mutate(part) };
    return { ...workload, kinds: { ...workload.kinds, [name]: { ...kind, parts } } };
  };
}
