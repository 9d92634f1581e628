/** The rows of a lock service's card: the lock, and below it the sessions. */
import type {
  Countdown,
  NodeDecoration,
  NodeId,
  RecordCardRow,
  Texts,
  WorldView,
} from '../../engine/protocol';
import { ABANDONED_ROW, DELETED_ROW } from './storePanel';

export const lockTexts: Texts = {
  'store.title': 'Record',
  'store.left': 'Time left',
  'store.empty': 'No sessions',
  'store.lock': 'Lock',
  'store.free': 'free',
  'store.lockDelay': 'lock-delay',
  'store.lockDelay.ended': 'ended',
  'store.heldBy': 'held by session {{session}}',
  'store.session': 'session {{session}}',
  'store.holdsLock': 'has lock',
  'belief.renews': 'renews its session',
  'belief.watches': 'watches the lock',
};

export const LOCK_HEADINGS = {
  title: { key: 'store.title' },
  columns: { owner: { key: 'store.holder' }, value: { key: 'store.left' }, hasBars: true },
} as const;

const LOCK_ROW_ID = 'lock';

export const WATCHES_LOCK: NodeDecoration = { kind: 'watchRow', row: LOCK_ROW_ID };

interface SessionRecord {
  readonly session: number;
  readonly client: NodeId;
}

interface LockDatabase {
  readonly sessions: readonly SessionRecord[];
  readonly lastSession: number;
  /** The session that holds the lock. */
  readonly holder: number | null;
}

/** The service's text `store.generation` names the counter. */
export function createLockRow(
  { sessions, holder }: LockDatabase,
  generation: number,
  lockDelay: Countdown | null,
): RecordCardRow {
  const row = {
    id: LOCK_ROW_ID,
    name: { key: 'store.lock' },
    ...(generation > 0 && { valueNote: { key: 'store.generation', values: { generation } } }),
    isShared: true,
  };
  const held = sessions.find(({ session }) => session === holder);
  if (held !== undefined) {
    const value = { key: 'store.heldBy', values: { session: held.session } };
    return { ...row, owner: held.client, status: 'leading', value };
  }
  const free = { ...row, owner: null, status: 'waiting' } as const;
  if (lockDelay === null) return { ...free, value: { key: 'store.free' } };
  return {
    ...free,
    countdown: lockDelay,
    value: { key: 'store.lockDelay.ended' },
    valueNote: { key: 'store.lockDelay' },
  };
}

/** Lists the open sessions and the ended ones that a client still believes in, in ID order. */
export function listSessionRows(
  world: WorldView,
  clients: readonly NodeId[],
  { sessions, lastSession, holder }: LockDatabase,
  getExpiry: (session: number) => Pick<RecordCardRow, 'countdown' | 'value'>,
): readonly RecordCardRow[] {
  const getOwnSession = (id: NodeId): number | null =>
    world.node(id).up
      ? ((world.node(id).state as { session?: number | null }).session ?? null)
      : null;
  const open = new Set(sessions.map(({ session }) => session));
  const ended = clients.flatMap((client) => {
    const session = getOwnSession(client);
    return session === null || session > lastSession || open.has(session)
      ? []
      : { session, client };
  });
  return [...sessions, ...ended]
    .sort((a, b) => a.session - b.session)
    .map(({ session, client: owner }): RecordCardRow => {
      const row = {
        id: String(session),
        name: { key: 'store.session', values: { session } },
        owner,
      };
      if (!open.has(session)) return { ...row, ...DELETED_ROW };
      return {
        ...row,
        status: 'waiting',
        ...(session === holder && { note: { key: 'store.holdsLock' } }),
        ...((getOwnSession(owner) ?? 0) > session && ABANDONED_ROW),
        ...getExpiry(session),
      };
    });
}
