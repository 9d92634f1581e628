/**
 * Reads the states and messages of an etcd step for the property checkers, without using the
 * handlers.
 */
import type {
  EtcdClientState,
  EtcdDatabase,
  EtcdMessages,
  EtcdParams,
  EtcdServerState,
} from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { FaultStats } from '../../../properties/types';
import { findSentMessages, readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { SentMessageFinder, NodeTransition } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

/**
 * Returns the server's state before and after the step, or null if the step did not run on a
 * server.
 */
export function getEtcdServerTransition(step: Step): NodeTransition<EtcdServerState> | null {
  return readNodeTransitionOfKind<EtcdServerState>(step, 'replica');
}

/**
 * Returns the client's state before and after the step, or null if the step did not run on a
 * client.
 */
export function getEtcdClientTransition(step: Step): NodeTransition<EtcdClientState> | null {
  return readNodeTransitionOfKind<EtcdClientState>(step, 'candidate');
}

export function getEtcdParams(step: Step): EtcdParams {
  return step.params as EtcdParams;
}

/** Reads the node's monotonic clock, or a server's wall clock if `wallClock` is on. */
export function getLocalTimeUs(step: Step, node: NodeId): Micros {
  const { kind, clock } = step.world.node(node);
  return kind === 'replica' && getEtcdParams(step).wallClock ? clock.wallUs : clock.localUs;
}

/** Returns the messages of one type that the step sent, excluding network duplicates. */
export const getSentMessages: SentMessageFinder<EtcdMessages> = findSentMessages;

/** Returns the create revision of the first election key, or null if there is none. */
export function getFirstElectionKeyRevision({ keys }: EtcdDatabase): number | null {
  return keys.find(({ key }) => key.startsWith('election/'))?.createRev ?? null;
}

export function hasKeyWithCreateRevision({ keys }: EtcdDatabase, rev: number): boolean {
  return keys.some(({ createRev }) => createRev === rev);
}

export function getEtcdClientState(world: WorldView, client: NodeId): EtcdClientState {
  return world.node(client).state as EtcdClientState;
}

/** Returns the live clients that believe they are the leader. */
export function findSelfBelievedLeaders(world: WorldView): readonly NodeId[] {
  return world.candidates.filter(
    (id) => world.node(id).up && getEtcdClientState(world, id).role === 'leader',
  );
}

export function getReplicaIds(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => world.node(id).kind === 'replica');
}

export const DURABLE_DISK_ASSUMPTION_TEXT =
  'No disk is wiped, so everything the servers have written survives a crash.';

/** Returns an explanation if a disk was wiped in this run, and an empty string otherwise. */
export function describeDiskLoss(faultStats: FaultStats, world: WorldView): string {
  return describeWipe(
    faultStats,
    getReplicaIds(world),
    'so a server lost data that it had written',
  );
}

/**
 * Explains why a client may learn of its lease's expiry too late or hear from a stale Raft leader.
 * Returns an empty string if neither can happen.
 */
export function explainLateLeaseExpiryNotice(params: EtcdParams, faultStats: FaultStats): string {
  if (faultStats.lost + faultStats.blocked + faultStats.cut > 0) return 'messages were lost';
  const isSlow = (us: Micros): boolean => us * 10 > params.electionTimeoutUsMin;
  if (isSlow(faultStats.delayUsMax) || isSlow(faultStats.writeUsMax)) {
    return 'messages or disk writes were too slow for the Raft election timeout';
  }
  return '';
}
