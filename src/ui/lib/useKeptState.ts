/** Component state that is still there when the component returns, as after a branch. */
import { useState } from 'react';

/** Like `useState`, but `kept` holds the value for as long as `owner` exists. */
export function useKeptState<T>(
  kept: WeakMap<object, T>,
  owner: object,
  initial: T,
): readonly [T, (value: T) => void] {
  const [value, setValue] = useState(kept.get(owner) ?? initial);
  const keep = (next: T): void => {
    kept.set(owner, next);
    setValue(next);
  };
  return [value, keep];
}
