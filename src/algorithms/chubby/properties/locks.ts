/**
 * Chubby's lock properties: generation order (C2), fenced writes (C3), the lock-delay (C4) and its
 * protection against late writes (C7).
 */
import type { ChubbyParams, Sequenced } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { breach, cell, history, remembering } from '../../../properties/history';
import type { Cell } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import {
  DURABLE,
  clocksFail,
  forgotten,
  isInOffice,
  nowOf,
  paramsOf,
  replicaOf,
  sends,
} from './view';

/** The range of lock generations seen in the replies of one ballot. */
interface Span {
  readonly ballot: number;
  readonly least: number;
  readonly most: number;
}

/**
 * Records a reply and describes any ordering conflict; returns '' if there is none. A reply is sent
 * only once a majority has the write, so replies of a later ballot are ordered after all replies of
 * an earlier ballot, regardless of send time.
 */
function outOfOrder(spans: Cell<readonly Span[]>, ballot: number, generation: number): string {
  const own = spans.now.find((span) => span.ballot === ballot);
  if (own !== undefined && generation < own.most) return `after generation ${own.most}`;
  for (const span of spans.now) {
    const where = `ballot ${span.ballot}`;
    if (span.ballot < ballot && span.most > generation)
      return `even though ${where} had reached generation ${span.most}`;
    if (span.ballot > ballot && span.least < generation) {
      return `even though the later ${where} was only at generation ${span.least}`;
    }
  }
  if (own?.most === generation) return '';
  const others = spans.now.filter((span) => span.ballot !== ballot);
  spans.now = [...others, { ballot, least: own?.least ?? generation, most: generation }];
  return '';
}

export const risingGenerations: Property = {
  id: 'C2',
  kind: 'MUST',
  claim:
    'Only one client holds the lock at a time, and each new holder gets a higher generation number.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Burrows 2006, section 2.4: the lock generation number',
  start: () => {
    const clientOf = history<number, NodeId>();
    const spans = cell<readonly Span[]>([]);
    const granted = (step: Step): Breach | null => {
      const seen = replicaOf(step);
      if (seen === null) return null;
      const was = seen.before.stable.database;
      const is = seen.after.stable.database;
      const isOwn = seen.before.role === 'master' && seen.before.stage === 'open';
      if (!isOwn || seen.after.role !== 'master' || is.holder === null) return null;
      if (was.holder === is.holder) return null;
      if (was.holder !== null) {
        const why = `${seen.node} grants the lock to session ${is.holder} while session ${was.holder} holds it`;
        return breach(step, why, [seen.node]);
      }
      if (is.generation > was.generation) return null;
      const why = `${seen.node} reuses generation ${is.generation} for a new lock grant`;
      return breach(step, why, [seen.node]);
    };
    return remembering([clientOf, spans], {
      see: (step) => {
        const wrong = granted(step);
        const seen = replicaOf(step);
        if (wrong !== null || seen === null) return wrong;
        for (const { to, message } of sends(step, 'LOCK')) {
          const { generation } = message;
          if (generation === null) continue;
          const first = clientOf.get(generation);
          if (first === undefined) clientOf.set(generation, to);
          const nodes = [seen.node, to];
          if (first !== undefined && first !== to) {
            return breach(
              step,
              `generation ${generation} is granted to ${to} after it was granted to ${first}`,
              nodes,
            );
          }
          const order = outOfOrder(spans, seen.after.ballot, generation);
          if (order !== '')
            return breach(step, `generation ${generation} is granted ${order}`, nodes);
        }
        return null;
      },
    });
  },
};

export const fencedWrites: Property = {
  id: 'C3',
  kind: 'MUST',
  claim: 'Once a newer lock holder has written, writes from older holders are rejected.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Burrows 2006, section 2.4: sequencers',
  start: () => {
    const spans = cell<readonly Span[]>([]);
    return remembering([spans], {
      see: (step) => {
        const seen = replicaOf(step);
        if (seen === null) return null;
        for (const { to, message } of sends(step, 'CONTENTS_SET')) {
          if (!message.done) continue;
          const order = outOfOrder(spans, seen.after.ballot, message.generation);
          if (order === '') continue;
          const why = `a write with generation ${message.generation} is accepted ${order}`;
          return breach(step, why, [seen.node, to]);
        }
        return null;
      },
    });
  },
};

