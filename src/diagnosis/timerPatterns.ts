/** Patterns behind a timer that fired although it should not have. */
import type { NodeId } from '../engine/protocol';
import { clause, nameMessage, nameNode, nameSentTypes } from './finding';
import type { Finding } from './finding';
import { formatMessage, formatTime } from './formatValues';
import type { HandlerCall, SentMessage } from './handlerCall';
import type { RecordedRun } from './recordRun';

/** Finds the last message that a node sent to `to`, up to and including the call `from`. */
function findLastSent(from: HandlerCall | null | undefined, to: NodeId): SentMessage | null {
  const isMatch = (sent: SentMessage): boolean => sent.to === to;
  return from?.findLast(({ sent }) => sent.some(isMatch))?.sent.findLast(isMatch) ?? null;
}

/** A former leader's timer keeps sending. */
export function findFormerLeadersTimer(call: HandlerCall): Finding | null {
  const origin = call.timerOrigin;
  if (!origin?.leads || call.leads || call.isMilestone || call.sent.length === 0) return null;
  const end = call.findLast(({ previous }) => previous?.leads === true) as HandlerCall;
  // If its own election timer deposed it, that timer is the cause.
  const win = end.previous?.findLast(({ changesLeader }) => changesLeader);
  return (
    (win && describeRunningTimer(end, win, 'became the leader')) ?? {
      pattern: 'timerLeftRunning',
      decisive: end,
      clause: clause`${nameNode(call)} stopped being the leader in ${end}, but the timer ${call.fired?.name ?? ''}, which it had started as the leader, kept running. It sent ${nameSentTypes(call)} in ${call}.`,
    }
  );
}

/** `news` came after the timer was set, and should have stopped it. */
function describeRunningTimer(call: HandlerCall, news: HandlerCall, what: string): Finding | null {
  if (call.fired === null || call.fired.setter.event >= news.event) return null;
  // A timer that keeps setting itself only polls, and is meant to run on.
  if (call.timerOrigin !== call.fired.setter) return null;
  return {
    pattern: 'timerLeftRunning',
    decisive: news,
    clause: clause`${nameNode(call)} ${what} in ${news}, but neither canceled nor restarted its timer ${call.fired.name}, which then fired in ${call}.`,
  };
}

/** A follower gave up a leader that was up. */
function findMissingHeartbeat(run: RecordedRun, call: HandlerCall, leader: NodeId): Finding | null {
  const last = run.latest.get(leader)?.findLast(({ event }) => event < call.event);
  const heard = call.findLast(
    ({ received }) => received?.sender.node === leader && received.sender.leads,
  );
  const { up, paused } = run.world.node(leader);
  if (!last?.leads || !heard?.received || !up || paused) return null;
  // A late reply to the node's own campaign is no heartbeat, and need not restart a timer.
  const { sender } = heard.received;
  const request = sender.changesLeader ? undefined : sender.received?.sender;
  const isLateReply = request?.node === call.node && request.leader !== leader;
  const running = isLateReply
    ? null
    : describeRunningTimer(call, heard, `received ${nameMessage(heard.received)}`);
  const sent = findLastSent(last, call.node);
  if (running !== null || sent === null || sent.fate !== 'delivered' || sent.receiver !== heard)
    return running;
  // A leader whose followers ping it owes them no heartbeats.
  if ((findLastSent(call.previous, leader)?.sender.event ?? 0) > heard.event) return null;
  const silence = clause`${nameNode(leader)} was still the leader in ${call}, but had sent nothing to ${nameNode(call)} since its ${sent.message.type} in ${sent.sender}`;
  const timeout = clause`${nameNode(call)} gave up on ${nameNode(leader)} ${formatTime(call.us - heard.us)} after receiving that ${sent.message.type}.`;
  const timers = last.runningTimers;
  if (timers.length === 0) {
    const decisive = last.findLast(
      (one) => one.changesLeader || one.previous?.runningTimers.length !== 0,
    ) as HandlerCall;
    const text = clause`Heartbeats stopped: ${silence}. It had no timer running after ${decisive}. ${timeout}`;
    return { pattern: 'heartbeatsStopped', decisive, clause: text };
  }
  // No heartbeat interval is short enough for a timeout that was forced early.
  if (call.trigger.kind === 'timer' && call.trigger.lateUs < 0) return null;
  const idle = last.findLast(({ fired }) => fired?.setter === sent.sender);
  if (idle?.fired) {
    const text = clause`A heartbeat is missing: ${silence}. Its timer ${idle.fired.name} fired in ${idle}, but sent nothing to ${nameNode(call)}. ${timeout}`;
    return { pattern: 'heartbeatsStopped', decisive: idle, clause: text };
  }
  const next = sent.sender.timers.find(({ name }) => timers.includes(name));
  const interval = next
    ? `, where it set its timer ${next.name} to ${formatTime(next.durationUs)}`
    : '';
  const reset =
    last.findLast((one) => one.timers.some(({ name }) => name === next?.name)) ?? sent.sender;
  const again = reset === sent.sender ? '' : clause` It set that timer again in ${reset}.`;
  const text = clause`No heartbeat came in time: ${silence}${interval}.${again} ${timeout}`;
  return { pattern: 'heartbeatTooLate', decisive: reset, clause: text };
}

