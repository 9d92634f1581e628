/** Typed access to the states in a step. */
import type { Step } from '../../../engine/protocol';
import { readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { ClientState, ServerState } from '../protocol/types';

export const getServerTransition = (step: Step): NodeTransition<ServerState> | null =>
  readNodeTransitionOfKind(step, 'replica');

export const getClientTransition = (step: Step): NodeTransition<ClientState> | null =>
  readNodeTransitionOfKind(step, 'candidate');
