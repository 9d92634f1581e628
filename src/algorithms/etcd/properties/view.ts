/**
 * Reads the states and messages of an etcd step for the property checkers, without using the
 * handlers.
 */
import type {
  ClientState,
  Database,
  EtcdMessages,
  EtcdParams,
  StoreState,
} from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { Ledger } from '../../../properties/types';
import { findSends, readStepOfKind } from '../../../properties/steps';
import type { SendFinder, Stepped } from '../../../properties/steps';

/** Returns null unless the step ran on a server. */
export function storeOf(step: Step): Stepped<StoreState> | null {
  return readStepOfKind<StoreState>(step, 'replica');
}

/** Returns null unless the step ran on a client. */
export function clientOf(step: Step): Stepped<ClientState> | null {
  return readStepOfKind<ClientState>(step, 'candidate');
}

export function paramsOf(step: Step): EtcdParams {
  return step.params as EtcdParams;
}

/** Reads the node's monotonic clock, or a server's wall clock if `wallClock` is on. */
export function nowOf(step: Step, node: NodeId): Micros {
  const { kind, clock } = step.world.node(node);
  return kind === 'replica' && paramsOf(step).wallClock ? clock.wallUs : clock.localUs;
}

/** Returns the messages of one type that the step sent, excluding network duplicates. */
export const sends: SendFinder<EtcdMessages> = findSends;

/** Returns the create revision of the first election key, or null if there is none. */
export function headOf({ keys }: Database): number | null {
  return keys.find(({ key }) => key.startsWith('election/'))?.createRev ?? null;
}

export function hasKey({ keys }: Database, rev: number): boolean {
  return keys.some(({ createRev }) => createRev === rev);
}

export function stateOf(world: WorldView, client: NodeId): ClientState {
  return world.node(client).state as ClientState;
}

/** Returns the live clients that believe they are the leader. */
export function believers(world: WorldView): readonly NodeId[] {
  return world.candidates.filter((id) => world.node(id).up && stateOf(world, id).role === 'leader');
}

export function replicasOf(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => world.node(id).kind === 'replica');
}

export const DURABLE = 'No disk is wiped, so everything the servers have written survives a crash.';

/** Returns an explanation if a disk was wiped in this run, and an empty string otherwise. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, so a server lost data that it had written' : '';
}

/**
 * Explains why a client may learn of its lease's expiry too late or hear from a stale Raft leader.
 * Returns an empty string if neither can happen.
 */
export function lateNews(params: EtcdParams, ledger: Ledger): string {
  if (ledger.lost + ledger.blocked + ledger.cut > 0) return 'messages were lost';
  const isSlow = (us: Micros): boolean => us * 10 > params.electionTimeoutUsMin;
  if (isSlow(ledger.delayUsMax) || isSlow(ledger.writeUsMax)) {
    return 'messages or disk writes were too slow for the Raft election timeout';
  }
  return '';
}
