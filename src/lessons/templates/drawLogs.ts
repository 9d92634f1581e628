/** Draws initial logs that a real cluster can reach. */
import type { NodeId } from '../../engine/protocol';
import type { RandomStream } from '../../lib/seededRandomStream';
import { createLogsFromZxids } from '../../scenario/exercise/parseLogs';
import { drawItems } from './randomChoices';

type Log = readonly number[];
export type Logs = { readonly [node: NodeId]: Log };

/** Raft's election restriction. */
function isAtLeastAsUpToDate(log: Log, other: Log): boolean {
  const difference = (log.at(-1) ?? 0) - (other.at(-1) ?? 0);
  return difference === 0 ? log.length >= other.length : difference > 0;
}

const canWin = (log: Log, logs: readonly Log[]): boolean =>
  2 * logs.filter((other) => isAtLeastAsUpToDate(log, other)).length > logs.length;

/**
 * Plays out a short history of Raft. In each term, a server that a majority would vote for appends
 * entries and replicates some of its log, so log matching and leader completeness hold.
 */
export function drawRaftLogs(stream: RandomStream, ids: readonly NodeId[]): Logs {
  const first = stream.between(1, 2);
  let logs: readonly Log[] = ids.map(() => Array.from({ length: first }, () => 1));
  let term = 0;
  for (let leaders = stream.between(3, 4); leaders > 0; leaders--) {
    // A split vote leaves a term without entries.
    term += term > 0 && stream.draw() < 0.25 ? 2 : 1;
    const before = logs;
    const electable = [...before.keys()].filter((at) => canWin(before[at] as Log, before));
    const [leader = 0] = drawItems(stream, electable, 1);
    const own = [
      ...(before[leader] as Log),
      ...Array.from({ length: stream.between(1, 3) }, () => term),
    ];
    logs = before.map((log, at) => {
      if (at === leader) return own;
      if (stream.draw() < 0.6) return log;
      const sent = own.slice(0, own.length - stream.between(0, 2));
      // A follower drops entries only if they conflict with the ones that it receives.
      return sent.every((entry, index) => log[index] === entry) ? log : sent;
    });
  }
  return Object.fromEntries(ids.map((id, at) => [id, logs[at] as Log]));
}

/**
 * Draws a history after which `leader` leads: either still in the history's last term, or in a new
 * term of which it has no entry yet. Some followers have already caught up with it.
 */
export function drawLeaderLogs(
  stream: RandomStream,
  ids: readonly NodeId[],
  leader: NodeId,
): { readonly logs: Logs; readonly terms: { readonly [node: NodeId]: number } } {
  const history = drawRaftLogs(stream, ids);
  const all = ids.map((id) => history[id] as Log);
  const newest = all.reduce((best, log) => (isAtLeastAsUpToDate(best, log) ? best : log));
  const isNewTerm = stream.draw() < 0.3;
  const [own = newest] = isNewTerm
    ? drawItems(
        stream,
        all.filter((log) => canWin(log, all)),
        1,
      )
    : [];
  const others = all.toSpliced(all.indexOf(own), 1);
  const followers = ids.filter((id) => id !== leader);
  const drawLog = (id: NodeId): Log => {
    if (id === leader) return own;
    const log = others[followers.indexOf(id)] as Log;
    // Without a conflict, a longer log keeps its extra entries.
    return stream.draw() < 0.25 && !own.every((term, at) => log[at] === term) ? own : log;
  };
  const term = (newest.at(-1) ?? 0) + Number(isNewTerm);
  return {
    logs: Object.fromEntries(ids.map((id) => [id, drawLog(id)])),
    terms: { [leader]: term },
  };
}

/**
 * Draws each ZooKeeper server's last zxid. A majority has joined the newest epoch. The others may
 * still be in the previous one, often with a higher counter.
 */
export function drawZxidLogs(stream: RandomStream, ids: readonly NodeId[]): Logs {
  const epoch = stream.between(2, 6);
  const behind = drawItems(stream, ids, stream.between(0, Math.floor((ids.length - 1) / 2)));
  const counter = stream.between(1, 3);
  const drawZxid = (id: NodeId) =>
    behind.includes(id)
      ? { epoch: epoch - 1, counter: stream.between(4, 6) }
      : { epoch, counter: counter + stream.between(0, 2) };
  return createLogsFromZxids(Object.fromEntries(ids.map((id) => [id, drawZxid(id)])));
}
