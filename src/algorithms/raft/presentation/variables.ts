/** A server's variables, as the Node panel lists them. */
import type { Json } from '../../../engine/protocol';
import { getListItem } from '../../../lib/collections/persistentList';
import { toRoundedMs } from '../../../lib/milliseconds';
import { listVariables } from '../../../sdk/styles';
import type { Variables } from '../../../sdk/styles';
import { getKnownMembers } from '../protocol/configuration';
import { getLastIndex } from '../protocol/log';
import type { Configuration, Log, LogEntry, RaftState, ServedRead } from '../protocol/types';

/** The number of log entries shown in the Node panel. */
const MAX_LISTED_ENTRIES = 12;

export function getVariables(s: RaftState): Variables {
  const { currentTerm, votedFor, log, snapshot } = s.stable;
  const stored = {
    currentTerm,
    votedFor,
    log: formatLog(log),
    ...(snapshot && { snapshot: snapshot.index }),
  };
  const volatile = {
    role: s.role,
    leaderHint: s.leaderHint,
    members: formatMembers(getKnownMembers(s)),
    commitIndex: s.commitIndex,
    lastApplied: s.lastApplied,
    machine: s.machine,
    ...((s.role === 'candidate' || s.role === 'precandidate') && { votes: s.votes }),
    ...(s.role === 'leader' && getLeaderVariables(s)),
    ...(s.reading.length > 0 && { reading: s.reading.map(({ key }) => key) }),
    ...(s.answered.length > 0 && { answered: s.answered.map(formatReadResult) }),
  };
  return [...listVariables(stored, { durable: true }), ...listVariables(volatile)];
}

function getLeaderVariables(s: RaftState) {
  return {
    nextIndex: s.nextIndex,
    matchIndex: s.matchIndex,
    ...(Object.keys(s.active).length > 0 && { active: s.active }),
    ...(s.round > 0 && { round: s.round, answeredRound: s.answeredRound }),
    ...(s.leaseUntilUs > 0 && { leaseUntil: toRoundedMs(s.leaseUntilUs) }),
    ...(s.transferee !== null && { transferee: s.transferee }),
  };
}

/**
 * Formats a configuration as `n1, n2, n3; learner n4`. A joint configuration lists the old voters
 * first.
 */
function formatMembers({ voters, old, learners }: Configuration): string {
  const now = old === null ? voters.join(', ') : `${old.join(', ')} and ${voters.join(', ')}`;
  return learners.length === 0 ? now : `${now}; learner ${learners.join(', ')}`;
}

/**
 * Formats a log entry's command, such as `x = 1` or `read x`. A command of a service that runs on
 * Raft looks like `n2: create`.
 */
function formatEntry(entry: LogEntry): string {
  if (entry.command === null) return '(no-op)';
  const op = JSON.parse(entry.command) as {
    put?: readonly [string, string];
    get?: string;
    op?: string;
    from?: string;
    members?: Configuration;
  };
  if (op.members !== undefined) return `members ${formatMembers(op.members)}`;
  if (op.put !== undefined) return `${op.put[0]} = ${op.put[1]}`;
  if (op.get !== undefined) return `read ${op.get}`;
  return op.op === undefined ? entry.command : [op.from, op.op].filter(Boolean).join(': ');
}

function formatLog(log: Log): Json {
  const from = Math.max(0, getLastIndex(log) - MAX_LISTED_ENTRIES);
  const lines: string[] = from > 0 ? [`... ${from} more`] : [];
  for (let i = from; i < getLastIndex(log); i++) {
    const entry = getListItem(log, i);
    if (entry !== undefined) lines.push(`${i + 1}: ${formatEntry(entry)} (term ${entry.term})`);
  }
  return lines;
}

function formatReadResult({ key, value, index }: ServedRead): string {
  return `${key} = ${value ?? 'no value'} (as of index ${index})`;
}
