/**
 * Chubby's lock properties: generation order (C2), fenced writes (C3), the lock-delay (C4) and its
 * protection against late writes (C7).
 */
import type { Micros, NodeId } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { RewindableValue } from '../../../properties/rewindableState';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { Params, ReplicaState, SequencedCall } from '../protocol/types';
import {
  DURABILITY_ASSUMPTION,
  describeDrift,
  describeWipedReplica,
  getLocalTime,
  getReplicaTransition,
  getSentMessages,
  isActiveMaster,
  hasClients,
} from './stateAccessors';

/** The range of lock generations seen in the replies of one ballot. */
interface GenerationRange {
  readonly ballot: number;
  readonly min: number;
  readonly max: number;
}

/**
 * Records the lock generation in a reply, and returns a description if it is out of order, or ''
 * otherwise. Replies are ordered by ballot rather than by send time, because a reply is sent only
 * after a majority has stored the write.
 */
function checkGenerationOrder(
  spans: RewindableValue<readonly GenerationRange[]>,
  ballot: number,
  generation: number,
): string {
  const own = spans.now.find((span) => span.ballot === ballot);
  if (own !== undefined && generation < own.max) return `after generation ${own.max}`;
  for (const span of spans.now) {
    const where = `ballot ${span.ballot}`;
    if (span.ballot < ballot && span.max > generation)
      return `even though ${where} had reached generation ${span.max}`;
    if (span.ballot > ballot && span.min < generation) {
      return `even though the later ${where} was only at generation ${span.min}`;
    }
  }
  if (own?.max === generation) return '';
  const others = spans.now.filter((span) => span.ballot !== ballot);
  spans.now = [...others, { ballot, min: own?.min ?? generation, max: generation }];
  return '';
}

/** Describes a grant that evicts the holder or reuses a generation. Returns '' for any other step. */
function describeWrongGrant({ node, before, after }: NodeTransition<ReplicaState>): string {
  const was = before.stable.database;
  const is = after.stable.database;
  const isOwn = before.role === 'master' && before.stage === 'open';
  if (!isOwn || after.role !== 'master' || is.holder === null || was.holder === is.holder)
    return '';
  if (was.holder !== null)
    return `${formatNode(node)} grants the lock to session ${is.holder} while session ${was.holder} holds it`;
  if (is.generation > was.generation) return '';
  return `${formatNode(node)} reuses generation ${is.generation} for a new lock grant`;
}

export const increasingGenerations = defineProperty({
  id: 'C2',
  appliesTo: hasClients,
  claim:
    'Only one client holds the lock at a time, and each new holder gets a higher generation number.',
  assumes: DURABILITY_ASSUMPTION,
  unless: describeWipedReplica,
  source: 'Burrows 2006, section 2.4: the lock generation number',
  rules: ['LK1'],
  memory: () => ({
    clientOf: createRewindableMap<number, NodeId>(),
    spans: createRewindableValue<readonly GenerationRange[]>([]),
  }),
  holds(step, { clientOf, spans }) {
    const transition = getReplicaTransition(step);
    if (transition === null) return true;
    const wrongGrant = describeWrongGrant(transition);
    if (wrongGrant !== '') return wrongGrant;
    for (const { to, message } of getSentMessages(step, 'LOCK')) {
      const { generation } = message;
      if (generation === null) continue;
      const first = clientOf.get(generation);
      if (first === undefined) clientOf.set(generation, to);
      const nodes = [transition.node, to];
      if (first !== undefined && first !== to) {
        const why = `generation ${generation} is granted to ${formatNode(to)} after it was granted to ${formatNode(first)}`;
        return { why, nodes };
      }
      const order = checkGenerationOrder(spans, transition.after.ballot, generation);
      if (order !== '') return { why: `generation ${generation} is granted ${order}`, nodes };
    }
    return true;
  },
});

export const fencedWrites = defineProperty({
  id: 'C3',
  appliesTo: hasClients,
  claim: 'Once a newer lock holder has written, writes from older holders are rejected.',
  assumes: DURABILITY_ASSUMPTION,
  unless: describeWipedReplica,
  source: 'Burrows 2006, section 2.4: sequencers',
  rules: ['LK1'],
  memory: () => ({ spans: createRewindableValue<readonly GenerationRange[]>([]) }),
  holds(step, { spans }) {
    const transition = getReplicaTransition(step);
    if (transition === null) return true;
    for (const { to, message } of getSentMessages(step, 'CONTENTS_SET')) {
      if (!message.done) continue;
      const order = checkGenerationOrder(spans, transition.after.ballot, message.generation);
      if (order === '') continue;
      const why = `a write with generation ${message.generation} is accepted ${order}`;
      return { why, nodes: [transition.node, to] };
    }
    return true;
  },
});

