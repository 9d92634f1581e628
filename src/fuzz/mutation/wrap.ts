/**
 * Helpers that inject a bug into any algorithm by wrapping its handlers and contexts. The original
 * is never modified.
 */
import type { Algorithm, Context, MessageContext, Part, PartState } from '../../engine/protocol';
import type { Mutant, WorkloadMutant } from './types';

export type MessageHandler = Part['on'][string];
export type TimerHandler = Part['timeouts'][string];

export type Change = (part: Part) => Part;

/** Returns a copy of the algorithm in which the candidates' outermost protocol layer is mutated. */
export function withPart(algorithm: Algorithm, change: Change): Algorithm {
  const { kinds, candidates } = algorithm;
  const kind = kinds[candidates];
  const name = kind?.order[0] ?? '';
  const part = kind?.parts[name];
  if (kind === undefined || part === undefined) {
    throw new Error(`Algorithm ${algorithm.id} has no part that elects`);
  }
  const parts = { ...kind.parts, [name]: change(part) };
  return { ...algorithm, kinds: { ...kinds, [candidates]: { ...kind, parts } } };
}

/** Builds a mutant's `exhibit` function from a mutation of the election layer. */
export function changedPart(change: Change): Mutant['exhibit'] {
  return (algorithm, play) => play(withPart(algorithm, change));
}

export function onMessage(
  type: string,
  change: (handle: MessageHandler) => MessageHandler,
): Change {
  return (part) => {
    const handle = part.on[type];
    if (handle === undefined) throw new Error(`There is no message ${type} to mishandle`);
    return { ...part, on: { ...part.on, [type]: change(handle) } };
  };
}

export function onTimer(name: string, change: (handle: TimerHandler) => TimerHandler): Change {
  return (part) => {
    const handle = part.timeouts[name];
    if (handle === undefined) throw new Error(`There is no timer ${name} to mishandle`);
    return { ...part, timeouts: { ...part.timeouts, [name]: change(handle) } };
  };
}

/**
 * Wraps the context for the handlers of these message types, and for all timer, startup and request
 * handlers.
 */
export function everywhere(types: readonly string[], mask: (ctx: Context) => Context): Change {
  return (part) => {
    const { onSeat, onRequest } = part;
    const messages = types.map((type) =>
      onMessage(type, (handle) => (s, m, ctx) => handle(s, m, mask(ctx) as MessageContext)),
    );
    const timers = part.timers.map((name) =>
      onTimer(name, (handle) => (s, ctx, key) => handle(s, mask(ctx), key)),
    );
    const masked = [...messages, ...timers].reduce((changed, change) => change(changed), part);
    return {
      ...masked,
      onStart: (s, ctx) => part.onStart(s, mask(ctx)),
      onRestart: (s, ctx) => part.onRestart(s, mask(ctx)),
      ...(onSeat && { onSeat: (s, seating, ctx) => onSeat(s, seating, mask(ctx)) }),
      ...(onRequest && { onRequest: (s, op, ctx) => onRequest(s, op, mask(ctx)) }),
    };
  };
}

/** Returns a context with some methods or values replaced. */
export function disguised<C extends Context>(ctx: C, verbs: Partial<C>): C {
  return Object.create(ctx, Object.getOwnPropertyDescriptors(verbs)) as C;
}

/** Returns a context whose `persist` does nothing. */
export function forgetful<C extends Context>(ctx: C): C {
  return disguised<Context>(ctx, { persist: () => undefined }) as C;
}

/** Casts a layer's state to the algorithm's own state type. */
export function as<S extends PartState>(state: PartState): S {
  return state as S;
}

/** Mutates the election layer of the named variants only. */
export function changedVariants(names: readonly string[], change: Change): Mutant['exhibit'] {
  return (algorithm, play) => {
    const variants = { ...algorithm.variants };
    for (const name of names) {
      const { kinds } = withPart({ ...algorithm, ...variants[name] }, change);
      variants[name] = { ...variants[name], kinds };
    }
    return play({ ...algorithm, variants });
  };
}

/** Mutates the workload's layer on every candidate node. */
export function inServers(change: Change): WorkloadMutant['broken'] {
  return (workload) => ({ ...workload, app: change(workload.app) });
}

/** Mutates the layer of one of the workload's own node kinds. */
export function inKind(name: string, change: Change): WorkloadMutant['broken'] {
  return (workload) => {
    const kind = workload.kinds[name];
    const part = kind?.parts['app'];
    if (kind === undefined || part === undefined) throw new Error(`There is no kind ${name}`);
    const parts: { readonly [part: string]: Part } = { app: change(part) };
    return { ...workload, kinds: { ...workload.kinds, [name]: { ...kind, parts } } };
  };
}
