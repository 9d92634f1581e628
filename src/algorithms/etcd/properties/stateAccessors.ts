/** Typed access to the states in a step. */
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import { readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { CheckerRunInfo } from '../../../properties/types';
import type { ClientState, Params, ServerState } from '../protocol/types';

export const isQueue = ({ params }: CheckerRunInfo): boolean =>
  (params as Params).variant === 'queue';

export const isSingleKey = (run: CheckerRunInfo): boolean => !isQueue(run);

export const getServerTransition = (step: Step): NodeTransition<ServerState> | null =>
  readNodeTransitionOfKind(step, 'replica');

export const getClientTransition = (step: Step): NodeTransition<ClientState> | null =>
  readNodeTransitionOfKind(step, 'candidate');

/** Reads the node's monotonic clock, or a server's wall clock if `wallClock` is on. */
export function getLocalTimeUs(step: Step, node: NodeId): Micros {
  const { kind, clock } = step.world.node(node);
  return kind === 'replica' && (step.params as Params).wallClock ? clock.wallUs : clock.localUs;
}
