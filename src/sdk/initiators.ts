/** The `initiators` parameter and its handlers, for algorithms that any set of nodes may start. */
import type { NodeEnv, NodeId } from '../engine/protocol';

/** Use it as `params: { initiators: INITIATORS }`, and name it in the exercise's `startersParam`. */
export const INITIATORS = {
  default: 'all',
  shape: 'choiceOrNodes',
  choices: ['all', 'first'],
  label: 'Initiators',
  help: 'The nodes that start the election: all nodes, the first node, or a list.',
} as const;

/** The same parameter, with a label for each choice. */
export const LABELED_INITIATORS = {
  ...INITIATORS,
  choices: { all: 'all nodes', first: 'the first node' },
} as const;

type InitiatorEnv = NodeEnv<{ readonly initiators: string | readonly NodeId[] }>;

export function isInitiator({ self, all, params: { initiators } }: InitiatorEnv): boolean {
  if (typeof initiators !== 'string') return initiators.includes(self);
  return initiators === 'all' || self === all[0];
}

/**
 * Returns the handlers that call `initiate` when an initiator starts. They include the timer `initiate`, which is never
 * set: the `timeout` command fires it to make a node a late initiator.
 */
export function createInitiatorHandlers<State, Ctx extends InitiatorEnv>(
  initiate: (state: State, ctx: Ctx) => void,
) {
  const onStart = (state: State, ctx: Ctx): void => {
    if (isInitiator(ctx)) initiate(state, ctx);
  };
  return { onStart, onTimer: { initiate } };
}

/** The style of the timer `initiate`, for `presentation.timers`. */
export const INITIATE_TIMER = { label: 'election start', arc: false } as const;
