/** A short way to write the checks for an algorithm's step captions. */
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import {
  believesItIsLeader,
  getMajoritySize,
  getMessageRecipients,
  getNodeSnapshot,
  hasPendingDiskWrite,
  mergePhraseChecks,
} from '../../../narration/testing/captionClaimHelpers';
import type {
  CaptionCheckContext,
  PhraseChecks,
} from '../../../narration/testing/captionClaimHelpers';
import type { NodeSnapshot } from '../../../narration/testing/independentRunRecord';

type Message = { readonly [field: string]: unknown };
/** A predicate, or the fields that a message must have. */
type MessageFilter = Message | ((message: Message) => boolean);

export type CaptionValues = Parameters<PhraseChecks[string]>[0];

/** What happened in the step that a caption describes. `S` is the node's state, and `P` the parameters. */
export interface StepEvidence<S, P = unknown> {
  readonly step: Step;
  readonly context: CaptionCheckContext;
  readonly params: P;
  readonly kind: Step['event']['kind'];
  /** The name of the timer that fired. */
  readonly timer: string | undefined;
  readonly node: NodeId;
  /** Empty if the step handled no message. */
  readonly from: NodeId;
  readonly message: Message;
  readonly ownId: number;
  /** The time on the node's own clock. */
  readonly nowUs: Micros;
  /** The number of nodes that can become the leader, and a majority of them. */
  readonly size: number;
  readonly quorum: number;
  readonly before: S;
  readonly after: S;
  /** The node's role and belief before and after the step, according to the independent record. */
  readonly was: NodeSnapshot;
  readonly now: NodeSnapshot;
  readonly wasLeader: boolean;
  readonly isLeader: boolean;
  readonly sendsNothing: boolean;
  readonly waitsForDisk: boolean;
  readonly getRecipients: (type: string, filter?: MessageFilter) => readonly NodeId[];
  readonly countRecipients: (type: string, filter?: MessageFilter) => number;
  readonly sendsTo: (to: unknown, type: string, filter?: MessageFilter) => boolean;
  /** The duration for which the step sets this timer, or NaN. */
  readonly getTimerUs: (name: string) => Micros;
}

/**
 * Each key lists the captions that make one statement, as `RULE`, `RULE.variant` or `quiet.…` with
 * spaces between. `*` matches any text. A caption must pass every check that lists it.
 */
export interface StepChecks<S, P = unknown> {
  readonly [captions: string]: (step: StepEvidence<S, P>, values: CaptionValues) => boolean;
}

export const toUs = (ms: unknown): Micros => Math.round(Number(ms) * 1000);

/** Resolves a caption's value that is a node ID or the word "itself". */
export const resolveNode = (name: unknown, self: NodeId): unknown =>
  name === 'itself' ? self : name;

export { holdsForListedNodes } from '../../../narration/testing/captionClaimHelpers';

function readEvidence<S, P>(
  step: Step,
  node: NodeId,
  context: CaptionCheckContext,
): StepEvidence<S, P> {
  const { priority, clock } = step.world.node(node);
  const getRecipients = (type: string, filter: MessageFilter = {}): readonly NodeId[] =>
    getMessageRecipients({ step }, type, (message) =>
      typeof filter === 'function'
        ? filter(message)
        : Object.entries(filter).every(([field, value]) => message[field] === value),
    );
  return {
    step,
    context,
    params: step.params as P,
    kind: step.event.kind,
    timer: step.event.timer?.name,
    node,
    from: step.from ?? '',
    message: step.message ?? {},
    ownId: priority,
    nowUs: clock.localUs,
    size: context.ids.length,
    quorum: getMajoritySize(context),
    before: (step.before ?? step.after) as S,
    after: step.after as S,
    was: getNodeSnapshot(context.was, node),
    now: getNodeSnapshot(context.now, node),
    wasLeader: believesItIsLeader(context.was, node),
    isLeader: believesItIsLeader(context.now, node),
    sendsNothing: step.effects.every((effect) => effect.do !== 'send'),
    waitsForDisk: hasPendingDiskWrite(context),
    getRecipients,
    countRecipients: (type, filter) => getRecipients(type, filter).length,
    sendsTo: (to, type, filter) => getRecipients(type, filter).includes(String(to)),
    getTimerUs: (name) =>
      step.effects
        .flatMap((one) => (one.do === 'setTimer' && one.name === name ? one.us : []))
        .at(-1) ?? NaN,
  };
}

/** Also checks that each caption's `node` and `from` are those of its step. */
export function createStepPhraseChecks<S, P = unknown>(checks: StepChecks<S, P>): PhraseChecks {
  const tables = Object.entries(checks).flatMap(([captions, check]) =>
    captions.split(' ').map((caption): PhraseChecks => ({
      [caption.startsWith('quiet.') ? caption : `say.${caption}`]: (values, _, step, context) =>
        !!step?.node &&
        values['node'] === step.node &&
        resolveNode(values['from'] ?? '', step.node) === (step.from ?? '') &&
        check(readEvidence(step, step.node, context), values),
    })),
  );
  return mergePhraseChecks(...tables);
}
