/** What is out of the ordinary under a leader of Raft: a lost entry, members that change, a log that is far behind. */
import type { NodeId, Phrase, WorldView } from '../../engine/protocol';
import { getOwn } from '../../lib/getOwn';
import { lastIndex, lastTerm } from './log';
import { belongs, isVoter } from './members';
import { knowsCommitted } from './reads';
import type { RaftState } from './types';

/** A few entries are on their way at any time; from so many on, a log is behind. */
const BEHIND = 5;

export const underLeaderTexts = {
  'under.lost':
    '{{leader}} leads. Its log lacks an entry that {{node}} has committed: what was promised is lost.',
  'under.joint':
    '{{leader}} leads. The members are changing: it needs a majority of the old ones and of the new ones.',
  'under.leaving':
    '{{leader}} leads, but is no longer a voter. It steps down once the remaining voters have committed that change.',
  'under.wiped':
    '{{leader}} leads. {{node}} has lost entries that it had acknowledged, so {{leader}} does not resend them. Remove {{node}} and add it again.',
  'under.reading':
    '{{leader}} leads, but cannot answer reads until it commits an entry of its own term. It is waiting for a write.',
  'under.behind': '{{leader}} leads. The log of {{node}} is {{count}} entries behind.',
  'under.snapshot':
    '{{leader}} leads. The log of {{node}} is {{count}} entries behind: only a snapshot can bring it up to date.',
  'under.learner': '{{leader}} leads. {{node}} is a learner: it is sent the log, but has no vote.',
  'under.outside': '{{leader}} leads. {{node}} is no member of its cluster, so it has no vote.',
};

export function underLeader(world: WorldView, leader: NodeId): Phrase | null {
  const stateOf = (id: NodeId): RaftState => world.node(id).state as RaftState;
  const state = stateOf(leader);
  const { members, stable, matchIndex } = state;
  const tell = (key: string, values = {}): Phrase => ({
    key: `under.${key}`,
    values: { leader, ...values },
  });
  const others = world.candidates.filter((id) => id !== leader);
  const robbed = others.find((id) => {
    const { commitIndex, stable: own } = stateOf(id);
    return own.currentTerm <= stable.currentTerm && commitIndex > lastIndex(stable.log);
  });
  if (robbed !== undefined) return tell('lost', { node: robbed });
  if (members.old !== null) return tell('joint');
  if (!isVoter(members, leader)) return tell('leaving');
  const hasOwnEntry = lastTerm(stable.log) === stable.currentTerm;
  if (state.reading.length > 0 && !knowsCommitted(state) && !hasOwnEntry) return tell('reading');
  for (const node of others.filter((id) => belongs(members, id))) {
    const { log, currentTerm } = stateOf(node).stable;
    const last = lastIndex(log);
    // In a later term, another leader may have overwritten the entries.
    const hasLostEntries =
      (getOwn(matchIndex, node) ?? 0) > last && currentTerm <= stable.currentTerm;
    if (world.node(node).up && hasLostEntries) return tell('wiped', { node });
    const count = lastIndex(stable.log) - last;
    const isCompacted = (stable.snapshot?.index ?? 0) > last;
    if (count >= BEHIND) return tell(isCompacted ? 'snapshot' : 'behind', { node, count });
  }
  const [learner] = members.learners.filter((id) => id !== leader);
  if (learner !== undefined) return tell('learner', { node: learner });
  const outside = others.find((id) => world.node(id).up && !belongs(members, id));
  return outside === undefined ? null : tell('outside', { node: outside });
}
