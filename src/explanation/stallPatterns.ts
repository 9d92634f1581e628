/** Patterns behind a cluster that did not agree on a leader in time, or that sent too many messages. */
import type { NodeId } from '../engine/protocol';
import {
  clause,
  countTimes,
  nameMessage,
  nameNode,
  nameSentTypes,
  nameValue,
  nameVariable,
} from './finding';
import type { Finding } from './finding';
import { formatTime } from './formatValues';
import type { HandlerCall, SentMessage } from './handlerCall';
import type { RecordedRun } from './recordRun';

/** Something that happens this often counts as repetition. */
const MIN_REPEATS = 3;
const MAX_CALLS_READ = 5000;

export interface Stall {
  /** The last calls of the nodes that have to agree. */
  readonly members: readonly HandlerCall[];
  /** The member that should lead, or that leads in the highest term. */
  readonly leader: HandlerCall | null;
  /** The members that do not name `leader`. If `leader` is one of them, it comes first. */
  readonly wrong: readonly HandlerCall[];
  /** The members' calls in the second half of the time since the last fault. */
  readonly recent: readonly HandlerCall[];
}

/** Lists the running nodes in the largest part of the network. */
export function listMembers({ world }: RecordedRun): readonly NodeId[] {
  const groups = world.groups.map((group) =>
    group.filter((id) => world.node(id).up && !world.node(id).paused),
  );
  return groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

/** `winner` is the node whose ID should win, if IDs decide. */
export function findStall(run: RecordedRun, winner: NodeId | null): Stall {
  const members = listMembers(run).flatMap((id) => run.latest.get(id) ?? []);
  const [claimant] = members
    .filter(({ leads }) => leads)
    .sort((a, b) => (b.term ?? 0) - (a.term ?? 0));
  const leader = members.find(({ node }) => node === winner) ?? claimant ?? null;
  const wrong = members
    .filter((one) => one.leader !== leader?.node || (winner === null && one.term !== leader.term))
    .sort((a, b) => Number(b === leader) - Number(a === leader) || b.event - a.event);
  const faultUs = run.facts.findLast(({ fact }) => fact === 'command')?.us ?? 0;
  const recent = run.calls
    .slice(-MAX_CALLS_READ)
    .filter(
      ({ us, node }) => us > (faultUs + run.endUs) / 2 && members.some((one) => one.node === node),
    );
  return { members, leader, wrong, recent };
}

function findSilence({ world, calls }: RecordedRun): Finding | null {
  const last = calls.at(-1);
  const isBusy =
    world.ids.some((id) => world.node(id).timers.length > 0) ||
    calls
      .slice(-MAX_CALLS_READ)
      .some(({ sent }) => sent.some(({ fate }) => fate === 'flying' || fate === 'waiting'));
  if (last === undefined || isBusy) return null;
  const text = calls.every(({ sent }) => sent.length === 0)
    ? clause`Nothing was ever sent, and no timer was running after ${last}.`
    : clause`After ${last}, nothing was sent and no timer was running.`;
  return { pattern: 'silence', decisive: null, clause: text };
}

function findMissingTimer(last: HandlerCall): Finding | null {
  if (last.leads || last.runningTimers.length > 0) return null;
  const end = last.findLast(
    ({ isStart, previous }) => isStart || (previous?.runningTimers.length ?? 0) > 0,
  ) as HandlerCall;
  const how =
    end.fired !== null
      ? `its timer ${end.fired.name} fired and it set no other`
      : end.isStart
        ? 'it started without setting one'
        : 'it canceled its last timer';
  return {
    pattern: 'noTimer',
    decisive: end,
    clause: clause`${nameNode(last)} has had no timer running since ${end}, where ${how}.`,
  };
}

function findPostponedTimer({ recent }: Stall, { node }: HandlerCall): Finding | null {
  const own = recent.filter((call) => call.node === node);
  const fired = new Set(own.map((call) => call.fired?.name));
  const isCanceled = (name: string): boolean =>
    own.some(
      ({ previous, runningTimers }) =>
        previous?.runningTimers.includes(name) && !runningTimers.includes(name),
    );
  const all = own.flatMap(({ timers }) => timers);
  const postponed = [...new Set(all.map(({ name }) => name))].filter(
    (name) => !fired.has(name) && !isCanceled(name),
  );
  const set = all.filter(({ name }) => postponed.includes(name));
  const last = set.at(-1);
  const count = set.filter(({ name }) => name === last?.name).length;
  if (last === undefined || count < MIN_REPEATS) return null;
  const { received } = last.setter;
  return {
    pattern: 'timerPostponed',
    decisive: last.setter,
    clause: clause`${nameNode(node)} set its timer ${last.name} ${countTimes(count)} since ${formatTime(own[0]?.us ?? 0)}, so it never fired. The last time was in ${last.setter}${received ? `, on ${nameMessage(received)}` : ''}.`,
  };
}

function findWrongLeader(
  { world, latest }: RecordedRun,
  { leader, members }: Stall,
  last: HandlerCall,
): Finding | null {
  const choice = last.findLast(({ changesLeader }) => changesLeader);
  const follower = members.find((one) => one.leader === last.node);
  const following = follower?.findLast(({ changesLeader }) => changesLeader);
  if (last === leader && last.leader === null && following)
    return {
      pattern: 'wrongLeader',
      decisive: following.received?.sender ?? null,
      clause: clause`${nameNode(following)} has followed ${nameNode(last)} since ${following}, but \`leader\` is null on ${nameNode(last)} itself.`,
    };
  if (last.leader === null || last.leader === leader?.node || choice === null) return null;
  const named = latest.get(last.leader);
  const claim = named?.findLast(({ changesLeader }) => changesLeader);
  if (claim?.leads && world.node(claim.node).up && last === leader)
    return {
      pattern: 'wrongLeader',
      decisive: last.runningTimers.length === 0 ? claim : choice,
      clause: clause`${nameNode(last)} should win, but has followed ${nameNode(claim)} since ${choice}. ${nameNode(claim)} named itself the leader in ${claim}.`,
    };
  if (claim?.leads && world.node(claim.node).up)
    return {
      pattern: 'wrongLeader',
      decisive: claim,
      clause: clause`${nameNode(claim)} has named itself the leader since ${claim}${leader ? `, although ${nameNode(leader)} ${leader.leads ? 'leads too' : 'should win'}` : ''}.`,
    };
  const earlier = choice.previous?.leader;
  const replaced = earlier && !choice.isStart ? `, where it gave up ${nameNode(earlier)}` : '';
  return {
    pattern: 'wrongLeader',
    decisive: world.node(last.leader).up ? choice : null,
    clause: clause`${nameNode(last)} has followed ${nameNode(last.leader)} since ${choice}${replaced}, but ${nameNode(last.leader)} ${world.node(last.leader).up ? 'does not name itself the leader' : 'is down'}.`,
  };
}

/** A program may use one message type for everything, and tell its messages apart by a string. */
const getMessageKind = ({ message }: SentMessage): string =>
  JSON.stringify(Object.values(message).filter((value) => typeof value === 'string'));

/** Says why the node has not learned who leads. */
function findMissedNews(
  { calls }: RecordedRun,
  { leader }: Stall,
  last: HandlerCall,
): Finding | null {
  if (!leader?.leads || leader === last) return null;
  const claim = leader.findLast(({ changesLeader }) => changesLeader) as HandlerCall;
  const lapse = last.findLast((one) => one.changesLeader || one.isStart) as HandlerCall;
  const since = claim.event > lapse.event ? claim : lapse;
  const announcements = calls.flatMap(
    (one) => (one.changesLeader && one.leader && !one.leads && one.received) || [],
  );
  const kinds = new Set(announcements.map(getMessageKind));
  const news = [...last.history()]
    .filter(({ event }) => event > since.event)
    .flatMap(({ received }) => (received?.sender.leader === leader.node ? received : []));
  const ignored = news.find((one) => kinds.size === 0 || kinds.has(getMessageKind(one)));
  if (ignored?.receiver)
    return {
      pattern: 'messageIgnored',
      decisive: ignored.receiver,
      clause: clause`${nameNode(last)} received ${nameMessage(ignored)} in ${ignored.receiver}, while ${nameNode(leader)} was the leader, but ${ignored.receiver.leader === leader.node ? 'stayed in its own term' : `did not make ${nameNode(leader)} its leader`}.`,
    };
  const other = news.find(({ sender }) => sender.node === leader.node) ?? news[0];
  const types = [...new Set(announcements.map(({ message }) => message.type))].join(' or ');
  const instead = other?.receiver
    ? clause` It did receive ${nameMessage(other)} in ${other.receiver}.`
    : [];
  return {
    pattern: 'leaderSilent',
    decisive: other?.sender ?? null,
    clause: clause`${nameNode(leader)} has led since ${claim}, but no ${types === '' ? '' : `${types} `}message has announced that to ${nameNode(last)}${since === claim ? '' : clause` since ${since}`}.${instead}`,
  };
}

/** A message of the node's own round, or of a later one, had no effect at all. */
function findIgnoredMessage({ calls }: RecordedRun, round: string | null): Finding | null {
  if (round === null) return null;
  const getLead = ({ received, after }: HandlerCall): number =>
    Number(received?.sender.after.get(round)) - Number(after.get(round));
  const ignored = calls
    .slice(-MAX_CALLS_READ)
    .filter((one) => one.changed.length + one.effects.length === 0);
  // If nodes join lower waves, a higher one is rightly ignored.
  const falls = calls.some(
    (one) => !one.isStart && Number(one.after.get(round)) < Number(one.before.get(round)),
  );
  const call =
    ignored.findLast((one) => getLead(one) > 0 && !falls) ??
    ignored.findLast((one) => one.term === null && one.leader === null && getLead(one) === 0);
  if (!call?.received) return null;
  return {
    pattern: 'messageIgnored',
    decisive: call,
    clause: clause`${nameNode(call)} ignored ${nameMessage(call.received)} in ${call}, although the sender's ${nameVariable(round)} was ${nameValue(call.received.sender, round)}, and its own was ${nameValue(call, round)}.`,
  };
}

/** Follows a message that is passed on from node to node, as in a ring. */
function findDeadEnd(from: HandlerCall): Finding | null {
  let end = from;
  const type = from.sent[0]?.message.type;
  while (end.sent.length === 1 && end.sent[0]?.receiver && end.sent[0].message.type === type)
    end = end.sent[0].receiver;
  if (end === from || end.sent.length > 0 || (end.node === from.node && end.changesLeader))
    return null;
  return {
    pattern: 'deadEnd',
    decisive: end,
    clause: clause`The ${type ?? ''} message that ${nameNode(from)} sent in ${from} got no further than ${nameNode(end)}, which sent nothing in ${end}.`,
  };
}

const listReceivers = ({ sent }: HandlerCall): HandlerCall[] =>
  sent.flatMap(({ receiver }) => receiver ?? []);

/** Lists what became of a call's messages, and of the replies to them. */
const listResponses = (call: HandlerCall): readonly HandlerCall[] =>
  listReceivers(call)
    .slice(0, 3)
    .flatMap((one) => [one, ...listReceivers(one).filter(({ node }) => node === call.node)]);

function findEndlessElections({ members, recent }: Stall): readonly Finding[] {
  const attempts = recent.filter(
    (one) => one.fired !== null && one.sent.length > 0 && one.leader === null,
  );
  const example = attempts.findLast(
    (one) =>
      one.sent.every(({ fate }) => fate !== 'flying') &&
      listResponses(one).every(({ sent }) => sent.every(({ fate }) => fate !== 'flying')),
  );
  if (
    example === undefined ||
    attempts.length < MIN_REPEATS ||
    members.some(({ leads }) => leads) ||
    recent.some(({ leads }) => leads)
  )
    return [];
  const [from, to] = [attempts[0]?.term ?? null, attempts.at(-1)?.term];
  const terms =
    from === null
      ? ''
      : from === to
        ? ` The term stayed at ${from}.`
        : ` The term went from ${from} to ${to}.`;
  const found: Finding = {
    pattern: 'endlessElections',
    decisive: null,
    evidence: listResponses(example),
    clause: clause`Since ${formatTime(attempts[0]?.us ?? 0)}, nodes without a leader timed out and sent messages ${countTimes(attempts.length)}, and no node won.${terms} One such attempt begins in ${example}.`,
  };
  const durations = new Set(attempts.map(({ fired }) => fired?.durationUs));
  const isFixed =
    example.term !== null &&
    durations.size === 1 &&
    attempts.some(({ node }) => node !== example.node) &&
    attempts.every((one) => one.timerOrigin === one.fired?.setter);
  if (!isFixed || example.fired === null) return [found];
  const text = clause`The timer ${example.fired.name} ran for exactly ${formatTime(example.fired.durationUs)} each time, on every node that timed out.`;
  return [found, { pattern: 'fixedTimeout', decisive: example, clause: text }];
}

export function findStallPatterns(
  run: RecordedRun,
  stall: Stall,
  round: string | null,
): readonly (Finding | null)[] {
  const { leader, wrong } = stall;
  const [first] = wrong;
  const silence = findSilence(run);
  if (first === undefined) return [silence];
  const hasTimers = run.calls.some(({ timers }) => timers.length > 0);
  const source = leader?.findLast(
    leader.leads ? ({ changesLeader }) => changesLeader : ({ isStart }) => isStart,
  );
  const elections = findEndlessElections(stall);
  return [
    findWrongLeader(run, stall, first),
    hasTimers ? findMissingTimer(first) : null,
    findPostponedTimer(stall, first),
    findIgnoredMessage(run, round),
    !hasTimers && source ? findDeadEnd(source) : null,
    findMissedNews(run, stall, first),
    ...elections,
    silence,
    !hasTimers && stall.recent.length > 0 ? findFrequentMessage(run) : null,
  ];
}

/** Names the handler that sent the most messages. */
export function findFrequentMessage({ calls }: RecordedRun): Finding | null {
  const recent = calls.slice(-MAX_CALLS_READ);
  const settled = recent.slice(recent.findLastIndex(({ isMilestone }) => isMilestone) + 1);
  const senders = (settled.some(({ sent }) => sent.length > 0) ? settled : recent).filter(
    ({ sent }) => sent.length > 0,
  );
  const countSent = (group: readonly HandlerCall[]): number =>
    group.reduce((sum, { sent }) => sum + sent.length, 0);
  const groups = [...new Set(senders.map(({ handler }) => handler))]
    .map((handler) => senders.filter((one) => one.handler === handler))
    .sort((a, b) => countSent(b) - countSent(a));
  // Replies are as frequent as their requests, and the timer that sends those is the cause.
  const [top = []] = groups;
  const group = groups.find((one) => one[0]?.fired && 2 * countSent(one) >= countSent(top)) ?? top;
  const [first, last] = [group[0], group.at(-1)];
  if (first === undefined || last === undefined) return null;
  const cause =
    last.fired === null ? '' : ` Its timer was set to ${formatTime(last.fired.durationUs)}.`;
  return {
    pattern: 'frequentMessage',
    decisive: last,
    clause: clause`From ${formatTime(first.us)} on, the handler ${last.handler} ran ${countTimes(group.length)} and sent ${countSent(group)} messages. The last time, it sent ${nameSentTypes(last)} in ${last}.${cause}`,
  };
}
