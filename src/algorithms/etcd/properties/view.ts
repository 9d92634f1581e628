/** Reading a step of etcd as a checker needs it: plain states and messages, no handlers. */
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

/** The replica that stepped, or null if none did. */
export function storeOf(step: Step): Stepped<StoreState> | null {
  return readStepOfKind<StoreState>(step, 'replica');
}

/** The client that stepped, or null if none did. */
export function clientOf(step: Step): Stepped<ClientState> | null {
  return readStepOfKind<ClientState>(step, 'candidate');
}

export function paramsOf(step: Step): EtcdParams {
  return step.params as EtcdParams;
}

/** What the clock shows that this node goes by. */
export function nowOf(step: Step, node: NodeId): Micros {
  const { kind, clock } = step.world.node(node);
  return kind === 'replica' && paramsOf(step).wallClock ? clock.wallUs : clock.localUs;
}

/** What the step sent of one type; copies that a link makes are not counted. */
export const sends: SendFinder<EtcdMessages> = findSends;

/** The create revision of the first key of the election; null: there is none. */
export function headOf({ keys }: Database): number | null {
  return keys.find(({ key }) => key.startsWith('election/'))?.createRev ?? null;
}

export function hasKey({ keys }: Database, rev: number): boolean {
  return keys.some(({ createRev }) => createRev === rev);
}

export function stateOf(world: WorldView, client: NodeId): ClientState {
  return world.node(client).state as ClientState;
}

/** The clients that lead by their own belief. */
export function believers(world: WorldView): readonly NodeId[] {
  return world.candidates.filter((id) => world.node(id).up && stateOf(world, id).role === 'leader');
}

export function replicasOf(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => world.node(id).kind === 'replica');
}

export const DURABLE = 'No disk is wiped, so everything the servers have written survives a crash.';

/** Why a promise made to a disk is worth nothing in this run; empty if it is. */
export function forgotten({ wiped }: Ledger): string {
  return wiped > 0 ? 'a disk was wiped, so a server lost data that it had written' : '';
}

/**
 * Why a client may hear too late that its lease is over, or from a store leader that leads no more; empty if it
 * may not.
 */
export function lateNews(params: EtcdParams, ledger: Ledger): string {
  if (ledger.lost + ledger.blocked + ledger.cut > 0) return 'messages were lost';
  const isSlow = (us: Micros): boolean => us * 10 > params.electionTimeoutUsMin;
  if (isSlow(ledger.delayUsMax) || isSlow(ledger.writeUsMax)) {
    return 'messages or disk writes were too slow for the Raft election timeout';
  }
  return '';
}
