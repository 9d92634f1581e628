/**
 * Properties G1 and G5: the rules that every ring node must follow under any fault. Each step is
 * checked against its states and messages, not against the rules that the handler reports.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { breach, stateless } from '../../../properties/history';
import type { Breach, Property, RunFacts } from '../../../properties/types';
import { began, handled, isAnnouncement, paramsOf, sent, stepped } from './view';
import type { Stepped } from './view';

type Rank = RunFacts['rank'];

/**
 * True if the node's own message has returned after a full lap, which entitles the node to announce
 * a leader.
 */
function comesBack(step: Step, { node, before }: Stepped, rank: Rank): boolean {
  const message = handled(step);
  if (message === null) return false;
  const own = rank(node);
  switch (paramsOf(step).variant) {
    case 'list':
      return message.type === 'ELECTION' && message['initiator'] === node;
    case 'hirschberg-sinclair':
      return message.type === 'PROBE' && message['id'] === own;
    case 'peterson':
      return (
        message.type === 'ELECTION' &&
        message['second'] === false &&
        message['id'] === (before.tid ?? own)
      );
    default:
      return message.type === 'ELECTION' && message['id'] === own;
  }
}

/** A node may announce a leader only after its own message has traveled around the ring. */
function announces(step: Step, seen: Stepped, rank: Rank): Breach | null {
  const message = handled(step);
  if (message !== null && isAnnouncement(message)) return null;
  // A resend after an ACK timeout is not a new announcement.
  if (step.event.kind === 'timer' && step.event.timer?.name === 'ackWait') return null;
  const announced = sent(step).find(isAnnouncement);
  // The current leader may repeat its announcement.
  const leads = seen.before.leader === seen.node && seen.after.leader === seen.node;
  if (announced === undefined || leads || comesBack(step, seen, rank)) return null;
  return breach(step, `${seen.node} announced a coordinator before its own message had returned`, [
    seen.node,
  ]);
}

/** In the list variant, the announced leader must be the top-ranked node on the list. */
function namesBest(step: Step, { node }: Stepped, rank: Rank): Breach | null {
  const { variant, winner } = paramsOf(step);
  const announced = variant === 'list' ? sent(step).find(isAnnouncement) : undefined;
  if (announced === undefined || step.message?.type !== 'ELECTION') return null;
  const list = announced['list'] as readonly NodeId[];
  const leader = announced['leader'] as NodeId;
  const better = list.find((one) =>
    winner === 'max' ? rank(one) > rank(leader) : rank(one) < rank(leader),
  );
  if (better === undefined) return null;
  return breach(
    step,
    `${node} announced ${leader} as coordinator even though ${better} is on the list and outranks it`,
    [node],
  );
}

/**
 * A node may become the leader only if it won, was announced, is the scenario's initial leader, or
 * found no other live node.
 */
function comesToLead(step: Step, seen: Stepped, rank: Rank): Breach | null {
  const { node, before, after } = seen;
  if (after.leader !== node || before.leader === node) return null;
  const message = handled(step);
  const isNamed =
    message !== null &&
    isAnnouncement(message) &&
    (message['leader'] === node || message['id'] === rank(node));
  const isAlone = step.event.kind === 'timer' || step.event.kind === 'start';
  if (isNamed || isAlone || comesBack(step, seen, rank)) return null;
  // A manually triggered event is reported as a command, and has no message if it is a timeout.
  if (step.event.kind === 'command' && message === null) return null;
  return breach(step, `${node} became the coordinator before its ID had returned`, [node]);
}

export const wonByReturn: Property = {
  id: 'G1',
  kind: 'MUST',
  claim:
    'A coordinator is announced only after its ID, or the list, has traveled all the way around the ring.',
  assumes: '',
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Correctness',
  start: ({ rank }) =>
    stateless((step) => {
      const seen = stepped(step);
      if (seen === null) return null;
      return (
        announces(step, seen, rank) ?? namesBest(step, seen, rank) ?? comesToLead(step, seen, rank)
      );
    }),
};

/** A competing node must not forward an ID that is worse than its own. */
function passesWorse(step: Step, { node, before }: Stepped, rank: Rank): Breach | null {
  const { variant, winner } = paramsOf(step);
  const type = variant === 'hirschberg-sinclair' ? 'PROBE' : 'ELECTION';
  const mayPassAll = variant === 'list' || variant === 'peterson';
  const isRelay = variant === 'passive' && before.status !== 'running' && before.leader !== node;
  if (mayPassAll || isRelay || handled(step)?.type !== type) return null;
  const own = rank(node);
  for (const message of sent(step)) {
    const id = Number(message['id']);
    const isWorse = winner === 'max' ? id < own : id > own;
    if (message.type !== type || !isWorse) continue;
    return breach(step, `${node} forwarded ID ${id} even though its own ID, ${own}, outranks it`, [
      node,
    ]);
  }
  return null;
}

/**
 * A node forwards at most one message per message received, unless it starts an election or a new
 * phase.
 */
function multiplies(step: Step, { node, before, after }: Stepped): Breach | null {
  if (began(step) || after.phase > before.phase) return null;
  const isSentAgain = step.event.kind === 'timer' || step.event.kind === 'command';
  const came = handled(step) !== null || isSentAgain ? 1 : 0;
  const went = sent(step).length;
  if (went <= came) return null;
  return breach(step, `${node} sent more ring messages (${went}) than it received (${came})`, [
    node,
  ]);
}

export const passesOn: Property = {
  id: 'G5',
  kind: 'MUST',
  claim:
    'No node forwards an ID that it should discard, and forwarding never creates extra messages.',
  assumes: '',
  source: 'Chang, Roberts 1979; Hirschberg, Sinclair 1980',
  start: ({ rank }) =>
    stateless((step) => {
      const seen = stepped(step);
      if (seen === null) return null;
      return passesWorse(step, seen, rank) ?? multiplies(step, seen);
    }),
};
