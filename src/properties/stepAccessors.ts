/** Typed access to a step, for the checkers of any algorithm. The caller names the types; nothing is validated. */
import type { NodeId, Step } from '../engine/protocol';

/** A node's state before and after a step. */
export interface NodeTransition<S> {
  readonly node: NodeId;
  readonly before: S;
  readonly after: S;
}

/**
 * Returns the node that ran in this step with its state before and after, or null if no node ran.
 */
export function readNodeTransition<S>({ node, before, after }: Step): NodeTransition<S> | null {
  if (node === null || before === null || after === null) return null;
  return { node, before: before as S, after: after as S };
}

/**
 * Returns the state change of the node that ran in this step, or null if no node of this kind ran.
 */
export function readNodeTransitionOfKind<S>(step: Step, kind: string): NodeTransition<S> | null {
  const isOfKind = step.node !== null && step.world.node(step.node).kind === kind;
  return isOfKind ? readNodeTransition<S>(step) : null;
}

export const isStartOrRestart = ({ event }: Step): boolean =>
  event.kind === 'start' || event.kind === 'restart';

/** Extracts the workload's parameters from the run's parameters. */
export function readWorkloadParams<P>(params: object): P {
  return (params as { readonly workload: P }).workload;
}

/** A message that a step sent, with its receiver. */
export interface SentMessage<Message> {
  readonly to: NodeId;
  readonly message: Message;
}

/** The type of `findSentMessages`, narrowed to the message types `M` of one algorithm. */
export type SentMessageFinder<M> = <T extends keyof M & string>(
  step: Step,
  type: T,
) => readonly SentMessage<M[T]>[];

const NO_SENDS: readonly never[] = [];

/** The messages of one type that the step sent. */
export function findSentMessages<Message>(
  step: Step,
  type: string,
): readonly SentMessage<Message>[] {
  let found: SentMessage<Message>[] | null = null;
  for (const effect of step.effects) {
    if (effect.do !== 'send' || effect.message.type !== type) continue;
    found ??= [];
    found.push({ to: effect.to, message: effect.message as Message });
  }
  return found ?? NO_SENDS;
}

export function getMajoritySize(nodes: readonly NodeId[]): number {
  return Math.floor(nodes.length / 2) + 1;
}
