/** The parameters of both variants. The course gives no values, so all defaults are Conclave's. */
import type {
  DetectionTiming,
  Micros,
  ScenarioParams,
  TextbookTiming,
} from '../../../engine/protocol';
import type { DerivedParams, ParamDefinitions } from '../../../sdk/params';

const source = 'Conclave’s default. The course gives no value';

export const params = {
  checkEveryMs: {
    default: 400,
    label: 'Check interval',
    help: 'How often a node checks its successor and the IDs that it has skipped.',
    source,
  },
  replyWaitMs: {
    isMainTimeout: true,
    default: 300,
    label: 'Reply timeout',
    help: 'How long a node waits for a reply. It must be longer than a round trip.',
    source,
  },
  graceMs: {
    default: null,
    typical: 400,
    label: 'Grace period',
    help: 'How much longer a node waits for the reply to a periodic check. The first check of a new successor gets only the reply timeout.',
    source,
  },
} as const satisfies ParamDefinitions;

export const majorityParams = {
  ...params,
  confirmEveryMs: {
    default: 100,
    label: 'Confirmation interval',
    help: 'How often the leader asks all nodes to confirm its epoch.',
    source,
  },
  leaseMs: {
    default: 250,
    label: 'Lease',
    help: 'How long an ACK or a confirmation counts. Its sender supports no other candidate for that long.',
    source,
  },
} as const satisfies ParamDefinitions;

export function deriveParams(_resolved: object, given: ScenarioParams) {
  return {
    /** An exercise has no periodic checks, so it begins with one check even if it has a leader. */
    checksAtOnce: given['timing'] === 'textbook',
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;
export type MajorityParams = DerivedParams<typeof majorityParams, typeof deriveParams>;

/** Skipping a dead node during an election costs as much as in Bully and Ring. */
const MATCHED_REPLY_MS = 50;

export const matchDetection = ({ heartbeatMs, replyMs }: DetectionTiming) => ({
  checkEveryMs: heartbeatMs,
  replyWaitMs: MATCHED_REPLY_MS,
  graceMs: replyMs - MATCHED_REPLY_MS,
});

export const getPeriodicWaitUs = ({ replyWaitUs, graceUs }: Params): Micros =>
  replyWaitUs + (graceUs ?? 0);

export const getParamWarnings = ({ leaseUs, confirmEveryUs }: MajorityParams): readonly string[] =>
  leaseUs <= confirmEveryUs ? ['doubt.noLeader'] : [];

export const textbookTiming: TextbookTiming = {
  params: { replyWaitMs: 3 },
  backgroundTimers: ['check', 'overdue'],
  timerParams: { checkEveryMs: { starts: ['check'] } },
};

export const majorityTextbookTiming: TextbookTiming = {
  // The first lease must cover two round trips: for the ACKs and for the first confirmations.
  params: { replyWaitMs: 3, confirmEveryMs: 2, leaseMs: 5 },
  backgroundTimers: ['check', 'overdue', 'retry', 'confirm', 'lease'],
  // Promises always expire, so the lease that rests on them must too.
  startedTimers: ['confirm', 'lease'],
  timerParams: { checkEveryMs: { starts: ['check', 'retry'] } },
};
