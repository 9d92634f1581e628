/**
 * The rules by id, with the names of client-go: pseudocode, conditions and sentences. The handlers decide them;
 * nothing in here does.
 */
import type { Json, Values } from '../../engine/protocol';
import { pseudocodeOf } from '../shared/ruleTable';
import type { Rules, Told } from '../shared/ruleTable';
import { nodeOf } from './electing';
import type { CandidateState, KubernetesParams, ServerState } from './types';

const TRY = 'client-go, leaderelection.go: tryAcquireOrRenew';
const LOOP = 'client-go, leaderelection.go: acquire, renew';
const STORE = 'Kubernetes API: writes are conditional on resourceVersion';

const ms = (us: number): number => Math.round(us) / 1000;

/** Sentences name the node, not its process. */
const byNode = (holder: Json | undefined): Json =>
  typeof holder === 'string' ? nodeOf(holder) : null;
const holderOf = ({ values }: Told<unknown, unknown>): Values => ({
  holder: byNode(values['holder']),
});

/** For how long it may go on leading by this answer, by its own clock. */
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
const onRelease = { group: 'Asked to let go', source: RELEASE };

const candidate = {
  CA0: {
    group: 'A candidate starts',
    source: LOOP,
    do: 'a new identity; try at once',
    say: '{{node}} starts and asks who holds the lease.',
  },
  TR1: {
    group: 'A try',
    source: TRY,
    if: ['observedRecord is mine', 'now < observedTime + leaseDurationMs'],
    do: ['Update{renewTime := now}, without reading first'],
    say: '{{node}} renews its lease, so that nobody else may take it.',
  },
  TR2: {
    group: 'A try',
    source: TRY,
    do: 'else, or if that Update failed: Get',
    say: '{{node}} asks who holds the lease.',
  },
  TR3: {
    ...onAnswer,
    if: 'there is no record',
    do: 'Create{holder := me}',
    say: 'Nobody holds the lease yet: {{node}} asks for it.',
  },
  TR4: {
    ...onAnswer,
    if: ['it names another', 'the try < observedTime + leaseDurationMs'],
    lines: [
      '(a record that changed: observedTime := now)',
      'if it names another and the try began before observedTime + leaseDurationMs:',
      '  the try failed',
    ],
    say: {
      by: 'leading',
      false:
        '{{node}} hears from {{from}} that {{holder}} holds the lease, so it does not ask for it.',
      true: '{{node}} hears that {{holder}} holds the lease now. It still leads until its own time is up.',
      own: '{{node}} finds its old name from before its restart. As a new process it has to wait until that lease is over.',
    },
    tell: (told) => {
      const { leading } = told.after;
      const isOwn = !leading && holderOf(told)['holder'] === told.step.node;
      return { ...holderOf(told), leading: isOwn ? 'own' : leading };
    },
  },
  TR5: {
    ...onAnswer,
    if: 'it names me',
    do: 'Update{renewTime := now}',
    say: '{{node}} hears that it still holds the lease, and renews it.',
  },
  TR6: {
    ...onAnswer,
    do: [
      'else (it names nobody, or its lease is over):',
      '  Update{holder := me, leaderTransitions + 1}',
    ],
    say: {
      by: 'holder',
      null: 'Nobody holds the lease: {{node}} asks for it.',
      other:
        '{{holder}} has not renewed its lease for {{leaseMs}} ms, as {{node}} sees it: {{node}} asks for the lease.',
    },
    tell: (told) => ({ ...holderOf(told), leaseMs: ms(told.params.leaseUs) }),
  },
  TR7: {
    ...onWritten,
    source: TRY,
    if: 'it was refused',
    do: 'another was first',
    say: '{{node}} does not get the lease: another has written to the lease since it looked.',
  },
  TR8: {
    group: 'No answer',
    source: TRY,
    do: 'if half of renewDeadlineMs has passed: the request failed',
    say: '{{node}} gives up a request that was not answered for {{callMs}} ms.',
    tell: ({ params }) => ({ callMs: ms(params.callUs) }),
  },
  TR9: {
    group: 'On Reset',
    source: TRY,
    if: 'it is for the pending request',
    do: 'the request failed',
    say: 'The request of {{node}} fails at once, because the process on {{from}} crashed.',
  },
  LE1: {
    ...onWritten,
    if: ['now < tSend + retryPeriodMs + renewDeadlineMs', 'I do not lead'],
    lines: [
      'if it is written and I do not lead: lead',
      '  deadline := tSend + retryPeriodMs + renewDeadlineMs',
    ],
    say: '{{node}} has the lease, so it leads. Unless it renews, it stops in {{left}}.',
    tell: left,
  },
  LE2: {
    ...onWritten,
    do: 'if it is written and I lead: deadline := tSend + retryPeriodMs + renewDeadlineMs',
    say: '{{node}} has renewed its lease. Unless it renews again, it stops leading in {{left}}.',
    tell: left,
  },
  RD1: {
    group: 'Before every step',
    source: LOOP,
    if: ['leading', 'now >= deadline'],
    lines: ['leading and now >= deadline: lead no more'],
    say: '{{node}} could not renew its lease for {{actMs}} ms by its own clock: it stops leading.',
    tell: ({ params }) => ({ actMs: ms(params.actUs) }),
  },
  RC1: {
    ...onRelease,
    if: ['leading', 'the record is mine', 'careful'],
    lines: [
      'leading, and the record is mine:',
      '  if careful: lead no more; Update{holder := none}',
    ],
    say: '{{node}} stops leading and gives the lease back.',
  },
  RC2: {
    ...onRelease,
    do: '  else: Update{holder := none}, and lead until that is answered',
    say: '{{node}} gives the lease back, but leads on until that is answered.',
  },
  RC3: {
    ...onWritten,
    source: RELEASE,
    if: 'it cleared my name',
    do: 'lead no more',
    say: '{{node}} hears that it has given the lease back, and only now stops leading.',
  },
} satisfies Rules<CandidateState, KubernetesParams>;

