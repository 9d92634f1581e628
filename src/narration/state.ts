/**
 * Describes the state of the cluster in one sentence: the leader and who follows it, or why there
 * is none. Uses recorded facts, so it works for any time in the run. Also describes individual
 * nodes.
 */
import type { Attempt, NodeId, NodeView, Phrase, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import { ledApart } from './apart';
import { attemptPhrase } from './attempts';
import { chronicleOf } from './chronicle';
import type { Believer, Chronicle } from './chronicle';
import { rivalsAfter } from './rivals';
import { allVote, belonging } from './members';
import { serversOf } from './service';
import { NAMESPACE, list, phrase, word } from './words';

/** Returns the candidates that are up at `us`. Nonmembers are included only if no member is up. */
function liveAt(run: RunView, chronicle: Chronicle, us: Micros): readonly NodeId[] {
  const live = run.world.candidates.filter((id) => chronicle.node(id).up.at(us));
  const members = belonging(run, chronicle, us, live);
  return members.length === 0 ? live : members;
}

/** Describes the cluster at `us`, which must not be beyond the frontier. */
export function stateSentence(run: RunView, us: Micros): Phrase {
  const chronicle = chronicleOf(run);
  const live = liveAt(run, chronicle, us);
  if (live.length === 0) return phrase('stateAllDown');
  const believers = chronicle.believers.at(us);
  const [first, second] = believers;
  if (first === undefined) return leaderless(run, chronicle, us, live);
  if (second !== undefined) {
    // At least two nodes claim leadership here, so the fallback phrase is never used.
    return rivalsAfter(run, run.trace.countAt(us)) ?? phrase('stateNobody');
  }
  const isSeated = chronicle.seats.at(us).some(({ node }) => node === first.node);
  return isSeated ? led(run, chronicle, us, live, first) : unheard(run, chronicle, us, live, first);
}

function led(
  run: RunView,
  chronicle: Chronicle,
  us: Micros,
  live: readonly NodeId[],
  believer: Believer,
): Phrase {
  const { node, attempt } = believer;
  const tell = (key: string, values = {}): Phrase =>
    attemptPhrase(run, key, attempt, { node, ...values });
  if (chronicle.node(node).paused.at(us)) return tell('statePausedLeader');
  if (run.world.candidates.length === 1) {
    const { leadsBy } = run.algorithm.face;
    return leadsBy ? phrase('leadsBy', { node, why: word(leadsBy) }) : tell('stateAlone');
  }
  const up = run.world.candidates.filter((id) => chronicle.node(id).up.at(us));
  const apart = ledApart(run, believer, up, run.trace.countAt(us));
  if (apart !== null) return apart;
  const others = live.filter((id) => chronicle.node(id).belief.at(us).leader !== node);
  if (others.length === 1) return tell('stateAllButOne', { other: others[0] ?? '' });
  if (others.length > 1) return tell('stateAllBut', { others: list(others) });
  if (chronicle.cuts.at(us).size > 0) return tell('stateAgreedCut');
  const isWhole = live.length === belonging(run, chronicle, us, run.world.candidates).length;
  return tell(isWhole ? 'stateAgreed' : 'stateAgreedUp');
}

/** Returns true if the node was the established leader in this attempt at any time up to `us`. */
export function hasLed(run: RunView, node: NodeId, attempt: Attempt | null, us: Micros): boolean {
  return run.reigns.some(
    (reign) => reign.leader === node && reign.attempt === attempt && reign.fromUs <= us,
  );
}

/** Describes a node that believes it is the leader but does not satisfy the leadership rule. */
function unheard(
  run: RunView,
  chronicle: Chronicle,
  us: Micros,
  live: readonly NodeId[],
  { node, attempt }: Believer,
): Phrase {
  const total = run.world.candidates.length;
  const needed = Math.floor(total / 2) + 1;
  const reached = chronicle.reach(node, run.trace.countAt(us));
  if (run.algorithm.mandate === 'majority' && reached < needed && allVote(run)) {
    return attemptPhrase(run, 'stateMinority', attempt, { node, reached, total, needed });
  }
  if (run.algorithm.mandate === 'majority' && hasLed(run, node, attempt, us)) {
    return attemptPhrase(run, 'stateLostMajority', attempt, { node });
  }
  if (run.algorithm.mandate === 'granted') {
    return phrase(serversOf(run).length > 0 ? 'stateUnbacked' : 'stateLapsed', { node });
  }
  // If no other live node knows of an equal or newer attempt, this node has just won and its
  // announcement is still in flight.
  const isNews = live.every((id) => {
    const other = chronicle.node(id).belief.at(us);
    return other.leader === node || (other.attempt ?? -1) < (attempt ?? 0);
  });
  if (isNews) return attemptPhrase(run, 'stateElected', attempt, { node });
  const count = live.filter((id) => chronicle.node(id).belief.at(us).leader === node).length;
  if (count === 1) return attemptPhrase(run, 'stateUnheardByAll', attempt, { node });
  return attemptPhrase(run, 'stateUnheard', attempt, { node, count, total });
}

/** Returns true if some node has started an attempt in the election that is open at `us`. */
function isChoosing(run: RunView, chronicle: Chronicle, us: Micros): boolean {
  const events = run.trace.countAt(us);
  const open = run.elections.findLast(({ startEvent }) => startEvent < events);
  if (open === undefined || (open.endEvent !== null && open.endEvent < events)) return false;
  return chronicle.factsIn(open.startEvent, events).some(({ fact }) => fact === 'attempt');
}

/** Returns the sentence that explains how a candidate wins the election. */
function toWin(run: RunView): string {
  if ('toWin' in run.algorithm.face.texts.en) return word('toWin');
  return word(`${NAMESPACE}:${serversOf(run).length > 0 ? 'serversDecide' : 'undecided'}`);
}

function leaderless(
  run: RunView,
  chronicle: Chronicle,
  us: Micros,
  live: readonly NodeId[],
): Phrase {
  const { roles } = run.algorithm.face;
  const standing = live.filter((id) => {
    const glyph = roles[chronicle.node(id).role.at(us)]?.glyph;
    return glyph === 'hand' || glyph === 'electing';
  });
  if (standing.length > 0) {
    const key = standing.length === 1 ? 'stateCandidate' : 'stateCandidates';
    return phrase(key, { nodes: list(standing), how: toWin(run) });
  }
  const leaders = new Set<NodeId>();
  for (const id of live) {
    const { leader } = chronicle.node(id).belief.at(us);
    if (leader !== null) leaders.add(leader);
  }
  const [leader] = leaders;
  if (leader === undefined) {
    if (isChoosing(run, chronicle, us)) return phrase('stateChoosing', { how: toWin(run) });
    // Clients of a coordination service open a session or read its state long before they request
    // leadership, so avoid saying that nothing has started.
    return phrase(run.algorithm.face.layout === 'tiers' ? 'stateVacant' : 'stateNobody');
  }
  if (leaders.size > 1) return phrase('stateStale', { leaders: list([...leaders]) });
  const faithful = live.filter((id) => chronicle.node(id).belief.at(us).leader === leader);
  const nodes = list(faithful);
  const isUp = chronicle.node(leader).up.at(us);
  if (faithful.length === 1) {
    return phrase(isUp ? 'stateOneBelieves' : 'stateOneBelievesDown', { node: nodes, leader });
  }
  return phrase(isUp ? 'stateSomeBelieve' : 'stateSomeBelieveDown', { nodes, leader });
}

/**
 * Describes a node at the playhead as short phrases to be joined with commas: its role, badge,
 * believed leader and any impairments. Used for the text alternative and accessible names.
 */
export function describeNode(run: RunView, id: NodeId): readonly Phrase[] {
  const node = run.world.node(id);
  if (!node.up) return [phrase('nodeDown')];
  const { face } = run.algorithm;
  const said: Phrase[] = [];
  const role = face.roles[node.role];
  if (role !== undefined) said.push(phrase('nodeRole', { role: word(role.word) }));
  const badge = (face.kinds?.[node.kind]?.badge ?? face.badge)(node.state);
  if (badge !== null) {
    said.push(phrase('nodeBadge', { word: word(badge.word), value: badge.value }));
  }
  const { leader } = node.belief;
  // A server that only grants leadership has no leader to follow.
  const hasBelief = node.candidate || leader !== null;
  if (!hasBelief) return [...said, ...hindered(node)];
  if (leader === null) said.push(phrase('nodeKnowsNobody'));
  else if (leader === id) said.push(phrase('nodeThinksItLeads'));
  else said.push(phrase('nodeFollows', { leader }));
  return [...said, ...hindered(node)];
}

/** Describes conditions that stop or delay a node: a pause, a disk write or clock drift. */
function hindered(node: NodeView): readonly Phrase[] {
  const said: Phrase[] = [];
  if (node.paused) said.push(phrase('nodePaused'));
  else if (node.writingUntilUs !== null) said.push(phrase('nodeWriting'));
  const { ppm } = node.clock;
  const rate = String(Math.abs(ppm) / 10_000);
  if (ppm !== 0) said.push(phrase(ppm > 0 ? 'nodeClockFast' : 'nodeClockSlow', { rate }));
  return said;
}
