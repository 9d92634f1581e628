/** Follows each client request to its answer. The protocol sends no reply, so the answer is derived from the leader's state. */
import type {
  AcceptedRequest,
  NodeView,
  ReplicationPresentation,
  RequestJournal,
  Step,
} from '../../../engine/protocol';
import { appendToList, emptyList } from '../../../lib/collections/persistentList';
import { getEntry, getLastIndex } from '../protocol/log';
import type { RaftState } from '../protocol/types';

function findAnswer({ index, term }: AcceptedRequest, node: NodeView): AcceptedRequest['answer'] {
  if (!node.up) return 'none';
  const { stable, commitIndex, role } = node.state as RaftState;
  if (stable.currentTerm !== term) return 'unknown';
  // A sole voter advances commitIndex before its own copy is on disk.
  if (commitIndex >= index) return node.writingUntilUs === null ? 'ok' : undefined;
  return role === 'leader' ? undefined : 'unknown';
}

function record(journal: RequestJournal, step: Step): RequestJournal {
  const { event, node, before, after, world } = step;
  let { open, closed } = journal;
  if (event.kind === 'request' && node !== null) {
    const { log, currentTerm: term } = (after as RaftState).stable;
    const index = getLastIndex((before as RaftState).stable.log) + 1;
    const entry = getEntry(log, index);
    if (entry) open = [...open, { node, index, term, command: entry.command }];
  }
  for (const request of open) {
    if (node !== null && node !== request.node) continue;
    const answer = findAnswer(request, world.node(request.node));
    if (answer === undefined) continue;
    open = open.filter((one) => one !== request);
    closed = appendToList(closed, { ...request, answer });
  }
  return open === journal.open ? journal : { open, closed };
}

export const replication: ReplicationPresentation = {
  emptyJournal: { open: [], closed: emptyList() },
  record,
  read: ({ stable, commitIndex, machine, nextIndex, matchIndex, members }: RaftState) => ({
    term: stable.currentTerm,
    commitIndex,
    machine,
    nextIndex,
    matchIndex,
    members,
    getCommand: (index) => getEntry(stable.log, index)?.command,
  }),
};
