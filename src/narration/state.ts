/**
 * How things stand, in one sentence: who leads at an instant, who agrees, or why nobody does. Read from
 * the facts, so that it can be said of any instant of the run. Also each node in a few phrases.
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

/** Live candidates at an instant; those outside the cluster count only where nobody else is up. */
function liveAt(run: RunView, chronicle: Chronicle, us: Micros): readonly NodeId[] {
  const live = run.world.candidates.filter((id) => chronicle.node(id).up.at(us));
  const members = belonging(run, chronicle, us, live);
  return members.length === 0 ? live : members;
}

/** The state sentence at `us`, which must not lie beyond the frontier. */
export function stateSentence(run: RunView, us: Micros): Phrase {
  const chronicle = chronicleOf(run);
  const live = liveAt(run, chronicle, us);
  if (live.length === 0) return phrase('stateAllDown');
  const believers = chronicle.believers.at(us);
  const [first, second] = believers;
  if (first === undefined) return leaderless(run, chronicle, us, live);
  if (second !== undefined) {
    // The believers are at hand: there are at least two, so there is a sentence.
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

/** True if the node was seated in this attempt at some time until `us`. */
export function hasLed(run: RunView, node: NodeId, attempt: Attempt | null, us: Micros): boolean {
  return run.reigns.some(
    (reign) => reign.leader === node && reign.attempt === attempt && reign.fromUs <= us,
  );
}

/** One node believes it leads, without the mandate that would seat it. */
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
  // Nobody in its reach knows of a newer try: it has just won, and the news is on its way.
  const isNews = live.every((id) => {
    const other = chronicle.node(id).belief.at(us);
    return other.leader === node || (other.attempt ?? -1) < (attempt ?? 0);
  });
  if (isNews) return attemptPhrase(run, 'stateElected', attempt, { node });
  const count = live.filter((id) => chronicle.node(id).belief.at(us).leader === node).length;
  if (count === 1) return attemptPhrase(run, 'stateUnheardByAll', attempt, { node });
  return attemptPhrase(run, 'stateUnheard', attempt, { node, count, total });
}

/** True if somebody has tried in the election that is open. */
function isChoosing(run: RunView, chronicle: Chronicle, us: Micros): boolean {
  const events = run.trace.countAt(us);
  const open = run.elections.findLast(({ startEvent }) => startEvent < events);
  if (open === undefined || (open.endEvent !== null && open.endEvent < events)) return false;
  return chronicle.factsIn(open.startEvent, events).some(({ fact }) => fact === 'attempt');
}

/** What it takes to win, as a sentence. */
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
    // Who needs a service for it asks that for a session or for a look long before it asks for the lead.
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
 * One node at the playhead in a few short phrases: role, badge, whom it believes in, what keeps it
 * from acting. For the text twin and for accessible names, to be joined by commas.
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
  // A server that only hands out the lead follows nobody.
  const hasBelief = node.candidate || leader !== null;
  if (!hasBelief) return [...said, ...hindered(node)];
  if (leader === null) said.push(phrase('nodeKnowsNobody'));
  else if (leader === id) said.push(phrase('nodeThinksItLeads'));
  else said.push(phrase('nodeFollows', { leader }));
  return [...said, ...hindered(node)];
}

/** What keeps a node from acting, or from acting in time. */
function hindered(node: NodeView): readonly Phrase[] {
  const said: Phrase[] = [];
  if (node.paused) said.push(phrase('nodePaused'));
  else if (node.writingUntilUs !== null) said.push(phrase('nodeWriting'));
  const { ppm } = node.clock;
  const rate = String(Math.abs(ppm) / 10_000);
  if (ppm !== 0) said.push(phrase(ppm > 0 ? 'nodeClockFast' : 'nodeClockSlow', { rate }));
  return said;
}