export const lockDelay: Property = {
  id: 'C4',
  kind: 'MUST',
  claim:
    'After a lock holder’s session expires, no client acquires the lock until the lock-delay ends.',
  assumes: '',
  source: 'Burrows 2006, section 2.4: the lock-delay',
  start: () => {
    /**
     * For each active master, the local time at which it learned that the holder's session had
     * expired.
     */
    const since = history<NodeId, Micros>();
    /**
     * The highest clock reading of each master since the lock-delay began. A clock may be set back
     * after the delay has ended.
     */
    const latest = history<NodeId, Micros>();
    return remembering([since, latest], {
      see: (step) => {
        const seen = replicaOf(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const now = nowOf(step, node);
        const began = since.get(node);
        const most = Math.max(latest.get(node) ?? now, now);
        const isOn = isInOffice(after) && after.stable.database.delayed;
        if (isOn) {
          if (began === undefined) since.set(node, now);
          latest.set(node, most);
        } else {
          since.delete(node);
          latest.delete(node);
        }
        const isGrant = isInOffice(before) && before.stable.database.delayed && !isOn;
        if (!isGrant || !isInOffice(after) || after.stable.database.holder === null) return null;
        const waitedUs = most - (began ?? most);
        if (waitedUs >= paramsOf(step).lockDelayUs) return null;
        const why = `${node} grants the lock only ${waitedUs / 1000} ms after the previous holder’s session expired`;
        return breach(step, why, [node]);
      },
    });
  },
};

export const nothingLate: Property = {
  id: 'C7',
  kind: 'IF',
  claim:
    'No delayed write from a previous holder arrives after another client has acquired the lock.',
  assumes:
    'The lock-delay is longer than any message delay, and clocks run at nearly the same rate.',
  source: 'Burrows 2006, section 2.4: the purpose of the lock-delay',
  start: (run) => {
    const released = cell<boolean>(false);
    /** Maps each generation to the session that was granted the lock. */
    const sessionOf = history<number, number>();
    /**
     * True if the first late write came from a session that never held its generation. Null until a
     * late write arrives.
     */
    const mistaken = cell<boolean | null>(null);
    return remembering([released, sessionOf, mistaken], {
      see: (step) => {
        if (sends(step, 'RELEASE').length > 0) released.now = true;
        const seen = replicaOf(step);
        if (seen === null) return null;
        const given = seen.after.stable.database;
        if (isInOffice(seen.after) && given.holder !== null) {
          const known = sessionOf.get(given.generation);
          if (known !== given.holder) sessionOf.set(given.generation, given.holder);
        }
        if (step.event.kind !== 'deliver') return null;
        if (step.message?.type !== 'SET_CONTENTS' || !isInOffice(seen.before)) return null;
        const { generation, session } = step.message as unknown as Sequenced;
        const { generation: newest, holder } = seen.before.stable.database;
        if (generation >= newest || holder === null) return null;
        // LOCK does not name a session, and is sent only once a majority has stored the grant. By
        // then the session and its lock-delay may have ended, and the client may have opened a new
        // session.
        mistaken.now ??= session !== sessionOf.get(generation);
        const why = `a write from ${step.from ?? 'a client'} arrived after the lock had been granted again`;
        return breach(step, why, [seen.node, ...(step.from === null ? [] : [step.from])]);
      },
      assumed: (ledger) => {
        const params = run.params as ChubbyParams;
        const isShort = ledger.delayUsMax >= params.lockDelayUs;
        const why =
          (isShort ? 'a message was in flight for longer than the lock-delay' : '') ||
          (released.now ? 'a holder released the lock' : '') ||
          (mistaken.now === true
            ? 'a client mistook a grant to an earlier session for a grant to its current one'
            : '') ||
          clocksFail(ledger, params) ||
          forgotten(ledger);
        return { held: why === '', why };
      },
    });
  },
};
