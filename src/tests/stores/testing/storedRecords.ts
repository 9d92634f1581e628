/** Reads what each service stores from the nodes' states, without any of the presentations' code. */
import type * as Chubby from '../../../algorithms/chubby/protocol/types';
import type * as Consul from '../../../algorithms/consul/protocol/types';
import type * as Etcd from '../../../algorithms/etcd/protocol/types';
import type * as Kubernetes from '../../../algorithms/kubernetes/protocol/types';
import {
  findNewestDataTree,
  findEnsembleLeader,
} from '../../../algorithms/zookeeper/protocol/effectiveLeader';
import type * as ZooKeeper from '../../../algorithms/zookeeper/protocol/types';
import type { Micros, NodeId, NodeView, RecordCardRow } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';

export interface ExpectedBar {
  /** In simulation time. */
  readonly endUs: Micros;
  readonly wholeUs: Micros;
  readonly isHatched?: boolean;
  /** A promise keeps running while its node is paused. */
  readonly isPromise?: boolean;
}

export interface ExpectedRow {
  readonly name: string;
  readonly owner: NodeId | null;
  readonly status: RecordCardRow['status'];
  readonly bar?: ExpectedBar | undefined;
  /** Part of another text in the row. */
  readonly text?: string;
}

export interface ExpectedStore {
  readonly rows: readonly ExpectedRow[];
  /** The bar that each node's label may have. A hatched one is required. */
  readonly bars: Readonly<Record<NodeId, ExpectedBar | undefined>>;
}

type Node<S> = Omit<NodeView, 'state'> & { readonly state: S };

function listLive<S>({ world }: RunView, ...kinds: readonly string[]): readonly Node<S>[] {
  return world.ids
    .map(world.node)
    .filter(({ up, kind }) => up && kinds.includes(kind)) as Node<S>[];
}

const findMax = <T>(items: readonly T[], rank: (item: T) => number): T | undefined =>
  items.toSorted((a, b) => rank(b) - rank(a))[0];

const mapNodes = <S>(nodes: readonly Node<S>[], read: (node: Node<S>) => ExpectedBar | undefined) =>
  Object.fromEntries(nodes.map((node) => [node.id, read(node)]));

const byName = (a: ExpectedRow, b: ExpectedRow): number =>
  a.name.localeCompare(b.name, 'en', { numeric: true });

/** Returns a function that converts a time on a node's clock to a bar. */
function readClocks({ world }: RunView) {
  return (
    node: Node<unknown> | undefined,
    localUs: Micros | null | undefined,
    wholeUs: Micros,
    isHatched = false,
  ): ExpectedBar | undefined => {
    if (node === undefined || typeof localUs !== 'number') return undefined;
    const endUs = world.us + (localUs - node.clock.localUs) / (1 + node.clock.ppm / 1e6);
    return { endUs, wholeUs, isHatched };
  };
}

function findRaftServers<S extends Etcd.ServerState | Consul.ServerState>(run: RunView) {
  const servers = listLive<S>(run, 'server', 'replica');
  const newest = findMax(servers, ({ state }) => state.applied)?.state;
  return {
    leader: findMax(
      servers.filter(({ state }) => state.role === 'leader'),
      ({ state }) => state.term,
    ),
    database: newest?.applied ? (newest.database as S['database']) : undefined,
  };
}

function readZooKeeper(run: RunView): ExpectedStore {
  const [toBar, params] = [readClocks(run), run.params as ZooKeeper.Params];
  const { nodes, counter } = findNewestDataTree(run.world)!;
  const leader = listLive<ZooKeeper.ServerState>(run, 'server', 'replica').find(
    ({ id }) => id === findEnsembleLeader(run.world),
  );
  const clients = listLive<ZooKeeper.ClientState>(run, 'client');
  const lost = clients.filter(
    ({ state }) =>
      (state.node ?? counter) < counter && nodes.every(({ node }) => node !== state.node),
  );
  const pad = (node: number | null): string => String(node).padStart(4, '0');
  const rows = nodes.map(({ node, owner, session }): ExpectedRow => ({
    name: pad(node),
    owner,
    status: nodes.some((other) => other.node < node) ? 'waiting' : 'leading',
    bar: toBar(
      leader,
      leader?.state.tracked.find((one) => one.session === session)?.expireUs,
      params.sessionTimeoutUs + params.tickUs,
    ),
  }));
  for (const { id, state } of lost)
    rows.push({ name: pad(state.node), owner: id, status: 'deleted' });
  const bars = mapNodes(
    clients.filter(({ state }) => state.leads),
    (node) => {
      const wholeUs =
        params.careful && node.state.link === 'connected' ? params.silenceUs : params.expiryUs;
      return toBar(node, node.state.heardUs + wholeUs, wholeUs, lost.includes(node));
    },
  );
  return { rows: rows.sort(byName), bars };
}

