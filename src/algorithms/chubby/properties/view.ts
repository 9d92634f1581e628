/** Reading a step of Chubby as a checker needs it: plain states and messages, no handlers. */
import type { ChubbyMessages, ChubbyParams, ClientState, ReplicaState } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import type { Ledger } from '../../../properties/types';
import { findSends, readStepOfKind } from '../../../properties/steps';
import type { SendFinder, Stepped } from '../../../properties/steps';

/** The replica that stepped, or null if none did. */
export function replicaOf(step: Step): Stepped<ReplicaState> | null {
  return readStepOfKind<ReplicaState>(step, 'replica');
}

/** The client that stepped, or null if none did. */
export function clientOf(step: Step): Stepped<ClientState> | null {
  return readStepOfKind<ClientState>(step, 'client');
}

export function paramsOf(step: Step): ChubbyParams {
  return step.params as ChubbyParams;
}

/** What a node's own clock shows in this step. */
export function nowOf({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

/** True for a master whose lease runs by its own clock. */
export function isValid({ role, leaseEnd }: ReplicaState, now: Micros): boolean {
  return role === 'master' && leaseEnd !== null && now < leaseEnd;
}

/** True for a master that has its epoch: from then on it counts. */
export function isInOffice({ role, stage }: ReplicaState): boolean {
  return role === 'master' && (stage === 'keepalives' || stage === 'open');
}

/** What the step sent of one type; copies that a link makes are not counted. */
export const sends: SendFinder<ChubbyMessages> = findSends;

/** Why clocks were not what leases assume of them; empty if they were. */
export function clocksFail(ledger: Ledger, { marginPpm }: ChubbyParams): string {
  // fastest / slowest <= 1 / (1 - margin)
  if (ledger.fastestPpm * (1_000_000 - marginPpm) > ledger.slowestPpm * 1_000_000) {
    return 'clock rates differed by more than the drift margin';
  }
  return '';
}

export const DURABLE =
  'No disk is wiped, so promised ballots and the database survive every crash.';

/** Why a promise made to a disk is worth nothing in this run; empty if it is. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, so a replica forgot its promises' : '';
}