/** A node named itself the leader although `higher` was up. */
function findMissingAnswer(call: HandlerCall, higher: NodeId): Finding | null {
  const start = call.previous?.findLast((one) => one.isStart || one.changesLeader) ?? call;
  // A reply to the other node is not a request.
  const asker = call.previous?.findLast(
    ({ sent, received }) =>
      received?.sender.node !== higher && sent.some(({ to }) => to === higher),
  );
  const request = findLastSent(asker, higher);
  const [node, other] = [nameNode(call), nameNode(higher)];
  if (request === null || request.sender.event < start.event)
    return {
      pattern: 'notAsked',
      decisive: start,
      clause: clause`${node} sent no request to ${other} from ${start} until it named itself the leader in ${call}.`,
    };
  const { receiver } = request;
  const asked = clause`${node} sent ${formatMessage(request.message)} to ${other} in ${request.sender}`;
  const waited = `${formatTime(call.us - request.sentUs)} after the request`;
  const answer = receiver?.sent.find(({ to }) => to === call.node);
  if (receiver !== null && answer === undefined)
    return {
      pattern: 'notAnswered',
      decisive: receiver,
      clause: clause`${asked}, and ${other} received it in ${receiver}, but sent no answer.`,
    };
  if (answer?.receiver) {
    const what = `received ${nameMessage(answer)}`;
    return (
      describeRunningTimer(call, answer.receiver, what) ?? {
        pattern: 'messageIgnored',
        decisive: call,
        clause: clause`${node} ${what} in ${answer.receiver}, and still named itself the leader in ${call}.`,
      }
    );
  }
  if ((answer ?? request).fate !== 'flying') return null;
  return {
    pattern: 'answerTooLate',
    decisive: request.sender,
    clause: clause`${asked}, and stopped waiting in ${call}, only ${waited}. The ${answer ? clause`answer from ${answer.sender}` : 'request'} was still in flight.`,
  };
}

/** Explains a call in which a timer made the node change its leader. `winner` is the node whose ID should win. */
export function findTimeoutPatterns(
  run: RecordedRun,
  call: HandlerCall,
  winner: NodeId | null,
): readonly (Finding | null)[] {
  const before = call.previous?.leader ?? null;
  if (!call.isMilestone) return [];
  const choice = call.previous?.findLast(({ changesLeader }) => changesLeader);
  const what =
    before === call.node ? 'became the leader' : `accepted ${nameNode(before ?? '')} as its leader`;
  // A timer from before the election ended explains the step by itself.
  const leftover = before !== null && choice ? describeRunningTimer(call, choice, what) : null;
  if (leftover !== null) return [leftover];
  return [
    before !== null && before !== call.node && call.fired !== null
      ? findMissingHeartbeat(run, call, before)
      : null,
    call.leads && call.received === null && !call.isStart && winner !== null && winner !== call.node
      ? findMissingAnswer(call, winner)
      : null,
  ];
}
