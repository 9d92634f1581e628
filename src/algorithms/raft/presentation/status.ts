/**
 * Status captions for unusual conditions while Raft has a leader, such as a lost entry, a
 * membership change or a lagging log.
 */
import type { NodeId, TranslatablePhrase, WorldView } from '../../../engine/protocol';
import { isMember, isVoter } from '../protocol/configuration';
import { getLastIndex, getLastTerm } from '../protocol/log';
import { getMatchIndex } from '../protocol/progress';
import { knowsCommitIndex } from '../protocol/reads';
import type { RaftState } from '../protocol/types';

/**
 * A log counts as lagging when it is this many entries behind. A few entries are normally in
 * flight.
 */
const LAG_THRESHOLD = 5;

export const statusTexts = {
  'under.lost':
    '{{leader, Node}} is the leader. Its log is missing an entry that {{node, node}} has committed, so committed data has been lost.',
  'under.joint':
    '{{leader, Node}} is the leader. The membership is changing, so it needs majorities of both the old and the new voters.',
  'under.leaving':
    '{{leader, Node}} is the leader but no longer a voter. It will step down once the remaining voters have committed that change.',
  'under.wiped':
    '{{leader, Node}} is the leader and will not resend the acknowledged entries that {{node, node}} has lost. Remove {{node, node}} and add it again.',
  'under.reading':
    '{{leader, Node}} is the leader but cannot serve reads until it commits an entry from its own term. It is waiting for a write.',
  'under.behind':
    "{{leader, Node}} is the leader. {{node, Node}}'s log is {{count}} entries behind.",
  'under.snapshot':
    "{{leader, Node}} is the leader. {{node, Node}}'s log is {{count}} entries behind and needs a snapshot to catch up.",
  'under.learner':
    '{{leader, Node}} is the leader. {{node, Node}} is a learner, so it receives log entries but does not vote.',
  'under.outside':
    '{{leader, Node}} is the leader. {{node, Node}} is not a member of the cluster, so it does not vote.',
};

export function describeUnusualStatus(world: WorldView, leader: NodeId): TranslatablePhrase | null {
  const getState = (id: NodeId): RaftState => world.node(id).state as RaftState;
  const state = getState(leader);
  const { members, stable } = state;
  const createPhrase = (key: string, values = {}): TranslatablePhrase => ({
    key: `under.${key}`,
    values: { leader, ...values },
  });
  const others = world.candidates.filter((id) => id !== leader);
  const nodeWithLostCommit = others.find((id) => {
    const { commitIndex, stable: own } = getState(id);
    return own.currentTerm <= stable.currentTerm && commitIndex > getLastIndex(stable.log);
  });
  if (nodeWithLostCommit !== undefined) return createPhrase('lost', { node: nodeWithLostCommit });
  if (members.old !== null) return createPhrase('joint');
  if (!isVoter(members, leader)) return createPhrase('leaving');
  const hasOwnEntry = getLastTerm(stable.log) === stable.currentTerm;
  if (state.reading.length > 0 && !knowsCommitIndex(state) && !hasOwnEntry)
    return createPhrase('reading');
  for (const node of others.filter((id) => isMember(members, id))) {
    const { log, currentTerm } = getState(node).stable;
    const last = getLastIndex(log);
    // Once a later term has begun, another leader may have overwritten the entries.
    const hasLostEntries = getMatchIndex(state, node) > last && currentTerm <= stable.currentTerm;
    if (world.node(node).up && hasLostEntries) return createPhrase('wiped', { node });
    const count = getLastIndex(stable.log) - last;
    const isCompacted = (stable.snapshot?.index ?? 0) > last;
    if (count >= LAG_THRESHOLD)
      return createPhrase(isCompacted ? 'snapshot' : 'behind', { node, count });
  }
  const [learner] = members.learners.filter((id) => id !== leader);
  if (learner !== undefined) return createPhrase('learner', { node: learner });
  const outside = others.find((id) => world.node(id).up && !isMember(members, id));
  return outside === undefined ? null : createPhrase('outside', { node: outside });
}