const onUpdate = { group: 'On Update', source: STORE };
const onCreate = { group: 'On Create', source: STORE };
const STORED = '{{node}} stores that {{holder}} holds the lease.';

const server = {
  AS0: {
    group: 'The API server starts',
    source: STORE,
    do: 'what was stored is there',
    say: '{{node}} is up, with all that it had stored.',
  },
  AS1: {
    group: 'On Get',
    source: STORE,
    do: 'GetReply{record, resourceVersion}',
    say: {
      by: 'record',
      held: '{{node}} tells {{from}} that {{holder}} holds the lease.',
      free: '{{node}} tells {{from}} that nobody holds the lease.',
      none: '{{node}} tells {{from}} that nobody has held the lease yet.',
    },
    tell: ({ after }) => {
      const { record } = after.stable;
      if (record === null) return { record: 'none' };
      return { record: record.holder === null ? 'free' : 'held', holder: byNode(record.holder) };
    },
  },
  AS2: {
    ...onCreate,
    if: 'there is no record',
    do: 'store it; resourceVersion + 1',
    say: STORED,
    tell: holderOf,
  },
  AS3: {
    ...onCreate,
    do: 'else: refuse',
    say: '{{node}} refuses {{from}}: another was faster.',
  },
  AS4: {
    ...onUpdate,
    if: 'its resourceVersion is that of the record',
    do: 'store it; resourceVersion + 1',
    say: { by: 'holder', null: '{{node}} stores that nobody holds the lease.', other: STORED },
    tell: holderOf,
  },
  AS5: {
    ...onUpdate,
    do: 'else: refuse',
    say: '{{node}} refuses {{from}}: another has written to the lease since {{from}} looked.',
  },
} satisfies Rules<ServerState, KubernetesParams>;

export const table = { ...candidate, ...server };
export const rules = pseudocodeOf(table);
export type KubernetesRule = keyof typeof table;
