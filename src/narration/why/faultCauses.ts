/** Finds the causes of a role that lie in a fault. The node itself cannot know them. */
import type { NodeId, NodeView } from '../../engine/protocol';
import { formatNode } from '../../lib/nodeNames';
import { listServers, needsQuorum } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import type { Cause } from './stepCauses';
import { getLeaderWord } from './stepCauses';

/** Tells whether something is so after a number of events. */
type Condition = (events: number) => boolean;

/** If the condition holds now, returns the text with the event since which it has. */
function findOnset(run: RunView, holds: Condition, text: string): Cause | null {
  if (!holds(run.playhead.event)) return null;
  const facts = getRunHistory(run).factsIn(0, run.playhead.event);
  const onset = facts.findLast(({ event }) => !holds(event));
  return { text, event: onset && run.trace.kind(onset.event) !== 'start' ? onset.event : null };
}

export function findStoppage(run: RunView, { id }: NodeView): Cause | null {
  const { up, paused, belief } = getRunHistory(run).node(id);
  const crash = findOnset(run, (at) => !up.after(at), 'It takes no part until it restarts.');
  const pause = findOnset(run, (at) => paused.after(at), 'It learns nothing until it resumes.');
  const cause = crash ?? pause;
  if (!cause?.event || belief.after(cause.event).leader !== id) return cause;
  return { ...cause, text: `It was the ${getLeaderWord(run)}. ${cause.text}` };
}

function hasHeard({ trace, playhead }: RunView, to: NodeId, from: NodeId, since: number): boolean {
  for (let event = since; event < playhead.event; event++) {
    const message = trace.kind(event) === 'deliver' ? trace.messageOf(event) : -1;
    if (message >= 0 && trace.sent(message).from === from && trace.sent(message).to === to)
      return true;
  }
  return false;
}

/** Says what has happened, without the node's knowing, since it took its leader in the event `since`. */
export function findMissedNews(
  run: RunView,
  { id, belief }: NodeView,
  since: number,
): Cause | null {
  const { leader } = belief;
  if (leader === null || !run.world.ids.includes(leader)) return null;
  const history = getRunHistory(run);
  // The clients of a coordination service do not talk to each other.
  const isDirect = listServers(run).length === 0;
  const findCut = (other: NodeId, text: string): Cause | null =>
    isDirect && other !== id ? findOnset(run, (at) => !history.canTalk(id, other, at), text) : null;
  const latest = history.believers
    .after(run.playhead.event)
    .findLast(({ node }) => history.isCandidate(node));
  if (isDirect && latest && latest.node !== leader && latest.since > since) {
    const rival = formatNode(latest.node);
    const cut = findCut(latest.node, `It cannot reach the new ${getLeaderWord(run)}, ${rival}.`);
    const text = `It has had no message from ${rival} since ${rival} took over.`;
    if (cut || !hasHeard(run, id, latest.node, latest.since))
      return cut ?? { text, event: latest.since };
  }
  const { up, paused, belief: own } = history.node(leader);
  // Some algorithms announce a winner before it knows.
  const hasLeft: Condition = (at) =>
    own.after(since + 1).leader === leader && own.after(at).leader !== leader;
  const name = formatNode(leader);
  return (
    findOnset(run, (at) => !up.after(at), `It has not noticed that ${name} crashed.`) ??
    findOnset(run, (at) => paused.after(at), `It has not noticed that ${name} is paused.`) ??
    findCut(leader, `It has not noticed that it cannot reach ${name}.`) ??
    findOnset(run, hasLeft, `It has not noticed that ${name} no longer leads.`)
  );
}

export function findMissingMajority(run: RunView, { id }: NodeView): Cause | null {
  const { algorithm, world, playhead } = run;
  const [voters = []] = algorithm.voters?.(world, id) ?? [world.candidates];
  if (!voters.includes(id) || !needsQuorum(algorithm) || listServers(run).length > 0) return null;
  const history = getRunHistory(run);
  const count = (at: number): number =>
    voters.filter((one) => {
      const { up, paused } = history.node(one);
      return one === id || (up.after(at) && !paused.after(at) && history.canTalk(id, one, at));
    }).length;
  const text = `It reaches only ${count(playhead.event)} of ${voters.length} voters, counting itself, which is not a majority.`;
  return findOnset(run, (at) => 2 * count(at) <= voters.length, text);
}
