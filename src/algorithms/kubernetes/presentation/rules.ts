/**
 * Pseudocode, conditions and captions for each Kubernetes rule, using client-go's names. This table
 * only describes the rules; the protocol handlers implement them.
 */
import type { Json, Values } from '../../../engine/protocol';
import { pseudocodeOf } from '../../../sdk/ruleTable';
import type { Rules, Told } from '../../../sdk/ruleTable';
import { nodeOf } from '../protocol/electing';
import type { CandidateState, KubernetesParams, ServerState } from '../protocol/types';

const TRY = 'client-go, leaderelection.go: tryAcquireOrRenew';
const LOOP = 'client-go, leaderelection.go: acquire, renew';
const STORE = 'Kubernetes API: writes are conditional on resourceVersion';

const ms = (us: number): number => Math.round(us) / 1000;

/** Captions name the holder's node rather than its process identity. */
const byNode = (holder: Json | undefined): Json =>
  typeof holder === 'string' ? nodeOf(holder) : null;
const holderOf = ({ values }: Told<unknown, unknown>): Values => ({
  holder: byNode(values['holder']),
});

/** Formats how long the leader may keep leading after this reply, by its own clock. */
const left = ({ values }: Told<unknown, unknown>): Values => {
  const us = Number(values['deadline']) - Number(values['now']);
  const isLong = us >= 1_000_000;
  return {
    left: isLong ? `${Number((us / 1_000_000).toFixed(1))} s` : `${(us / 1000).toFixed()} ms`,
  };
};

const onAnswer = { group: 'On GetReply', source: TRY };
const onWritten = { group: 'On CreateReply, UpdateReply', source: LOOP };

const RELEASE = 'client-go, leaderelection.go: release, before OnStoppedLeading is called';
const onRelease = { group: 'On release', source: RELEASE };

const candidate = {
  CA0: {
    group: 'On candidate start',
    source: LOOP,
    do: 'generate a new identity; call tryAcquireOrRenew',
    say: '{{node}} starts and sends Get to read the Lease object.',
  },
  TR1: {
    group: 'tryAcquireOrRenew',
    source: TRY,
    if: ['observedRecord names me as holder', 'now < observedTime + leaseDurationMs'],
    do: ['send Update{renewTime := now} without reading first'],
    say: '{{node}} sends Update to renew its lease, so that no other candidate can take over.',
  },
  TR2: {
    group: 'tryAcquireOrRenew',
    source: TRY,
    do: 'else, or if that Update failed: send Get',
    say: '{{node}} sends Get to check who holds the lease.',
  },
  TR3: {
    ...onAnswer,
    if: 'the Lease does not exist',
    do: 'send Create{holder := me}',
    say: 'The Lease object does not exist yet, so {{node}} sends Create to acquire the lease.',
  },
  TR4: {
    ...onAnswer,
    if: ['another process is the holder', 'attempt start < observedTime + leaseDurationMs'],
    lines: [
      'if the record has changed: observedTime := now',
      'if another process is the holder and attempt start < observedTime + leaseDurationMs:',
      '  the attempt fails',
    ],
    say: {
      by: 'leading',
      false:
        '{{node}} learns from {{from}} that {{holder}} holds the lease, so it remains on standby.',
      true: '{{node}} learns that {{holder}} now holds the lease, but keeps acting as leader until its own renew deadline.',
      own: '{{node}} finds that the lease is still held under the identity it had before restarting. It must wait for that lease to expire.',
    },
    tell: (told) => {
      const { leading } = told.after;
      const isOwn = !leading && holderOf(told)['holder'] === told.step.node;
      return { ...holderOf(told), leading: isOwn ? 'own' : leading };
    },
  },
  TR5: {
    ...onAnswer,
    if: 'this process is the holder',
    do: 'send Update{renewTime := now}',
    say: '{{node}} learns that it still holds the lease and sends Update to renew it.',
  },
  TR6: {
    ...onAnswer,
    do: [
      'else (there is no holder, or the lease has expired):',
      '  send Update{holder := me, leaderTransitions + 1}',
    ],
    say: {
      by: 'holder',
      null: 'The lease has no holder, so {{node}} sends Update to acquire it.',
      other:
        '{{node}} has seen no renewal from {{holder}} for {{leaseMs}} ms, so it sends Update to take over the lease.',
    },
    tell: (told) => ({ ...holderOf(told), leaseMs: ms(told.params.leaseUs) }),
  },
  TR7: {
    ...onWritten,
    source: TRY,
    if: 'the write was rejected with a conflict',
    do: 'the write fails',
    say: '{{node}}’s write fails with a conflict, because the Lease object has changed since {{node}} last read it.',
  },
  TR8: {
    group: 'On request timeout',
    source: TRY,
    do: 'if half of renewDeadlineMs has passed: the request fails',
    say: '{{node}}’s request times out after {{callMs}} ms without a reply.',
    tell: ({ params }) => ({ callMs: ms(params.callUs) }),
  },
  TR9: {
    group: 'On Reset',
    source: TRY,
    if: 'the reset applies to the pending request',
    do: 'the request fails',
    say: '{{node}}’s request fails immediately, because the API server process on {{from}} has crashed.',
  },
  LE1: {
    ...onWritten,
    if: ['now < tSend + retryPeriodMs + renewDeadlineMs', 'not the leader'],
    lines: [
      'if the write succeeded and not the leader: become the leader',
      '  deadline := tSend + retryPeriodMs + renewDeadlineMs',
    ],
    say: '{{node}} acquires the lease and becomes the leader. Unless it renews the lease, it will step down in {{left}}.',
    tell: left,
  },
  LE2: {
    ...onWritten,
    do: 'if the write succeeded and already the leader: deadline := tSend + retryPeriodMs + renewDeadlineMs',
    say: '{{node}} has renewed its lease. Unless it renews again, it will step down in {{left}}.',
    tell: left,
  },
  RD1: {
    group: 'Before every step',
    source: LOOP,
    if: ['leading', 'now >= deadline'],
    lines: ['if leading and now >= deadline: step down'],
    say: '{{node}} has been unable to renew its lease for {{actMs}} ms by its own clock, so it steps down.',
    tell: ({ params }) => ({ actMs: ms(params.actUs) }),
  },
  RC1: {
    ...onRelease,
    if: ['leading', 'this process is the holder', 'careful'],
    lines: [
      'if leading and this process is the holder:',
      '  if careful: step down; send Update{holder := none}',
    ],
    say: '{{node}} steps down and then releases the lease.',
  },
  RC2: {
    ...onRelease,
    do: '  else: send Update{holder := none}; remain the leader until the reply arrives',
    say: '{{node}} releases the lease but keeps acting as leader until the API server replies.',
  },
  RC3: {
    ...onWritten,
    source: RELEASE,
    if: 'the write was a release',
    do: 'step down',
    say: '{{node}} receives the reply to its release request and only now steps down.',
  },
} satisfies Rules<CandidateState, KubernetesParams>;

