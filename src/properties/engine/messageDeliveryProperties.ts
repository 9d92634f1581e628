/**
 * Engine self-checks E2, E3 and E4. Each message is sent once, and is delivered or dropped once and
 * on time. It never reaches a crashed node or crosses a link that is down. Timing is not checked
 * for messages that the user manipulated.
 */
import type { Fact, NodeId, Step, Micros, WorldView } from '../../engine/protocol';
import { hasEdge } from '../../lib/graphs/graphSearch';
import { createViolation, createRewindableValue, createStatefulChecker } from '../rewindableState';
import type { Violation, Property } from '../types';
import { PendingSendLog, createInboxTracker } from './pendingSendLog';
import { createLinkSettingsTracker } from './linkSettingsTracker';

function isNetworkMessageEvent(
  step: Step,
): step is Step & { readonly node: NodeId; readonly from: NodeId } {
  const { kind, message } = step.event;
  const isMessageEvent = kind === 'deliver' || kind === 'drop' || kind === 'arrive';
  // A node's message to itself is simply the next event, and is not in the send log.
  return (
    isMessageEvent && message !== null && message >= 0 && step.node !== null && step.from !== null
  );
}

/** Explains how the step's message differs from the one that was sent; returns '' if they match. */
function explainMismatch(sendLog: PendingSendLog, sent: number, step: Step): string {
  const open = sendLog.get(sent);
  if (open === undefined) {
    return `message ${sent} ${sendLog.hasEnded(sent) ? 'was already delivered or dropped' : 'was never sent'}`;
  }
  if (open.waiting && step.event.kind === 'arrive') return `message ${sent} arrived twice`;
  const isSame =
    (open.from === step.from || open.from === '') &&
    open.to === step.node &&
    open.type === step.message?.type;
  return isSame ? '' : `message ${sent} differs from the message that was sent with that number`;
}

export const deliveryMatchesSendProperty: Property = {
  id: 'E2',
  kind: 'MUST',
  claim:
    'Every delivery corresponds to exactly one earlier send or recorded duplicate, and its delay is within the bounds of the network link.',
  assumes: '',
  source: 'the engine: links',
  start: (run) => {
    const sendLog = new PendingSendLog();
    const rules = createLinkSettingsTracker(run);
    return createStatefulChecker([sendLog.memory, ...rules.memory], {
      see: (step, facts) => {
        let why = '';
        if (isNetworkMessageEvent(step)) {
          const sent = step.event.message ?? -1;
          why = explainMismatch(sendLog, sent, step);
          const open = sendLog.get(sent);
          const tookUs = step.event.us - (open?.sentUs ?? step.event.us);
          // Skip the delay check for a lost message, which is dropped early, and for a message from
          // an inbox, which was checked on arrival.
          const isInTime =
            step.byHand || step.event.kind === 'drop' || open?.waiting !== false || open.excused;
          const { min, max } = rules.delayUs();
          if (why === '' && !isInTime && (tookUs < min || tookUs > max)) {
            why = `message ${sent} took ${tookUs} µs, but the link delay is ${min} to ${max} µs`;
          }
        }
        sendLog.record(step);
        if (facts.length > 0) {
          rules.see(step, facts);
          excuseManipulatedMessages(sendLog, facts);
        }
        return why === ''
          ? null
          : createViolation(step, why, step.node === null ? [] : [step.node]);
      },
    });
  },
};

/** Exempts messages that a command drops or delays from timing checks. */
function excuseManipulatedMessages(sendLog: PendingSendLog, facts: readonly Fact[]): void {
  for (const fact of facts) {
    if (fact.fact !== 'command' || fact.message === undefined) continue;
    const { do: commandType } = fact.action;
    if (commandType === 'drop' || commandType === 'delay') sendLog.excuse(fact.message);
  }
}

/**
 * Describes a message that should have been delivered or dropped by now; returns '' if there is
 * none.
 */
