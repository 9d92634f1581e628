/**
 * Pseudocode, conditions and captions for each Kubernetes rule, using client-go's names. This table
 * only describes the rules; the protocol handlers implement them.
 */
import type { Json, RuleConditionValues } from '../../../engine/protocol';
import { toMs } from '../../../lib/milliseconds';
import type { TypedRuleTable, RuleCaptionContext } from '../../../sdk/ruleTable';
import { getNodeOfIdentity } from '../protocol/candidate';
import type { CandidateState, Params, ServerState } from '../protocol/types';

const TRY_ACQUIRE_SOURCE = 'client-go, leaderelection.go: tryAcquireOrRenew';
const RENEW_LOOP_SOURCE = 'client-go, leaderelection.go: acquire, renew';
const API_SERVER_SOURCE = 'Kubernetes API: writes are conditional on resourceVersion';

/** Converts a lease holder's process identity to its node ID, which is what captions show. */
const getHolderNode = (holder: Json | undefined): Json =>
  typeof holder === 'string' ? getNodeOfIdentity(holder) : null;
const getHolderValues = ({
  values,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues => ({
  holder: getHolderNode(values['holder']),
});

/** Returns how long the leader may keep leading after this reply, by its own clock. */
const getTimeLeftValues = ({
  values,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues => {
  const us = Number(values['deadline']) - Number(values['now']);
  return { left: us < 1_000_000 ? Math.round(us / 1000) : Math.round(us / 100_000) * 100 };
};

const onGetReply = { group: 'On GetReply', source: TRY_ACQUIRE_SOURCE };
const onWriteReply = { group: 'On CreateReply, UpdateReply', source: RENEW_LOOP_SOURCE };

const RELEASE_SOURCE = 'client-go, leaderelection.go: release, before OnStoppedLeading is called';
const onRelease = { group: 'On release', source: RELEASE_SOURCE };

const candidateRules = {
  CA0: {
    group: 'On candidate start',
    source: RENEW_LOOP_SOURCE,
    do: 'generate a new identity; call tryAcquireOrRenew',
    row: 'start[s|] and read[s|] the lease',
    caption: '{{node, Node}} starts and sends Get to read the Lease object.',
  },
  TR1: {
    group: 'tryAcquireOrRenew',
    source: TRY_ACQUIRE_SOURCE,
    if: ['observedRecord names me as holder', 'now < observedTime + leaseDurationMs'],
    do: ['send Update{renewTime := now} without reading first'],
    importance: 'routine',
    row: { false: '[tries|try] to get the lease back', other: 'ask[s|] to renew the lease' },
    action: 'askRenewLease',
    caption: {
      by: 'leading',
      true: '{{node, Node}} last saw itself as the holder, so it sends Update to renew the lease.',
      false:
        '{{node, Node}} does not lead, but last saw itself as the holder, so it sends Update to get the lease back.',
    },
    getValues: ({ after: { leading } }) => ({ leading }),
  },
  TR2: {
    group: 'tryAcquireOrRenew',
    source: TRY_ACQUIRE_SOURCE,
    do: 'else, or if that Update failed: send Get',
    row: 'ask[s|] who holds the lease',
    caption: '{{node, Node}} sends Get to check who holds the lease.',
  },
  TR3: {
    ...onGetReply,
    if: 'the Lease does not exist',
    do: 'send Create{holder := me}',
    row: '[tries|try] to create the lease',
    reason: 'because none exists',
    caption:
      'The Lease object does not exist, so {{node, node}} sends Create to acquire the lease.',
  },
  TR4: {
    ...onGetReply,
    if: ['another process is the holder', 'attempt start < observedTime + leaseDurationMs'],
    lines: [
      'if the record has changed: observedTime := now',
      'if another process is the holder and attempt start < observedTime + leaseDurationMs:',
      '  the attempt fails',
    ],
    row: {
      true: 'lead[s|] on without the lease',
      own: 'wait[s|] out [its|their] old lease',
      other: 'see[s|] that {{holder, node}} holds the lease',
    },
    reason: { false: 'and remain[s|] on standby' },
    caption: {
      by: 'leading',
      false:
        '{{node, Node}} learns from {{from, node}} that {{holder, node}} holds the lease, so it remains on standby.',
      true: '{{node, Node}} learns that {{holder, node}} now holds the lease, but keeps acting as leader until its own renew deadline.',
      own: '{{node, Node}} finds that the lease is still held under the identity it had before restarting. It must wait for that lease to expire.',
    },
    getValues: (ruleStep) => {
      const { leading } = ruleStep.after;
      const isOwn = !leading && getHolderValues(ruleStep)['holder'] === ruleStep.step.node;
      return { ...getHolderValues(ruleStep), leading: isOwn ? 'own' : leading };
    },
  },
  TR5: {
    ...onGetReply,
    if: 'this process is the holder',
    do: 'send Update{renewTime := now}',
    row: 'ask[s|] to renew the lease',
    action: 'askRenewLease',
    caption: '{{node, Node}} learns that it still holds the lease and sends Update to renew it.',
  },
  TR6: {
    ...onGetReply,
    do: [
      'else (there is no holder, or the lease has expired):',
      '  send Update{holder := me, leaderTransitions + 1}',
    ],
    importance: 'main',
    row: {
      own: '[tries|try] to take over [its|their] expired old lease',
      null: '[tries|try] to take the free lease',
      other: '[tries|try] to take the expired lease',
    },
    action: { own: 'takeExpiredLease', other: 'takeExpiredLease' },
    reason: {
      null: 'because it has no holder',
      other: 'because [it has|they have] seen no renewal for <{{leaseMs, duration}}|too long>',
    },
    caption: {
      by: 'whose',
      null: 'The lease has no holder, so {{node, node}} sends Update to acquire it.',
      own: '{{node, Node}} has seen no renewal of its old lease for at least {{leaseMs, duration}}, so it sends Update to take it over under its new identity.',
      other:
        '{{node, Node}} has seen no renewal from {{holder, node}} for at least {{leaseMs, duration}}, so it sends Update to take over the lease.',
    },
    getValues: ({ values, step, params }) => {
      const holder = getHolderNode(values['holder']);
      const whose = holder === step.node ? 'own' : holder && 'other';
      return { holder, whose, leaseMs: toMs(params.leaseUs) };
    },
  },
  TR7: {
    ...onWriteReply,
    source: TRY_ACQUIRE_SOURCE,
    if: 'the write was rejected with a conflict',
    do: 'the write fails',
    row: 'fail[s|] to write: the lease has changed',
    reason: 'because another write changed the lease first',
    caption:
      '{{node, Node}}’s write fails with a conflict, because the Lease object has changed since {{node, node}} last read it.',
  },
  TR8: {
    group: 'On request timeout',
    source: TRY_ACQUIRE_SOURCE,
    do: 'if half of renewDeadlineMs has passed: the request fails',
    row: 'get[s|] no reply',
    action: 'getNoReply',
    caption: '{{node, Node}}’s request times out after {{callMs, duration}} without a reply.',
    getValues: ({ params }) => ({ callMs: toMs(params.callUs) }),
  },
  TR9: {
    group: 'On Reset',
    source: TRY_ACQUIRE_SOURCE,
    if: 'the reset applies to the pending request',
    do: 'the request fails',
    row: 'find[s|] {{peers}} down',
    caption:
      '{{node, Node}}’s request fails immediately, because the API server process on {{from, node}} has crashed.',
  },
  LE1: {
    ...onWriteReply,
    if: ['now < tSend + retryPeriodMs + renewDeadlineMs', 'not the leader'],
    lines: [
      'if the write succeeded and not the leader: become the leader',
      '  deadline := tSend + retryPeriodMs + renewDeadlineMs',
    ],
    importance: 'main',
    row: 'get[s|] the lease and lead[s|]',
    caption:
      '{{node, Node}} acquires the lease and becomes the leader. Unless it renews the lease, it will step down in {{left, duration}} by its clock.',
    getValues: getTimeLeftValues,
  },
  LE2: {
    ...onWriteReply,
    do: 'if the write succeeded and already the leader: deadline := tSend + retryPeriodMs + renewDeadlineMs',
    row: 'extend[s|] [its|their] lease',
    caption:
      '{{node, Node}} has renewed its lease. Unless it renews again, it will step down in {{left, duration}} by its clock.',
    getValues: getTimeLeftValues,
  },
  RD1: {
    group: 'Before every step',
    source: RENEW_LOOP_SOURCE,
    if: ['leading', 'now >= deadline'],
    lines: ['if leading and now >= deadline: step down'],
    row: 'step[s|] down: could not renew the lease in time',
    caption:
      '{{node, Node}} sent its last confirmed write at least {{actMs, duration}} ago by its own clock, so it steps down.',
    getValues: ({ params }) => ({ actMs: toMs(params.actUs) }),
  },
  RC1: {
    ...onRelease,
    if: ['leading', 'this process is the holder', 'careful'],
    lines: [
      'if leading and this process is the holder:',
      '  if careful: step down; send Update{holder := none}',
    ],
    row: 'step[s|] down and release[s|] the lease',
    caption: '{{node, Node}} steps down and then releases the lease.',
  },
  RC2: {
    ...onRelease,
    do: '  else: send Update{holder := none}; remain the leader until the reply arrives',
    row: 'release[s|] the lease, but lead[s|] on',
    caption:
      '{{node, Node}} releases the lease but keeps acting as leader while it waits for the reply.',
  },
  RC3: {
    ...onWriteReply,
    source: RELEASE_SOURCE,
    if: 'the write was a release',
    do: 'step down',
    row: 'step[s|] down after the release',
    caption: '{{node, Node}} receives the reply to its release request and only now steps down.',
  },
} satisfies TypedRuleTable<CandidateState, Params>;

const onUpdate = { group: 'On Update', source: API_SERVER_SOURCE };
const onCreate = { group: 'On Create', source: API_SERVER_SOURCE };
const STORED_CAPTION = '{{node, Node}} records {{holder, node}} as the lease holder.';

const serverRules = {
  AS0: {
    group: 'On API server start',
    source: API_SERVER_SOURCE,
    do: 'load the stored Lease, if any',
    row: 'start[s|] up',
    action: 'startUp',
    caption: {
      by: 'hasLease',
      true: 'The API server {{node}} starts and loads the Lease object from its disk.',
      false: 'The API server {{node}} starts with no Lease object on its disk.',
    },
    getValues: ({ after }) => ({ hasLease: after.stable.record !== null }),
  },
  AS1: {
    group: 'On Get',
    source: API_SERVER_SOURCE,
    do: 'reply GetReply{record, resourceVersion}',
    row: {
      held: 'name[s|] {{holder, node}} as lease holder',
      free: 'report[s|] a free lease',
      other: 'report[s|] that no lease exists',
    },
    reason: 'in reply to {{peers}}',
    caption: {
      by: 'record',
      held: '{{node, Node}} replies to {{from, node}} that {{holder, node}} holds the lease.',
      free: '{{node, Node}} replies to {{from, node}} that the lease has no holder.',
      none: '{{node, Node}} replies to {{from, node}} that the Lease object does not exist.',
    },
    getValues: ({ after }) => {
      const { record } = after.stable;
      if (record === null) return { record: 'none' };
      return {
        record: record.holder === null ? 'free' : 'held',
        holder: getHolderNode(record.holder),
      };
    },
  },
  AS2: {
    ...onCreate,
    if: 'the Lease does not exist',
    do: 'store the record; increment resourceVersion',
    row: 'record[s|] {{holder, node}} as lease holder',
    action: 'recordLeaseHolder',
    caption: STORED_CAPTION,
    getValues: getHolderValues,
  },
  AS3: {
    ...onCreate,
    do: 'else: reject with a conflict',
    row: 'reject[s|] {{peers}}: lease exists',
    reason: 'because the lease already exists',
    caption:
      '{{node, Node}} rejects {{from, node}}’s Create, because the Lease object already exists.',
  },
  AS4: {
    ...onUpdate,
    if: 'the request’s resourceVersion matches the stored one',
    do: 'store the record; increment resourceVersion',
    row: { null: 'free[s|] the lease', other: 'record[s|] {{holder, node}} as lease holder' },
    action: { other: 'recordLeaseHolder' },
    caption: {
      by: 'holder',
      null: '{{node, Node}} records that the lease has been released.',
      other: STORED_CAPTION,
    },
    getValues: getHolderValues,
  },
  AS5: {
    ...onUpdate,
    do: 'else: reject with a conflict',
    row: 'reject[s|] {{peers}}: old version',
    caption:
      '{{node, Node}} rejects {{from, node}}’s Update, because its resourceVersion is out of date.',
  },
  AS6: {
    group: 'When an operator deletes the Lease',
    source: 'kubectl delete lease',
    if: 'the Lease exists',
    do: 'delete the record',
    row: 'delete[s|] the lease for an operator',
    caption: '{{node, Node}} deletes the Lease object for an operator. No candidate is notified.',
  },
} satisfies TypedRuleTable<ServerState, Params>;

export const rules = { ...candidateRules, ...serverRules };
