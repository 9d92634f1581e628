/** Keeps results from one frame to the next, because between two events only the bars and messages move. */
import type { RunView } from '../../session/types';

/** Returns a function that computes a value again only if its inputs differ from those of the owner's last call. */
export function createMemo<T>(): (
  owner: object,
  inputs: readonly unknown[],
  compute: () => T,
) => T {
  const last = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly value: T }>();
  return (owner, inputs, compute) => {
    const known = last.get(owner);
    if (
      known?.inputs.length === inputs.length &&
      inputs.every((one, at) => one === known.inputs[at])
    )
      return known.value;
    const value = compute();
    last.set(owner, { inputs, value });
    return value;
  };
}

/** Wraps a function of the world at the playhead, so that it runs once for each event. */
export function oncePerEvent<T>(read: (run: RunView) => T): (run: RunView) => T {
  const memo = createMemo<T>();
  return (run) => memo(run, [run.revision, run.playhead.event], () => read(run));
}