function explainOverdueMessage(sendLog: PendingSendLog, maxUs: Micros, world: WorldView): string {
  // Held messages can be arbitrarily late.
  if (world.holding.length > 0 && world.holding.includes('messages')) return '';
  let sent = sendLog.findOldestPending();
  let open = sendLog.get(sent);
  while (open?.excused === true) {
    sent = sendLog.findNextPending(sent);
    open = sendLog.get(sent);
  }
  if (open === undefined || open.waiting) return '';
  const ageUs = world.us - open.sentUs;
  if (ageUs <= maxUs) return '';
  return `message ${sent} from ${open.from} to ${open.to} is unaccounted for ${ageUs} µs after it was sent`;
}

/** Each inbox must contain at least the messages known to be waiting in it. */
function explainInboxShortfall(sendLog: PendingSendLog, world: WorldView): string {
  const waiting = new Map<NodeId, number>();
  for (const { to } of sendLog.listWaiting()) waiting.set(to, (waiting.get(to) ?? 0) + 1);
  for (const [node, count] of waiting) {
    const { inbox, up } = world.node(node);
    // Messages waiting for a node that crashed are dropped in the following events.
    if (up && inbox < count)
      return `${count} messages are waiting for ${node}, but its inbox contains ${inbox}`;
  }
  return '';
}

export const messageConservationProperty: Property = {
  id: 'E3',
  kind: 'MUST',
  claim:
    'Every message that was sent or duplicated has been delivered, has been dropped for a recorded reason, or is still in flight.',
  assumes: '',
  source: 'the engine: links',
  start: (run) => {
    const sendLog = new PendingSendLog();
    const explainMisnumberedSend = (step: Step): string => {
      const first = step.event.sends[0];
      const end = step.event.sends[1];
      let next = sendLog.length;
      for (const effect of step.effects) {
        if (effect.do !== 'send' || effect.sent < 0) continue;
        if (effect.sent !== next)
          return `a sent message was numbered ${effect.sent} instead of ${next}`;
        next += 1;
      }
      if (first === sendLog.length && end === next) return '';
      return `the event records sends ${first} to ${end}, but its effects contain sends ${sendLog.length} to ${next}`;
    };
    const rules = createLinkSettingsTracker(run);
    /**
     * The last time at which a command released held messages. Those messages are handled at that
     * time.
     */
    const releasedUs = createRewindableValue(-1);
    const explainLateMessage = (world: WorldView): string =>
      world.us === releasedUs.now ? '' : explainOverdueMessage(sendLog, rules.delayUs().max, world);
    return createStatefulChecker([sendLog.memory, ...rules.memory, releasedUs], {
      see: (step, facts) => {
        const why = explainMisnumberedSend(step);
        sendLog.record(step);
        if (facts.length > 0) {
          rules.see(step, facts);
          excuseManipulatedMessages(sendLog, facts);
          for (const { fact } of facts) if (fact === 'holding') releasedUs.now = step.event.us;
        }
        const found = why || explainLateMessage(step.world);
        return found === '' ? null : createViolation(step, found, []);
      },
      judge: (world): Violation | null => {
        const why = explainLateMessage(world) || explainInboxShortfall(sendLog, world);
        return why === '' ? null : { event: world.events - 1, us: world.us, why, nodes: [] };
      },
    });
  },
};

export const noDeliveryWhenUnreachableProperty: Property = {
  id: 'E4',
  kind: 'MUST',
  claim:
    'No message is delivered to a crashed or paused node, or over a network link that is down or does not exist.',
  assumes: '',
  source: 'the engine: cut links and crashes are checked when a message arrives',
  start: () => {
    const waiting = createInboxTracker();
    return createStatefulChecker([waiting.memory], {
      see: (step) => {
        let why = '';
        if (isNetworkMessageEvent(step) && step.event.kind !== 'drop') {
          const { node, from, world } = step;
          const hadArrived = waiting.has(step.event.message ?? -1);
          const { up, paused } = world.node(node);
          if (!hadArrived && !world.linked(from, node))
            why = `a message crossed the link ${from}>${node} while it was down`;
          if (from !== node && !hasEdge(world.topology, from, node))
            why = `a message went from ${from} to ${node}, which are not neighbors`;
          if (step.event.kind === 'deliver' && !up)
            why = `${node} handled a message while it was down`;
          if (step.event.kind === 'deliver' && paused)
            why = `${node} handled a message while it was paused`;
        }
        waiting.note(step);
        return why === ''
          ? null
          : createViolation(step, why, step.node === null ? [] : [step.node]);
      },
    });
  },
};
