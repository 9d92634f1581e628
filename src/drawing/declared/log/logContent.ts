/** Reads what the Log and Writes cards say at the playhead. Screen readers get the same as tables. */
import type {
  AcceptedRequest,
  ClientOperation,
  NodeId,
  ReplicationState,
  RequestJournal,
} from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { groupBy } from '../../../lib/collections/groupBy';
import { listToArray } from '../../../lib/collections/persistentList';
import { getJournal } from '../../../measure/sidePanels';
import type { LogRow } from '../../../session/logs/logGrid';
import { getReplication, readLogGrid } from '../../../session/logs/logGrid';
import type { RunView } from '../../../session/types';
import { oncePerEvent } from '../frameMemo';

export interface ServerRow extends LogRow, ReplicationState {
  /** The value in the server's state machine of the key that was written last, such as "x=1". */
  readonly applied: string;
}

export interface WriteRow {
  readonly command: string;
  readonly node: NodeId;
  /** Absent if the node has refused the write, or has not handled it. */
  readonly entry: Pick<AcceptedRequest, 'index' | 'term'> | undefined;
  readonly storedOn: string;
  /** True if the write is stored, but no server knows it to be committed. */
  readonly isAtRisk: boolean;
  readonly answer: 'OK' | 'No answer' | 'Unknown' | 'Refused';
}

export interface LogContent {
  readonly servers: readonly ServerRow[];
  readonly lastIndex: number;
  /** The live leader with the highest term. */
  readonly leader: ServerRow | undefined;
  /** Oldest first. */
  readonly writes: readonly WriteRow[];
}

const ANSWERS = { ok: 'OK', unknown: 'Unknown', none: 'No answer' } as const;

/** Returns a few characters for a cell, or none for an entry without a command. */
export function formatCommand(command: string | null | undefined): string {
  if (!command) return '';
  const op = JSON.parse(command) as ClientOperation | { readonly members: unknown };
  return 'put' in op ? op.put.join('=') : 'get' in op ? `read ${op.get}` : 'config';
}

function describeCopies(
  { index, term, command, node, answer }: AcceptedRequest,
  servers: readonly ServerRow[],
  leader: ServerRow | undefined,
  areDisksIdeal: boolean,
): Pick<WriteRow, 'storedOn' | 'isAtRisk'> {
  // Two leaders of one term, after a bug or a wiped disk, give different commands the same index and term.
  const hasEntry = (server: ServerRow): boolean =>
    server.getEntry(index)?.term === term && server.getCommand(index) === command;
  const hasCompacted = (server: ServerRow): boolean =>
    index <= server.snapshotIndex && !server.getEntry(index);
  const committed = servers.find((server) => server.getEntry(index)?.isCommitted);
  const isCommitted = answer === 'ok' || (committed !== undefined && hasEntry(committed));
  // A snapshot does not say which entries it replaced.
  if (!isCommitted && committed === undefined && servers.some(hasCompacted))
    return { storedOn: 'Index compacted', isAtRisk: false };
  const holders = servers
    .filter((server) => hasEntry(server) || (isCommitted && hasCompacted(server)))
    .map((server) => server.node);
  if (holders.length === 0)
    return { storedOn: areDisksIdeal ? 'Overwritten' : 'No copy left', isAtRisk: false };
  const receiver = servers.find((server) => server.node === node)!;
  const { voters, old } = (answer === undefined ? receiver : (leader ?? receiver)).members;
  // In a joint configuration, the group that is further from its majority decides.
  const [{ group, stored, needed }] = [voters, old ?? voters]
    .map((ids) => ({
      group: ids,
      stored: ids.filter((id) => holders.includes(id)).length,
      needed: Math.floor(ids.length / 2) + 1,
    }))
    .sort((a, b) => a.stored - a.needed - (b.stored - b.needed)) as [Tally, Tally];
  const count = `${stored} of ${group.length}`;
  if (isCommitted) return { storedOn: count, isAtRisk: false };
  const confirmed = group.filter(
    (id) => id === node || (getOwnProperty(receiver.matchIndex, id) ?? 0) >= index,
  ).length;
  const obstacles = [
    stored < needed && `, needs ${needed}`,
    leader !== undefined && leader.term > term && ', older term',
    answer === undefined && `, ${confirmed} confirmed`,
  ];
  return { storedOn: count + (obstacles.find(Boolean) || ''), isAtRisk: true };
}

