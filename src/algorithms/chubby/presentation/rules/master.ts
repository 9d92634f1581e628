/** The rules of the master: its takeover, the sessions and the lock. */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition, RuleTable } from '../../../../sdk/ruleTable';
import { nameSession } from '../../../shared/nameSession';
import type { ReplicaState, SequencedCall } from '../../protocol/types';
import type { ReplicaStep } from './shared';
import {
  CELL_SOURCE,
  FAILOVER_SOURCE,
  IS_MASTER,
  LOCK_SOURCE,
  NOT_MASTER,
  SESSION_SOURCE,
  describeCount,
  readMaster,
} from './shared';

const describeSequencer =
  (text: string): RuleCondition =>
  (_, { message, before }) => {
    const call = message as unknown as SequencedCall;
    const { holder, generation } = (before as ReplicaState).stable.database;
    return {
      text,
      value: `${call.session}, ${call.generation}; ${formatPseudocodeValue(holder)}, ${generation}`,
    };
  };

const isServing: RuleCondition = ({ stage }, { message }) => ({
  text: message?.type === 'KEEPALIVE' ? 'stage = keepalives or open' : 'stage = open',
  value: formatPseudocodeValue(stage),
});

/** Conditions that the master checks before it serves a call. */
const ADMISSION_CONDITIONS = {
  role: IS_MASTER,
  stage: isServing,
  callerEpoch: 'caller’s epoch = epoch',
  session: 'the session is known',
};

const readEpoch = ({ after }: ReplicaStep): RuleConditionValues => ({
  epoch: after.stable.database.epoch,
});
const onTakeover = { group: 'On becoming master', source: FAILOVER_SOURCE };

