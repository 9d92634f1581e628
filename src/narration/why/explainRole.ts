/** Answers "Why is this node in its role?" at the playhead, with the role and the first cause that applies. */
import type { NodeId, NodeView } from '../../engine/protocol';
import { formatNode } from '../../lib/nodeNames';
import { getClusterStatus } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import { compareTimeouts } from './compareTimeouts';
import { findMissedNews, findMissingMajority, findStoppage } from './faultCauses';
import type { Cause } from './stepCauses';
import { explainChange, findLoss, getLeaderWord, isCandidacy } from './stepCauses';

function describeRole(run: RunView, node: NodeView, word: string, isOwnView: boolean): string {
  const { leader } = node.belief;
  const article = /^[aeiou]/.test(word) ? 'an' : 'a';
  if (leader === null)
    return isCandidacy(run, node.role) ? `is ${article} ${word}` : `knows no ${getLeaderWord(run)}`;
  if (leader !== node.id) return `follows ${formatNode(leader)}`;
  const { stale, conflicting } = getClusterStatus(run);
  if (isOwnView || stale.includes(leader)) return 'believes that it leads';
  const rival = conflicting.includes(leader) && conflicting.find((one) => one !== leader);
  return rival ? `leads, and so does ${formatNode(rival)}` : `is the ${getLeaderWord(run)}`;
}

/** The role is a predicate. A node that has taken no step has no cause. */
function findAnswer(
  run: RunView,
  node: NodeView,
  isOwnView: boolean,
): [role: string, Cause | null] {
  const { id, up, belief } = node;
  const stoppage = isOwnView ? null : findStoppage(run, node);
  if (stoppage || !up) return [up ? 'is paused' : 'is down', stoppage];
  const { roles, texts } = run.algorithm.presentation;
  const word = texts.en[roles[node.role]?.word ?? ''] ?? node.role;
  // A service's server or client is not in the election, whatever it believes.
  const isOutside = !node.candidate;
  const role = isOutside
    ? word && `has the role “${word}”`
    : describeRole(run, node, word, isOwnView);
  const all = getRunHistory(run)
    .factsIn(0, run.playhead.event)
    .filter((one) => 'node' in one && one.node === id);
  const facts = all.slice(all.findLastIndex(({ fact }) => fact === 'up') + 1);
  const changes = belief.leader === null ? ['belief', 'role', 'attempt'] : ['belief'];
  const since = facts.findLast(({ fact }) =>
    (isOutside ? ['role'] : changes).includes(fact),
  )?.event;
  if (since === undefined) return [role, null];
  if (isOutside) return [role, explainChange(run, node, since)];
  const leads = belief.leader === id;
  const news = isOwnView ? null : findMissedNews(run, node, since);
  if (news) return [`still ${describeRole(run, node, word, true)}`, news];
  const minority =
    !isOwnView && (leads || belief.leader === null) && findMissingMajority(run, node);
  const loss = minority || (leads ? null : findLoss(run, node, facts, isOwnView));
  return [role, loss ?? explainChange(run, node, since)];
}

/** With `isOwnView`, it tells only what the node knows. Returns null for an actor without a role, such as a bank. */
export function explainRole(run: RunView, id: NodeId, isOwnView = false): Cause | null {
  const isCandidate = isCandidacy(run, run.world.node(id).role);
  const [role, cause] = findAnswer(run, run.world.node(id), isOwnView);
  const event = cause?.event ?? null;
  const isOwnStep = event !== null && run.trace.event(event).actor === id;
  const race = isCandidate && isOwnStep && !isOwnView ? compareTimeouts(run, event) : '';
  const text = `${formatNode(id, 'Node')} ${role}. ${cause?.text ?? ''} ${race}`.trim();
  return role === '' ? null : { text, event };
}
