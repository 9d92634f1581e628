/** The rules of a client: its session, and its bid for the lock. */
import { toMs } from '../../../../lib/milliseconds';
import type { RuleCaptionContext, RuleTable } from '../../../../sdk/ruleTable';
import { computeRedirectBackoff } from '../../protocol/client';
import { LOCK_FREE_EVENT } from '../../protocol/sessions';
import type { ClientState, Params } from '../../protocol/types';
import { FAILOVER_SOURCE, LOCK_SOURCE, SESSION_SOURCE } from './shared';

type ClientStep = RuleCaptionContext<ClientState, Params>;

const IS_RELEVANT_REPLY = 'the reply matches the current lookup or is a redirect from the master';
const IS_AWAITED = 'request number = awaited number';
const HAS_SESSION = 'session is not none';

/** Conditions that a client checks before it makes a call. */
const CALL_CONDITIONS = {
  safe: 'the session is safe',
  master: 'master is not none',
  holds: 'lock is not none',
};

const onMaster = { group: 'On MASTER', source: SESSION_SOURCE };

export const clientRules: RuleTable = {
  CS0: {
    group: 'On client start',
    source: SESSION_SOURCE,
    do: 'session := none',
    row: 'start[s|] without a session',
    caption: '{{node, Node}} starts without a session.',
  },
  CS1: {
    group: 'To locate the master',
    source: SESSION_SOURCE,
    if: 'seeking = false',
    lines: ['send WHO_IS_MASTER to the next replica; start the retry timer'],
    row: {
      true: 'give[s|] up [its|their] session, and look[s|] for the master',
      other: 'look[s|] for the master among the servers',
    },
    action: 'askWhoMaster',
    unlisted: 'repeats',
    reason: {
      true: 'because the grace period is over',
      other: 'because only the master serves clients',
    },
    caption: {
      by: 'givesUp',
      true: '{{node, Node}}’s grace period is over, so it gives up its session. It asks {{to, node}} who the master is.',
      other: '{{node, Node}} sends WHO_IS_MASTER to {{to, node}} to locate the master.',
    },
    getValues: ({ step }) => ({
      givesUp: step.effects.some((effect) => effect.do === 'rule' && effect.id === 'CS8'),
      to: step.effects.find((effect) => effect.do === 'send')?.to ?? '',
    }),
  },
  CS2: {
    ...onMaster,
    if: [
      IS_RELEVANT_REPLY,
      'master is not none',
      'a lookup is in progress, or this is the first redirect',
    ],
    lines: [
      'ignore a reply to an earlier request',
      'if there is no session: send OPEN',
      'else: send KEEPALIVE',
    ],
    row: 'find[s|] the master, {{master, node}}',
    reason: 'and send[s|] it a request',
    caption: '{{node, Node}} is told that {{master, node}} is the master and asks it to {{call}}.',
    getValues: ({ after }: ClientStep) => ({
      call: after.session === null ? 'open a session' : 'extend the session',
    }),
  },
  CS3: {
    ...onMaster,
    if: [IS_RELEVANT_REPLY, 'seeking = true', 'master = none'],
    lines: ['if the reply names no master: try the next replica'],
    row: 'find[s|] no master yet',
    reason: 'and will ask <{{to, node}}|another replica> next',
    caption: '{{from, Node}} knows of no master, so {{node, node}} will ask {{to, node}} next.',
    getValues: ({ step: { world }, after }: ClientStep) => ({
      to: world.candidates[after.asked % world.candidates.length] ?? '',
    }),
  },
  CS11: {
    ...onMaster,
    if: [IS_RELEVANT_REPLY, 'the redirect names no master or follows another redirect'],
    lines: [
      'if a redirect names no master or follows another redirect:',
      '  back off, then look for the master again',
    ],
    row: 'wait[s|] to look for the master',
    caption:
      '{{from, Node}} is not the master, so {{node, node}} waits {{waitMs, duration}} before looking for the master again.',
    getValues: ({ before, params }: ClientStep) => ({
      waitMs: toMs(computeRedirectBackoff(before, params)),
    }),
  },
  CS4: {
    group: 'On OPENED',
    source: SESSION_SOURCE,
    if: ['session = none', IS_AWAITED, 'now < lease end'],
    lines: ['lease := tSend + leaseLen x (1 - margin)', 'send ACQUIRE; send KEEPALIVE'],
    row: 'ask[s|] for the lock',
    reason: 'now that [it has|they have] a session',
    caption: '{{node, Node}} has opened a session and sends ACQUIRE to request the lock.',
  },
  CS5: {
    group: 'On KEEPALIVE_REPLY',
    source: SESSION_SOURCE,
    if: [HAS_SESSION, IS_AWAITED],
    lines: [
      'lease := tSend + (held + leaseLen) x (1 - margin)',
      'send the next KEEPALIVE immediately, acknowledging the events',
    ],
    row: {
      free: 'ask[s|] for the free lock',
      retry: 'ask[s|] for the lock again',
      other: '[has|have] [its|their] session renewed',
    },
    unlisted: { retry: 'repeats' },
    caption: {
      by: 'request',
      free: '{{node, Node}} learns that the lock is free, and sends ACQUIRE.',
      retry:
        '{{node, Node}}’s session has been extended. It sends the next KeepAlive, and tries ACQUIRE again.',
      other: '{{node, Node}}’s session has been extended. It immediately sends the next KeepAlive.',
    },
    getValues: ({ step, after }: ClientStep) => {
      const asks = step.effects.some((one) => one.do === 'send' && one.message.type === 'ACQUIRE');
      return { request: !asks ? 'other' : after.acks.includes(LOCK_FREE_EVENT) ? 'free' : 'retry' };
    },
  },
  CS6: {
    group: 'When the local lease expires',
    source: SESSION_SOURCE,
    if: ['status = safe', 'now >= lease end'],
    lines: [
      'if now >= lease: enter jeopardy',
      '  clear the cache; block calls; grace := lease + graceMs',
    ],
    importance: 'main',
    row: 'stop[s|] work: no reply from the master',
    caption:
      '{{node, Node}}’s local lease has expired, so its session is in jeopardy. It stops working and waits up to {{graceMs, duration}} for a master.',
  },
  CS7: {
    group: 'On KEEPALIVE_REPLY',
    source: SESSION_SOURCE,
    if: ['now < lease end', 'status = jeopardy'],
    lines: ['if in jeopardy and the new lease is valid: status := safe'],
    importance: 'main',
    row: '[is|are] out of jeopardy',
    caption:
      'A master has extended {{node, node}}’s session, so the session is no longer in jeopardy.',
  },
  CS8: {
    group: 'When the grace period expires',
    source: SESSION_SOURCE,
    if: ['status = jeopardy', 'now >= grace'],
    lines: ['if now >= grace: status := expired; drop the session and lock'],
    row: 'give[s|] up [its|their] session',
    caption:
      'No master responded within the {{graceMs, duration}} grace period, so {{node, node}} treats its session as expired.',
  },
  CS9: {
    group: 'On SESSION_EXPIRED',
    source: SESSION_SOURCE,
    if: 'reported session = session',
    lines: ['if it names the current session: status := expired'],
    row: 'learn[s|] [its|their] session expired',
    caption: '{{from, Node}} notifies {{node, node}} that its session has expired.',
  },
  CS10: {
    group: 'On WRONG_EPOCH',
    source: FAILOVER_SOURCE,
    if: [HAS_SESSION, 'epoch > my epoch'],
    lines: ['if the epoch is newer: adopt it; resend KEEPALIVE'],
    row: 'learn[s|] of the failover< (epoch {{epoch}})|>',
    action: 'learnFailover(epoch)',
    reason: 'and resend[s|] [its|their] KeepAlive',
    caption: '{{node, Node}} learns that epoch {{epoch}} has started and resends its KeepAlive.',
  },
  CL1: {
    group: 'Primary election',
    source: LOCK_SOURCE,
    ifNamed: { ...CALL_CONDITIONS, holds: 'lock = none', resting: 'resting = false' },
    do: 'if not holding the lock: send ACQUIRE',
  },
  CL2: {
    group: 'On LOCK{generation}',
    source: LOCK_SOURCE,
    if: 'the lock is granted and not already held',
    lines: ['if granted: become primary; sequencer := generation'],
    importance: 'main',
    row: 'get[s|] the lock and lead[s|]',
    caption: '{{node, Node}} has acquired the lock, so it is the primary.',
  },
  CL3: {
    group: 'Primary election',
    source: LOCK_SOURCE,
    ifNamed: CALL_CONDITIONS,
    do: 'if safe and primary: send SET_CONTENTS{own name} with the sequencer',
  },
  CL4: {
    group: 'Stepping down as primary',
    source: LOCK_SOURCE,
    ifNamed: { ...CALL_CONDITIONS, generation: 'generation = sequencer', done: 'done = false' },
    lines: [
      'if CONTENTS_SET reports a rejection: the lock is lost',
      'on a release request, if safe: send RELEASE',
    ],
    row: { false: 'lose[s|] the lock', other: 'release[s|] the lock' },
    caption: {
      by: 'done',
      false: '{{node, Node}} has lost the lock and is no longer the primary.',
      other: '{{node, Node}} releases the lock.',
    },
  },
};