export const masterRules: RuleTable = {
  TK1: {
    ...onTakeover,
    if: 'stage = elected',
    lines: [
      '1. epoch := epoch + 1; replicate it to a majority',
      '2. until then, answer only master location requests',
    ],
    row: 'start[s|] <epoch {{epoch}}|new epochs>',
    action: 'startEpoch(epoch)',
    caption:
      '{{node, Node}} starts epoch {{epoch}} and replicates the new epoch number before serving clients.',
    getValues: readEpoch,
  },
  TK2: {
    ...onTakeover,
    if: 'stage = epoch',
    lines: [
      '3. restore sessions from the database, with full leases',
      '4. accept only KeepAlives',
      '5. send a failover event to every session',
    ],
    row: 'announce[s|] <epoch {{epoch}}|new epochs>',
    action: 'announceEpoch(epoch)',
    caption:
      'Epoch {{epoch}} is committed. {{node, Node}} notifies every client that it is the new master.',
    getValues: readEpoch,
  },
  TK3: {
    ...onTakeover,
    if: [
      'stage = keepalives',
      describeCount('every session has acknowledged the failover', 'count'),
    ],
    lines: ['6. wait until every session has acknowledged it or expired', '7. serve all requests'],
    row: 'serve[s|] all requests',
    caption:
      'No session is left to acknowledge epoch {{epoch}}, so {{node, node}} now serves all requests.',
    getValues: readEpoch,
  },
  SE1: {
    group: 'On WHO_IS_MASTER',
    source: CELL_SOURCE,
    do: 'reply with the known master',
    row: 'say[s|] the master is {{master, node}}',
    reason: 'in reply to {{peers}}',
    caption:
      '{{node, Node}} receives WHO_IS_MASTER and replies that the master is {{master, node}}.',
    getValues: readMaster,
  },
  SE2: {
    group: 'On any call',
    source: CELL_SOURCE,
    if: NOT_MASTER,
    lines: ['if not master: reply with the known master'],
    row: '[is|are] not the master',
    caption:
      '{{node, Node}} is not the master, so it redirects {{from, node}} to the master if it knows of one.',
  },
  SE3: {
    group: 'On KEEPALIVE',
    source: FAILOVER_SOURCE,
    if: [IS_MASTER, 'stage = elected or epoch'],
    lines: ['if the new epoch is not committed yet: hold the call'],
    row: 'hold[s|] <a KeepAlive|KeepAlives>',
    action: 'holdKeepalive',
    caption:
      '{{node, Node}} holds the KeepAlive from {{from, node}} until its new epoch is committed.',
  },
  SE4: {
    group: 'On any call',
    source: SESSION_SOURCE,
    ifNamed: { ...ADMISSION_CONDITIONS, session: 'the session is unknown' },
    do: 'if the session is unknown: reply SESSION_EXPIRED',
    row: 'report[s|] <an expired session|expired sessions>',
    caption: '{{node, Node}} notifies {{from, node}} that its session has expired.',
  },
  SE5: {
    group: 'On any call',
    source: FAILOVER_SOURCE,
    ifNamed: {
      ...ADMISSION_CONDITIONS,
      callerEpoch: ({ callerEpoch, epoch }) => ({
        text: `caller’s epoch is not ${formatPseudocodeValue(epoch)}`,
        value: formatPseudocodeValue(callerEpoch),
      }),
    },
    do: 'if the epoch is not current: reply WRONG_EPOCH{epoch}',
    row: 'report[s|] a failover< to {{peers}}|>',
    reason: 'because the call belongs to an older epoch',
    caption: {
      by: 'isCall',
      true: '{{from, Node}} is still using epoch {{callerEpoch}}, so {{node, node}} replies with WRONG_EPOCH({{epoch}}).',
    },
    // The step may be handling a client's call or another replica's WRITE_ACK. Only client calls
    // carry an epoch.
    getValues: ({ message }) => ({ isCall: 'epoch' in message }),
  },
  SE6: {
    group: 'On KEEPALIVE',
    source: SESSION_SOURCE,
    ifNamed: ADMISSION_CONDITIONS,
    do: 'hold the call until the lease is about to expire or an event occurs',
    row: 'hold[s|] <a KeepAlive|KeepAlives>',
    action: 'holdKeepalive',
    caption:
      '{{from, Node}} has sent a KeepAlive. {{node, Node}} holds it until the session lease is about to expire or there is an event to deliver.',
  },
  SE7: {
    group: 'When a held KeepAlive is due',
    source: SESSION_SOURCE,
    ifNamed: {
      due: 'the session lease is about to expire, or there is an event',
      isHeld: 'a KeepAlive is held',
    },
    lines: ['lease := now + sessionLeaseMs', 'reply KEEPALIVE_REPLY{lease, held, events}'],
    row: 'renew[s|] <a session|sessions>',
    caption:
      '{{node, Node}} answers a KeepAlive and renews the client’s session lease for {{sessionLeaseMs, duration}}.',
  },
  SE8: {
    group: 'On OPEN',
    source: SESSION_SOURCE,
    if: [IS_MASTER, 'stage = open'],
    lines: ['create a session; replicate it to a majority'],
    row: 'open[s|] <a session|sessions> for {{peers}}',
    reason: 'which the clients must keep alive',
    caption: '{{node, Node}} opens a session for {{from, node}}.',
  },
  SE9: {
    group: 'When a session lease expires',
    source: SESSION_SOURCE,
    if: 'now >= lease end',
    lines: ['end the session; replicate the change to a majority'],
    row: 'end[s|] <an expired session|expired sessions>',
    caption: 'A client’s session lease has expired, so {{node, node}} ends the session.',
  },
  LK1: {
    group: 'On ACQUIRE',
    source: LOCK_SOURCE,
    ifNamed: {
      ...ADMISSION_CONDITIONS,
      isAvailable: 'the lock is free with no lock-delay, or the caller holds it',
    },
    lines: [
      'if the lock is free with no lock-delay, or this session holds it:',
      '  if free: generation := generation + 1',
      '  holder := session; replicate it to a majority',
    ],
    row: 'grant[s|] the lock to {{peers}}',
    caption:
      '{{node, Node}} grants the lock to {{from, node}} and will reply once the grant is committed.',
  },
  LK2: {
    group: 'On ACQUIRE, SET_CONTENTS',
    source: LOCK_SOURCE,
    ifNamed: {
      ...ADMISSION_CONDITIONS,
      isAvailable: 'another session holds the lock, or a lock-delay is active',
      valid: describeSequencer('the sequencer is not valid'),
    },
    do: 'else: reject the call (lock unavailable or sequencer invalid)',
    row: {
      false: 'reject[s|] <a stale write|stale writes>',
      other: '[denies|deny] {{peers}} the lock: not available',
    },
    unlisted: 'repeats',
    caption: {
      by: 'valid',
      false:
        '{{node, Node}} rejects the write from {{from, node}} because its sequencer is no longer valid.',
      other:
        '{{from, Node}} cannot acquire the lock from {{node, node}} because the lock is not available yet.',
    },
  },
  LK3: {
    group: 'On SET_CONTENTS{generation}',
    source: LOCK_SOURCE,
    ifNamed: { ...ADMISSION_CONDITIONS, valid: describeSequencer('the sequencer is valid') },
    do: 'if this session holds this generation: write the file',
    row: 'accept[s|] <a write|writes> from {{peers}}',
    caption: '{{node, Node}} accepts the write from {{from, node}} because its sequencer is valid.',
  },
  LK5: {
    group: 'On RELEASE',
    source: LOCK_SOURCE,
    ifNamed: { ...ADMISSION_CONDITIONS, valid: describeSequencer('the sequencer is valid') },
    do: 'if this session holds this generation: free the lock; notify other sessions',
    row: 'free[s|] the lock',
    caption: '{{from, Node}} has released the lock, so the lock is available immediately.',
  },
  LK6: {
    group: 'When a session lease expires',
    source: LOCK_SOURCE,
    if: 'holder = session',
    lines: ['if the session held the lock: do not grant it for lockDelayMs'],
    importance: 'main',
    row: 'end[s|] {{client, node}}’s silent <{{kind}}|session>, and withhold[s|] the lock in case {{client, node}} is still working',
    priority: 1,
    caption:
      'Without KeepAlives, {{client, node}}’s {{kind}} expires. {{node, Node}} takes the lock back and starts a lock-delay of {{delayMs, duration}}.',
    getValues: ({ before: { leases, stable } }: ReplicaStep) => ({
      client: leases.find(({ session }) => session === stable.database.holder)?.client ?? '',
      kind: nameSession(stable.database.sessions, stable.database.holder),
    }),
  },
  LK7: {
    group: 'When the lock-delay ends',
    source: LOCK_SOURCE,
    if: 'now >= freeAt',
    lines: ['notify all sessions that the lock is free'],
    priority: 1,
    importance: 'main',
    row: 'offer[s|] the lock again: the wait (lock-delay) is over',
    caption: 'The lock-delay has ended, so {{node, node}} tells the clients that the lock is free.',
  },
};
