/** The znodes that ZooKeeper stores, and what each candidate believes about its own. */
import type {
  Deadline,
  LeaseDeadlines,
  NodeBelief,
  NodeDecoration,
  NodeId,
  RecordCardRow,
  StorePanel,
  WorldView,
} from '../../../engine/protocol';
import { formatZnode } from '../../../lib/formatZnode';
import {
  ABANDONED_ROW,
  DELETED_ROW,
  canReach,
  createStorePanel,
  describeEmptyStore,
  describeExpiry,
  describeLeaderBelief,
  describeQueuedBelief,
} from '../../shared/storePanel';
import { EMPTY_DATA_TREE, findZnode, hasSession } from '../protocol/dataTree';
import { findEnsembleLeader, findNewestDataTree } from '../protocol/effectiveLeader';
import type { ClientState, DataTree, Params, ServerState } from '../protocol/types';

/** Returns when the ensemble leader will expire the session, or null if it does not track it. */
export function findSessionExpiry(
  session: number | null,
  world: WorldView,
  leader: NodeId | null = findEnsembleLeader(world),
): Deadline | null {
  if (leader === null) return null;
  const { state, clock } = world.node(leader);
  const tracked = (state as ServerState).tracked.find((one) => one.session === session);
  if (tracked === undefined) return null;
  const aheadUs = (world.params as Params).wallClock ? clock.wallUs - clock.localUs : 0;
  return { untilUs: tracked.expireUs - aheadUs, clock: leader };
}

/** A tree that lags behind the znode's creation has not deleted it. */
function isDeleted(tree: DataTree, node: number | null): node is number {
  return node !== null && node < tree.counter && findZnode(tree, node) === undefined;
}

const nameRow = (node: number) => ({ id: String(node), name: formatZnode(node) });

function listRows(world: WorldView, tree: DataTree, leader: NodeId | null): RecordCardRow[] {
  // Expiry is rounded up to a tick.
  const { sessionTimeoutUs, tickUs } = world.params as Params;
  const rows = tree.nodes.map(({ node, owner, session }, place): RecordCardRow => {
    const { up, state } = world.node(owner);
    return {
      ...nameRow(node),
      owner,
      status: place === 0 ? 'leading' : 'waiting',
      ...(place === 0 && { note: { key: 'store.lowest' } }),
      ...(up && (state as ClientState).session !== session && ABANDONED_ROW),
      ...describeExpiry(findSessionExpiry(session, world, leader), sessionTimeoutUs + tickUs),
    };
  });
  for (const owner of world.candidates) {
    const { up, state } = world.node(owner);
    const { node, session, leads } = state as ClientState;
    if (!up || !isDeleted(tree, node)) continue;
    const isInSession = session !== null && hasSession(tree, session);
    const cause = { key: leads ? 'store.byOperator' : 'store.resigned' };
    const value = isInSession ? cause : DELETED_ROW.value;
    rows.push({ ...nameRow(node), owner, ...DELETED_ROW, value });
  }
  return rows.sort((a, b) => Number(a.id) - Number(b.id));
}

export function describeStore(world: WorldView): StorePanel {
  const tree = findNewestDataTree(world) ?? EMPTY_DATA_TREE;
  const leader = findEnsembleLeader(world);
  return createStorePanel(world, 'ZooKeeper', leader, {
    title: '/election',
    columns: { owner: { key: 'store.owner' }, value: { key: 'store.left' }, hasBars: true },
    rows: listRows(world, tree, leader),
    whenEmpty: describeEmptyStore(world, tree.zxid > 0),
  });
}

function describeBelief(s: ClientState, world: WorldView, node: NodeId): NodeBelief {
  const tree = findNewestDataTree(world) ?? EMPTY_DATA_TREE;
  const isConnected = s.link === 'connected';
  if (s.leads) {
    // A careful leader steps down when it disconnects, and any other when it gives up its session.
    const { careful, silenceUs, expiryUs } = world.node(node).params as Params;
    const wholeUs = careful && isConnected ? silenceUs : expiryUs;
    const until = { untilUs: s.heardUs + wholeUs, clock: node };
    const canRenew = isConnected && canReach(world, node, s.server);
    return describeLeaderBelief(
      world.node(node),
      { until, wholeUs },
      { isUngranted: isDeleted(tree, s.node), canRenew },
    );
  }
  if (!isConnected)
    return { note: { key: s.session === null ? 'belief.connects' : 'belief.reconnects' } };
  if (s.node === null) return { note: { key: 'belief.creates' } };
  if (s.asked.includes('delete')) return { note: { key: 'belief.resigns' } };
  const place = tree.nodes.findIndex((one) => one.node === s.node);
  return describeQueuedBelief(place, describeWatch(s, node, tree, world.params as Params));
}

/** A candidate that follows no leader names the candidate that it watches. */
function describeWatch(
  { watching, target }: ClientState,
  node: NodeId,
  tree: DataTree,
  { watchOnly }: Params,
): NodeBelief['note'] {
  if (watching === null) return { key: target === null ? 'belief.reads' : 'belief.setsWatch' };
  const owner = watchOnly ? findZnode(tree, watching)?.owner : undefined;
  if (owner === node) return { key: 'belief.watchesOld' };
  return owner === undefined
    ? { key: 'belief.watches', values: { znode: formatZnode(watching) } }
    : { key: 'belief.watchesOwner', values: { owner } };
}

export function getClientDecorations(
  s: ClientState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const found: NodeDecoration[] = [{ kind: 'belief', ...describeBelief(s, world, node) }];
  if (s.link === 'connected') found.push({ kind: 'tie', to: s.server, label: 'mark.tie' });
  if (s.watching !== null) found.push({ kind: 'watchRow', row: String(s.watching) });
  return found;
}

export function findSessionDeadlines(world: WorldView, node: NodeId): LeaseDeadlines | null {
  const { kind, state, params, timers } = world.node(node);
  const { session, link } = state as ClientState;
  if (kind !== 'client' || session === null) return null;
  // Pick the timer that limits how long the client trusts its session: the read timeout while
  // connected, or the session timeout while disconnected (if `careful` is off).
  const timer = link === 'connected' ? 'silence' : 'expiry';
  const isTrusted = timer === 'silence' || !(params as Params).careful;
  const holder =
    isTrusted && timers.some(({ name }) => name === timer) ? { timer, of: node } : null;
  const service = findSessionExpiry(session, world);
  return holder === null && service === null ? null : { holder, service };
}
