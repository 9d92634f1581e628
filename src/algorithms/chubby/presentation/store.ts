/** What a Chubby cell holds: the master lease, the lock and the sessions. */
import type {
  Countdown,
  Deadline,
  NodeId,
  RecordCardRow,
  StorePanel,
  WorldView,
} from '../../../engine/protocol';
import { LOCK_HEADINGS, createLockRow, listSessionRows } from '../../shared/lockRows';
import { getMajoritySize } from '../../shared/quorum';
import { DELETED_ROW, createStorePanel, describeExpiry } from '../../shared/storePanel';
import { findActiveMaster } from '../protocol/election';
import type { Database, DurableState, Params, ReplicaState } from '../protocol/types';
import { findBlockingLease } from './masterLease';

const getReplica = (world: WorldView, id: NodeId): ReplicaState =>
  world.node(id).state as ReplicaState;

/** Returns the newest database that a majority has reached. The master's own may be uncommitted. */
export function findCommittedDatabase(world: WorldView): Database {
  const copies = world.candidates
    .map((id) => world.node(id).durable as DurableState)
    .sort((a, b) => b.acceptedBallot - a.acceptedBallot || b.version - a.version);
  return copies[getMajoritySize(copies.length) - 1]!.database;
}

/** Returns the time at which a master's lease for a session expires. */
export function findSessionLeaseEnd(
  world: WorldView,
  master: NodeId | null,
  session: number | null,
): Deadline | null {
  if (master === null || !world.node(master).up) return null;
  const lease = getReplica(world, master).leases.find((one) => one.session === session);
  return lease === undefined ? null : { untilUs: lease.endUs, clock: master };
}

function createMasterRow(world: WorldView, master: NodeId | null): RecordCardRow {
  const { leaseUs } = world.params as Params;
  const row = {
    id: 'master',
    name: { key: 'store.master' },
    status: 'waiting',
    isShared: true,
  } as const;
  if (master !== null) {
    const until = { untilUs: getReplica(world, master).leaseEnd ?? 0, clock: master };
    return {
      ...row,
      owner: master,
      note: { key: 'store.lease' },
      ...describeExpiry(until, leaseUs),
    };
  }
  const old = findBlockingLease(world);
  if (old === null) return { ...row, owner: null, value: { key: 'store.noLease' } };
  const note = { key: 'store.notRenewed' };
  return { ...row, owner: old.of, note, ...describeExpiry(old.until, leaseUs) };
}

function findLockDelay(world: WorldView, master: NodeId | null): Countdown | null {
  const untilUs = master === null ? null : getReplica(world, master).freeAt;
  if (master === null || untilUs === null) return null;
  return { until: { untilUs, clock: master }, wholeUs: (world.params as Params).lockDelayUs };
}

/** Says what the master has decided about the lock, until a majority has stored it. */
function describeUncommitted(
  committed: Database,
  { holder, sessions }: Database,
): Pick<RecordCardRow, 'value'> {
  if (holder === committed.holder) return {};
  const client = sessions.find(({ session }) => session === holder)?.client;
  return {
    value:
      client === undefined
        ? { key: 'store.freeing' }
        : { key: 'store.granting', values: { client } },
  };
}

export function describeStore(world: WorldView): StorePanel {
  const master = findActiveMaster(world)?.leader ?? null;
  const database = findCommittedDatabase(world);
  const clients = world.ids.filter((id) => world.node(id).kind === 'client');
  const isServing = master !== null && getReplica(world, master).stage === 'open';
  const sessions = listSessionRows(world, clients, database, (session) => {
    const until = findSessionLeaseEnd(world, master, session);
    // The master drops an expired lease before the end of its session is committed.
    if (until === null && isServing) return { value: DELETED_ROW.value };
    return describeExpiry(until, (world.params as Params).sessionLeaseUs);
  });
  const lock = {
    ...createLockRow(database, database.generation, findLockDelay(world, master)),
    ...(isServing && describeUncommitted(database, getReplica(world, master).stable.database)),
  };
  return createStorePanel(world, 'Chubby', master, {
    ...LOCK_HEADINGS,
    rows: [createMasterRow(world, master), lock, ...sessions],
    whenEmpty: { key: 'store.empty' },
  });
}