const onUpdate = { group: 'On Update', source: STORE };
const onCreate = { group: 'On Create', source: STORE };
const STORED = '{{node}} records {{holder}} as the lease holder.';

const server = {
  AS0: {
    group: 'On API server start',
    source: STORE,
    do: 'load the stored Lease, if any',
    say: 'The API server {{node}} starts with its stored data intact.',
  },
  AS1: {
    group: 'On Get',
    source: STORE,
    do: 'reply GetReply{record, resourceVersion}',
    say: {
      by: 'record',
      held: '{{node}} replies to {{from}} that {{holder}} holds the lease.',
      free: '{{node}} replies to {{from}} that the lease has no holder.',
      none: '{{node}} replies to {{from}} that the Lease object does not exist yet.',
    },
    tell: ({ after }) => {
      const { record } = after.stable;
      if (record === null) return { record: 'none' };
      return { record: record.holder === null ? 'free' : 'held', holder: byNode(record.holder) };
    },
  },
  AS2: {
    ...onCreate,
    if: 'the Lease does not exist',
    do: 'store the record; increment resourceVersion',
    say: STORED,
    tell: holderOf,
  },
  AS3: {
    ...onCreate,
    do: 'else: reject with a conflict',
    say: '{{node}} rejects {{from}}’s Create, because the Lease object already exists.',
  },
  AS4: {
    ...onUpdate,
    if: 'the request’s resourceVersion matches the stored one',
    do: 'store the record; increment resourceVersion',
    say: {
      by: 'holder',
      null: '{{node}} records that the lease has been released.',
      other: STORED,
    },
    tell: holderOf,
  },
  AS5: {
    ...onUpdate,
    do: 'else: reject with a conflict',
    say: '{{node}} rejects {{from}}’s Update, because its resourceVersion is out of date.',
  },
} satisfies Rules<ServerState, KubernetesParams>;

export const table = { ...candidate, ...server };
export const rules = pseudocodeOf(table);
export type KubernetesRule = keyof typeof table;
