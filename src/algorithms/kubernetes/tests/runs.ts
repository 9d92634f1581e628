/** Test helpers for running Kubernetes scenarios and inspecting node state. */
import type { Algorithm, NodeId } from '../../../engine/protocol';
import { Playing, scenarioOf } from '../../shared/testing/playing';
import { algorithm as kubernetes } from '../index';
import type { CandidateState, Stored } from '../protocol/types';

export class Played extends Playing {
  candidate(node: NodeId): CandidateState {
    return this.view.node(node).state as CandidateState;
  }

  stored(): Stored {
    return this.view.node('s1').durable as Stored;
  }
}

/** Runs a scenario document after validating it as strictly as a share link. */
export function playDocument(document: unknown, algorithm: Algorithm = kubernetes): Played {
  return new Played(scenarioOf(document, algorithm), algorithm);
}
