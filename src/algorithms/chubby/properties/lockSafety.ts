/**
 * Chubby's lock properties: generation order (C2), fenced writes (C3), the lock-delay (C4) and its
 * protection against late writes (C7).
 */
import type { ChubbyParams, CallWithLockSequencer } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { RewindableValue } from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import {
  DURABILITY_ASSUMPTION_TEXT,
  explainClockDriftViolation,
  explainDiskWipeViolation,
  isActiveMaster,
  getLocalTime,
  getChubbyParams,
  getChubbyReplicaTransition,
  getSentMessages,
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

export const increasingLockGenerationsProperty: Property = {
  id: 'C2',
  kind: 'MUST',
  claim:
    'Only one client holds the lock at a time, and each new holder gets a higher generation number.',
  assumes: DURABILITY_ASSUMPTION_TEXT,
  unless: explainDiskWipeViolation,
  source: 'Burrows 2006, section 2.4: the lock generation number',
  start: () => {
    const clientOf = createRewindableMap<number, NodeId>();
    const spans = createRewindableValue<readonly GenerationRange[]>([]);
    const checkGrant = (step: Step): Violation | null => {
      const transition = getChubbyReplicaTransition(step);
      if (transition === null) return null;
      const was = transition.before.stable.database;
      const is = transition.after.stable.database;
      const isOwn = transition.before.role === 'master' && transition.before.stage === 'open';
      if (!isOwn || transition.after.role !== 'master' || is.holder === null) return null;
      if (was.holder === is.holder) return null;
      if (was.holder !== null) {
        const why = formatClause`${transition.node} grants the lock to session ${is.holder} while session ${was.holder} holds it`;
        return createViolation(step, why, [transition.node]);
      }
      if (is.generation > was.generation) return null;
      const why = formatClause`${transition.node} reuses generation ${is.generation} for a new lock grant`;
      return createViolation(step, why, [transition.node]);
    };
    return createStatefulChecker([clientOf, spans], {
      see: (step) => {
        const violation = checkGrant(step);
        const transition = getChubbyReplicaTransition(step);
        if (violation !== null || transition === null) return violation;
        for (const { to, message } of getSentMessages(step, 'LOCK')) {
          const { generation } = message;
          if (generation === null) continue;
          const first = clientOf.get(generation);
          if (first === undefined) clientOf.set(generation, to);
          const nodes = [transition.node, to];
          if (first !== undefined && first !== to) {
            return createViolation(
              step,
              formatClause`generation ${generation} is granted to ${to} after it was granted to ${first}`,
              nodes,
            );
          }
          const order = checkGenerationOrder(spans, transition.after.ballot, generation);
          if (order !== '')
            return createViolation(step, `generation ${generation} is granted ${order}`, nodes);
        }
        return null;
      },
    });
  },
};

export const fencedWritesProperty: Property = {
  id: 'C3',
  kind: 'MUST',
  claim: 'Once a newer lock holder has written, writes from older holders are rejected.',
  assumes: DURABILITY_ASSUMPTION_TEXT,
  unless: explainDiskWipeViolation,
  source: 'Burrows 2006, section 2.4: sequencers',
  start: () => {
    const spans = createRewindableValue<readonly GenerationRange[]>([]);
    return createStatefulChecker([spans], {
      see: (step) => {
        const transition = getChubbyReplicaTransition(step);
        if (transition === null) return null;
        for (const { to, message } of getSentMessages(step, 'CONTENTS_SET')) {
          if (!message.done) continue;
          const order = checkGenerationOrder(spans, transition.after.ballot, message.generation);
          if (order === '') continue;
          const why = `a write with generation ${message.generation} is accepted ${order}`;
          return createViolation(step, why, [transition.node, to]);
        }
        return null;
      },
    });
  },
};

export const lockDelayRespectedProperty: Property = {
  id: 'C4',
  kind: 'MUST',
  isInternal: true,
  claim:
    'After a lock holder’s session expires, no client acquires the lock until the lock-delay ends.',
  assumes: '',
  source: 'Burrows 2006, section 2.4: the lock-delay',
  start: () => {
    /**
     * For each active master, the local time at which it learned that the holder's session had
     * expired.
     */
    const since = createRewindableMap<NodeId, Micros>();
    /**
     * The highest clock reading of each master since the lock-delay began. A clock may be set back
     * after the delay has ended.
     */
    const latest = createRewindableMap<NodeId, Micros>();
    return createStatefulChecker([since, latest], {
      see: (step) => {
        const transition = getChubbyReplicaTransition(step);
        if (transition === null) return null;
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
        if (!isGrant || !isActiveMaster(after) || after.stable.database.holder === null)
          return null;
        const waitedUs = maxNow - (began ?? maxNow);
        if (waitedUs >= getChubbyParams(step).lockDelayUs) return null;
        const why = formatClause`${node} grants the lock only ${waitedUs / 1000} ms after the previous holder’s session expired`;
        return createViolation(step, why, [node]);
      },
    });
  },
};

export const noLateWritesProperty: Property = {
  id: 'C7',
  kind: 'IF',
  claim:
    'No delayed write from a previous holder arrives after another client has acquired the lock.',
  assumes:
    'The lock-delay is longer than any message delay, and clocks run at nearly the same rate.',
  source: 'Burrows 2006, section 2.4: the purpose of the lock-delay',
  start: (run) => {
    const released = createRewindableValue<boolean>(false);
    /** Maps each generation to the session that was granted the lock. */
    const sessionOf = createRewindableMap<number, number>();
    /**
     * True if the first late write came from a session that never held its generation. Null until a
     * late write arrives.
     */
    const mistaken = createRewindableValue<boolean | null>(null);
    return createStatefulChecker([released, sessionOf, mistaken], {
      see: (step) => {
        if (getSentMessages(step, 'RELEASE').length > 0) released.now = true;
        const transition = getChubbyReplicaTransition(step);
        if (transition === null) return null;
        const given = transition.after.stable.database;
        if (isActiveMaster(transition.after) && given.holder !== null) {
          const known = sessionOf.get(given.generation);
          if (known !== given.holder) sessionOf.set(given.generation, given.holder);
        }
        if (step.event.kind !== 'deliver') return null;
        if (step.message?.type !== 'SET_CONTENTS' || !isActiveMaster(transition.before))
          return null;
        const { generation, session } = step.message as unknown as CallWithLockSequencer;
        const { generation: newest, holder } = transition.before.stable.database;
        if (generation >= newest || holder === null) return null;
        // The `LOCK` reply names no session and is sent only after a majority has stored the grant.
        // By then the original session and its lock-delay may have ended, and the client may have a
        // new session.
        mistaken.now ??= session !== sessionOf.get(generation);
        const why = formatClause`a write from ${step.from ?? 'a client'} arrived after the lock had been granted again`;
        return createViolation(step, why, [
          transition.node,
          ...(step.from === null ? [] : [step.from]),
        ]);
      },
      assumed: (faultStats, world) => {
        const params = run.params as ChubbyParams;
        const isShort = faultStats.delayUsMax >= params.lockDelayUs;
        const why =
          (isShort ? 'a message was in flight for longer than the lock-delay' : '') ||
          (released.now ? 'a holder released the lock' : '') ||
          (mistaken.now === true
            ? 'a client mistook a grant to an earlier session for a grant to its current one'
            : '') ||
          explainClockDriftViolation(faultStats, params) ||
          explainDiskWipeViolation(faultStats, world);
        return { held: why === '', why };
      },
    });
  },
};