export const waitsForLockDelay = defineProperty({
  id: 'C4',
  appliesTo: hasClients,
  isInternal: true,
  claim:
    'After a lock holder’s session expires, no client acquires the lock until the lock-delay ends.',
  source: 'Burrows 2006, section 2.4: the lock-delay',
  memory: () => ({
    /**
     * For each active master, the local time at which it learned that the holder's session had
     * expired.
     */
    since: createRewindableMap<NodeId, Micros>(),
    /**
     * The highest clock reading of each master since the lock-delay began. A clock may be set back
     * after the delay has ended.
     */
    latest: createRewindableMap<NodeId, Micros>(),
  }),
  holds(step, { since, latest }) {
    const transition = getReplicaTransition(step);
    if (transition === null) return true;
    const { node, before, after } = transition;
    const now = getLocalTime(step, node);
    const began = since.get(node);
    const maxNow = Math.max(latest.get(node) ?? now, now);
    const isDelayActive = isActiveMaster(after) && after.stable.database.delayed;
    if (isDelayActive) {
      if (began === undefined) since.set(node, now);
      latest.set(node, maxNow);
    } else {
      since.delete(node);
      latest.delete(node);
    }
    const isGrant = isActiveMaster(before) && before.stable.database.delayed && !isDelayActive;
    if (!isGrant || !isActiveMaster(after) || after.stable.database.holder === null) return true;
    const waitedUs = maxNow - (began ?? maxNow);
    if (waitedUs >= (step.params as Params).lockDelayUs) return true;
    return `${formatNode(node)} grants the lock only ${formatRoundedTime(waitedUs / 1000)} after the previous holder’s session expired`;
  },
});

export const noLateWrites = defineProperty({
  id: 'C7',
  appliesTo: hasClients,
  kind: 'IF',
  claim:
    'No delayed write from a previous holder arrives after another client has acquired the lock.',
  assumes:
    'The lock-delay is longer than any message delay, and clocks run at nearly the same rate.',
  source: 'Burrows 2006, section 2.4: the purpose of the lock-delay',
  rules: ['LK1'],
  memory: (run) => ({
    params: run.params as Params,
    released: createRewindableValue(false),
    /** Maps each generation to the session that was granted the lock. */
    sessionOf: createRewindableMap<number, number>(),
    /**
     * True if the first late write came from a session that never held its generation. Null until a
     * late write arrives.
     */
    mistaken: createRewindableValue<boolean | null>(null),
  }),
  holds(step, { released, sessionOf, mistaken }) {
    if (getSentMessages(step, 'RELEASE').length > 0) released.now = true;
    const transition = getReplicaTransition(step);
    if (transition === null) return true;
    const given = transition.after.stable.database;
    if (isActiveMaster(transition.after) && given.holder !== null) {
      const known = sessionOf.get(given.generation);
      if (known !== given.holder) sessionOf.set(given.generation, given.holder);
    }
    if (step.event.kind !== 'deliver') return true;
    if (step.message?.type !== 'SET_CONTENTS' || !isActiveMaster(transition.before)) return true;
    const { generation, session } = step.message as unknown as SequencedCall;
    const { generation: newest, holder } = transition.before.stable.database;
    if (generation >= newest || holder === null) return true;
    // The `LOCK` reply names no session and is sent only after a majority has stored the grant.
    // By then the original session and its lock-delay may have ended, and the client may have a
    // new session.
    mistaken.now ??= session !== sessionOf.get(generation);
    const why = `a write from ${formatNode(step.from ?? 'a client')} arrived after the lock had been granted again`;
    return { why, nodes: [transition.node, ...(step.from === null ? [] : [step.from])] };
  },
  findUnmetAssumption({ params, released, mistaken }, faultStats, world) {
    if (faultStats.delayUsMax >= params.lockDelayUs)
      return 'a message was in flight for longer than the lock-delay';
    if (released.now) return 'a holder released the lock';
    if (mistaken.now === true)
      return 'a client mistook a grant to an earlier session for a grant to its current one';
    return describeDrift(faultStats, params) || describeWipedReplica(faultStats, world);
  },
});