interface Tally {
  readonly group: readonly NodeId[];
  readonly stored: number;
  readonly needed: number;
}

interface SentWrite {
  readonly put: readonly [key: string, value: string];
  readonly node: NodeId;
  readonly isRefused: boolean;
  readonly accepted: AcceptedRequest | undefined;
}

/** Pairs each write that a client has sent with its entry. A server handles its requests in order. */
function listSentWrites(run: RunView, { open, closed }: RequestJournal): readonly SentWrite[] {
  const facts = run.facts.filter(({ event }) => event < run.playhead.event);
  const refusals = new Map(
    facts.flatMap((one) =>
      one.fact === 'refused' ? [[`${one.node} ${one.index}`, one.why] as const] : [],
    ),
  );
  const entries = groupBy(
    [...listToArray(closed), ...open],
    ({ node, command }) => `${node} ${command}`,
  );
  return facts.flatMap((one) => {
    if (one.fact !== 'command') return [];
    const command = run.commands[one.index]?.command;
    if (command?.do !== 'request' || !('put' in command.op)) return [];
    const { op } = command;
    return one.targets.map((node) => {
      const why = refusals.get(`${node} ${one.index}`);
      // A server that crashes before it reads the request tells the client nothing.
      const isRefused = why !== undefined && why !== 'crashedFirst';
      const queue = why === undefined ? entries.get(`${node} ${JSON.stringify(op)}`) : [];
      return { put: op.put, node, isRefused, accepted: queue?.shift() };
    });
  });
}

/** Earlier writes are not listed, so that a long run stays fast. */
const MAX_WRITES = 32;

/** Returns null unless the algorithm describes its replication. */
export const readLogContent = oncePerEvent((run): LogContent | null => {
  const [replication, grid] = [getReplication(run.algorithm), readLogGrid(run)];
  if (replication === undefined || grid === null) return null;
  const journal = (getJournal(run) as RequestJournal | undefined) ?? replication.emptyJournal;
  const sent = listSentWrites(run, journal).slice(-MAX_WRITES);
  const key = sent.at(-1)?.put[0] ?? '';
  const servers = grid.rows.map((row): ServerRow => {
    const state = replication.read(run.world.node(row.node).state);
    const value = getOwnProperty(state.machine, key);
    return { ...state, ...row, applied: value === undefined ? '–' : `${key}=${value}` };
  });
  const [leader] = servers.filter(({ isLeader }) => isLeader).sort((a, b) => b.term - a.term);
  // Otherwise, an entry can also vanish in a crash or a wipe.
  const areDisksIdeal =
    !run.scenario.disk?.writeMs &&
    !run.facts.some(
      ({ fact, event }) => (fact === 'wiped' || fact === 'disk') && event < run.playhead.event,
    );
  const writes = sent.map(({ put, node, isRefused, accepted }): WriteRow => ({
    command: put.join('='),
    node,
    entry: accepted,
    ...(accepted
      ? describeCopies(accepted, servers, leader, areDisksIdeal)
      : { storedOn: '–', isAtRisk: false }),
    answer: isRefused ? 'Refused' : ANSWERS[accepted?.answer ?? 'none'],
  }));
  return { servers, lastIndex: grid.lastIndex, leader, writes };
});

/** Keeps the newest write, then the unanswered ones. A single place goes to an unanswered one. */
export function selectWrites(writes: readonly WriteRow[], count: number): readonly WriteRow[] {
  const rank = (write: WriteRow): number =>
    count > 1 && write === writes.at(-1)
      ? 2
      : Number(write.answer === 'No answer' && write.isAtRisk);
  const kept = writes.toSorted((a, b) => rank(a) - rank(b)).slice(-count);
  return writes.filter((write) => kept.includes(write));
}

/** Returns the index from which a leader sends to a server, or null if it sends it nothing. */
export function getNextIndex(leader: ServerRow | undefined, node: NodeId): number | null {
  if (leader === undefined) return null;
  const { voters, old, learners } = leader.members;
  const isMember = [voters, old ?? [], learners].some((ids) => ids.includes(node));
  return (isMember ? getOwnProperty(leader.nextIndex, node) : null) ?? null;
}