function readEtcd(run: RunView): ExpectedStore {
  const toBar = readClocks(run);
  const { leader, database } = findRaftServers<Etcd.ServerState>(run);
  const { keys = [], leases = [], revision = -1 } = database ?? {};
  const clients = listLive<Etcd.ClientState>(run, run.algorithm.candidates);
  const lost = clients.filter(
    ({ state: { rev } }) =>
      (rev ?? Infinity) <= revision && keys.every((key) => key.createRev !== rev),
  );
  const rows = keys.map(({ createRev, owner, lease }): ExpectedRow => ({
    name: `key ${createRev}`,
    owner,
    status: keys.some((other) => other.createRev < createRev) ? 'waiting' : 'leading',
    bar: toBar(
      leader,
      leader?.state.expiries.find((one) => one.lease === lease)?.endUs,
      leases.find((one) => one.lease === lease)!.ttlUs,
    ),
  }));
  for (const { id, state } of lost)
    rows.push({ name: `key ${state.rev}`, owner: id, status: 'deleted' });
  const bars = mapNodes(
    clients.filter(({ role }) => role === 'leader'),
    (node) => toBar(node, node.state.leaseEnd, node.state.leaseLengthUs, lost.includes(node)),
  );
  return { rows: rows.sort(byName), bars };
}

function listLockRows(
  { sessions, lastSession }: Consul.Database | Chubby.Database,
  lock: { readonly session: number | null | undefined; readonly delay: ExpectedBar | undefined },
  clients: readonly Node<{ readonly session: number | null }>[],
  getBar: (session: number) => ExpectedBar | undefined,
): readonly ExpectedRow[] {
  const owner = sessions.find(({ session }) => session === lock.session)?.client ?? null;
  const rows = sessions.map(({ session, client }): ExpectedRow => ({
    name: `session ${session}`,
    owner: client,
    status: 'waiting',
    bar: getBar(session),
  }));
  for (const { id, state } of clients) {
    if (
      (state.session ?? Infinity) <= lastSession &&
      sessions.every(({ session }) => session !== state.session)
    )
      rows.push({ name: `session ${state.session}`, owner: id, status: 'deleted' });
  }
  return [
    {
      name: 'Lock',
      owner,
      ...(owner ? { status: 'leading' } : { status: 'waiting', bar: lock.delay }),
    },
    ...rows.sort(byName),
  ];
}

function readConsul(run: RunView): ExpectedStore {
  const [toBar, { ttlUs, lockDelayUs, retryUs }] = [readClocks(run), run.params as Consul.Params];
  const { leader, database } = findRaftServers<Consul.ServerState>(run);
  const clients = listLive<Consul.ClientState>(run, run.algorithm.candidates);
  const lock = {
    session: database?.key?.session,
    delay: toBar(leader, leader?.state.freeAt, lockDelayUs),
  };
  const getBar = (session: number) =>
    toBar(leader, leader?.state.timers.find((one) => one.session === session)?.endUs, 2 * ttlUs);
  const bars = mapNodes(clients, (node) => {
    const { role, session, sessionEnd } = node.state;
    if (role === 'leader')
      return toBar(node, sessionEnd, ttlUs, database && lock.session !== session);
    const retry = node.timers.find(({ name }) => name === 'retry');
    return retry && { endUs: retry.dueUs, wholeUs: retryUs };
  });
  return { rows: database ? listLockRows(database, lock, clients, getBar) : [], bars };
}

function readKubernetes(run: RunView): ExpectedStore {
  const [toBar, { leaseUs, actUs }] = [readClocks(run), run.params as Kubernetes.Params];
  const { record, resourceVersion } = run.world.node('s1').durable as Kubernetes.Store;
  const bars = mapNodes(
    listLive<Kubernetes.CandidateState>(run, run.algorithm.candidates),
    (node) => {
      const { leading, deadline, identity, observedTime } = node.state;
      return leading
        ? toBar(node, deadline, actUs, record?.holder !== identity)
        : toBar(node, observedTime && observedTime + leaseUs, leaseUs);
    },
  );
  if (record === null) return { rows: [], bars };
  const owner = record.holder?.match(/^n\d+/)?.[0] ?? null;
  const [name, text] = [`version ${resourceVersion}`, String(record.leaderTransitions)];
  return { rows: [{ name, owner, status: owner ? 'leading' : 'waiting', text }], bars };
}

/** Lists the running promises, the longest first. */
function listPromises(run: RunView) {
  return listLive<Chubby.ReplicaState>(run, run.algorithm.candidates)
    .map((node) => ({
      owner: node.state.promisedTo,
      leftUs: (node.state.promiseUntil ?? 0) - node.clock.localUs,
      bar: readClocks(run)(node, node.state.promiseUntil, (run.params as Chubby.Params).leaseUs),
    }))
    .filter(({ leftUs }) => leftUs > 0)
    .sort((a, b) => b.leftUs - a.leftUs);
}

/** A former master's lease lasts until a majority is free to vote. */
function readPromisedLease(run: RunView): Pick<ExpectedRow, 'owner' | 'bar'> {
  const [live, promises] = [listLive<Chubby.ReplicaState>(run, 'replica'), listPromises(run)];
  const last = promises[live.length - (run.world.candidates.length >> 1) - 1];
  const isElection =
    promises.some(({ owner }) => owner !== last?.owner) ||
    live.some(({ id, state }) => id === last?.owner && state.role === 'candidate');
  return last && !isElection ? last : { owner: null };
}

/** Returns the row that each replica would have. The card shows at most two. */
export function readChubbyVoting(run: RunView): ExpectedStore {
  const [toBar, { leaseUs, marginPpm }] = [readClocks(run), run.params as Chubby.Params];
  const live = listLive<Chubby.ReplicaState>(run, run.algorithm.candidates);
  const wholeUs = leaseUs * (1 - marginPpm / 1e6);
  const rows = run.world.candidates.map((owner, _, all): ExpectedRow => {
    const node = live.find(({ id }) => id === owner);
    const { role, leaseEnd, sentUs = 0 } = node?.state ?? {};
    const bar =
      role === 'master' || role === 'candidate'
        ? toBar(node, leaseEnd ?? sentUs + wholeUs, wholeUs, role === 'candidate')
        : listPromises(run).filter((one) => one.owner === owner)[(all.length >> 1) - 1]?.bar;
    if (role === 'replica' || (bar?.endUs ?? 0) <= run.world.us)
      return { name: owner, owner, status: 'deleted' };
    return { name: owner, owner, status: role === 'master' ? 'leading' : 'waiting', bar };
  });
  const bars = mapNodes(live, (node) => {
    const bar = toBar(node, node.state.promiseUntil ?? node.state.waitUntil, leaseUs);
    return bar && { ...bar, isPromise: true };
  });
  return { rows, bars };
}

function readChubby(run: RunView): ExpectedStore {
  const [toBar, params] = [readClocks(run), run.params as Chubby.Params];
  const masters = listLive<Chubby.ReplicaState>(run, 'replica').filter(
    ({ state, clock }) => state.role === 'master' && clock.localUs < (state.leaseEnd ?? 0),
  );
  const master = findMax(masters, ({ state }) => state.ballot);
  const disks = run.world.candidates.map((id) => run.world.node(id).durable as Chubby.DurableState);
  const rank = ({ acceptedBallot, version }: Chubby.DurableState): number =>
    acceptedBallot * 1e6 + version;
  const committed = disks.filter(
    (disk) => 2 * disks.filter((other) => rank(other) >= rank(disk)).length > disks.length,
  );
  const { database } = findMax(committed, rank)!;
  const clients = listLive<Chubby.ClientState>(run, 'client');
  const lock = {
    session: database.holder,
    delay: toBar(master, master?.state.freeAt, params.lockDelayUs),
  };
  const rows = listLockRows(database, lock, clients, (session) =>
    toBar(
      master,
      master?.state.leases.find((one) => one.session === session)?.endUs,
      params.sessionLeaseUs,
    ),
  );
  const bars = mapNodes(clients, (node) => {
    const { status, graceEnd, leaseEnd, holds, session } = node.state;
    if (status === 'jeopardy') return toBar(node, graceEnd, params.graceUs);
    return toBar(
      node,
      holds && leaseEnd,
      params.sessionLeaseUs,
      database.holder !== session || database.generation !== holds,
    );
  });
  const lease = master
    ? { owner: master.id, bar: toBar(master, master.state.leaseEnd, params.leaseUs) }
    : readPromisedLease(run);
  return { rows: [{ name: 'Master', status: 'waiting', ...lease }, ...rows], bars };
}

export const STORE_READERS = {
  zookeeper: readZooKeeper,
  etcd: readEtcd,
  consul: readConsul,
  kubernetes: readKubernetes,
  chubby: readChubby,
} as const;
