/**
 * Compares what the page shows about a run (its claims) with the expected state, and describes each
 * mismatch.
 */
import type { UiClaim } from './uiClaimTypes';
import { formatUiClaim } from './uiClaimTypes';
import type { LeadershipUiClaim, ExpectedLeadershipContext } from './checkLeadershipClaims';
import { isLeadershipUiClaim, checkLeadershipUiClaim } from './checkLeadershipClaims';
import type {
  ExpectedInFlightMessage,
  ExpectedNodeState,
  ExpectedRunState,
} from './referenceSimulation';

/** Something that the page shows and that contradicts the expected state of the run. */
export interface UiClaimMismatch {
  readonly claim: UiClaim;
  /** The failure message, with the UI area, the claim and the actual value. */
  readonly said: string;
}

export function findFalseUiClaims(
  claims: readonly UiClaim[],
  expected: ExpectedRunState,
): readonly UiClaimMismatch[] {
  return claims.flatMap((claim) => {
    const actual = checkClaim(claim, expected);
    if (actual === null) return [];
    return [{ claim, said: `${claim.by}: ${formatUiClaim(claim)}. In truth: ${actual}` }];
  });
}

/**
 * Checks one statement that the page makes. Returns null if it is true, or the actual value if it
 * is false.
 */
function checkClaim(claim: UiClaim, expected: ExpectedRunState): string | null {
  if (isLeadershipUiClaim(claim))
    return checkLeadershipUiClaim(claim, getLeadershipContext(expected));
  if ('node' in claim) {
    const node = expected.nodes.get(claim.node);
    if (node === undefined) return 'there is no such node';
    return checkNodeClaim(claim, node, expected);
  }
  switch (claim.on) {
    case 'nodes': {
      const ids = [...expected.nodes.keys()];
      const { folds = [] } = claim;
      const missing = folds.length > 0 ? ids.filter((id) => !claim.ids.includes(id)) : [];
      // A fold counts nodes of one kind, which is the first letter of their names.
      const counts = missing.map((id) => missing.filter((other) => other[0] === id[0]).length);
      const isSo =
        ids.filter((id) => !missing.includes(id)).join() === claim.ids.join() &&
        folds.every((count) => counts.includes(count));
      return isSo ? null : `they are ${ids.join(', ')}`;
    }
    case 'papers': {
      const servers = expected.servers.filter((id) => claim.drawn.includes(id)).join();
      return actualUnless(expected.servers.length === 0 || claim.are.includes(servers), servers);
    }
    case 'instant': {
      const ms = expected.us / 1000;
      return Math.abs(claim.ms - ms) <= claim.within ? null : `it is ${ms} ms`;
    }
    case 'events':
      return actualUnless(claim.count === expected.events, expected.events);
    case 'sending': {
      const { from, to, word } = claim;
      const same = expected.flights.filter(
        (one) => one.from === from && one.to === to && one.accessibleLabel === word,
      );
      // Only non-routine messages must be listed. Routine messages may appear only in a count, even
      // if a listed message has the same label.
      const least = same.filter(({ routine }) => !routine).length;
      return actualUnless(claim.count >= least && claim.count <= same.length, same.length);
    }
    case 'messages': {
      const isFolded = (id: string): boolean => claim.drawn?.includes(id) === false;
      const flights = expected.flights.map((one) =>
        isFolded(one.from) || isFolded(one.to) || (claim.some && one.isBookkeeping)
          ? { ...one, routine: true }
          : one,
      );
      return checkMessageLabels(claim.words, claim.some, flights, claim.hearts);
    }
    case 'flight': {
      const same = expected.flights.filter((one) => hasLabel(one, claim.word));
      const isNear = same.some(({ from, to }) => claim.ways.includes(`${from}>${to}`));
      return isNear ? null : `it flies ${same.map(({ from, to }) => `${from}>${to}`).join(', ')}`;
    }
    case 'arrow': {
      const flight = expected.flights.find(({ sent }) => sent === claim.sent);
      if (flight === undefined) return actualUnless(!claim.isInFlight, 'it is not in flight');
      const isDrawnAt = (end: 'from' | 'to'): boolean =>
        claim[end].includes(flight[end]) || !claim.named.includes(flight[end]);
      return actualUnless(isDrawnAt('from') && isDrawnAt('to'), `${flight.from}>${flight.to}`);
    }
    case 'count':
      return actualUnless(claim.of === expected.flights.length, expected.flights.length);
    case 'unreadable':
      return 'it must be readable';
  }
}

type NodeClaim = Exclude<Extract<UiClaim, { readonly node: string }>, LeadershipUiClaim>;

function getLeadershipContext({
  leadership,
  heard,
  setup,
  flights,
}: ExpectedRunState): ExpectedLeadershipContext {
  return {
    leadership,
    heard,
    setup,
    flights: flights.map(({ from, to, written, short, refuses, asks }) => ({
      way: `${from}>${to}`,
      words: [written, short],
      refuses,
      asks,
    })),
  };
}

function checkNodeClaim(
  claim: NodeClaim,
  node: ExpectedNodeState,
  { leadership }: ExpectedRunState,
): string | null {
  switch (claim.on) {
    case 'up':
      return actualUnless(claim.is === node.up, node.up ? 'it is up' : 'it is down');
    case 'paused':
      return actualUnless(claim.is === node.paused, node.paused ? 'it is' : 'it is not');
    case 'role':
      if (claim.by === 'stage' && claim.is === node.beliefTitle) return null;
      // A ledger gives this title to the sender of a stale charge.
      if (claim.by === 'stage' && claim.is === 'Old leader' && !node.isEstablished) return null;
      return actualUnless(claim.is.toLowerCase() === node.roleWord.toLowerCase(), node.roleWord);
    case 'glyph':
      return actualUnless(claim.is === node.glyph.replace('electing', 'hand'), node.glyph);
    case 'badge':
      return actualUnless(claim.is === node.badge, node.badge);
    case 'seated':
      return actualUnless(claim.is === node.seated, node.seated ? 'it does' : 'it does not');
    case 'believes':
      return actualUnless(claim.is === node.believes, node.believes ?? 'nobody');
    case 'lane': {
      const status = getLaneStatus(node, claim.node, leadership.status);
      return actualUnless(claim.is === status, status);
    }
    case 'number':
      return actualUnless(claim.is === node.number, node.number);
    case 'votes':
      return actualUnless(claim.is === node.votes, node.votes);
    case 'variable': {
      const value = node.variables.get(claim.name);
      const is = normalizeValue(claim.is);
      // A variable that no longer exists is shown as empty.
      if (value === undefined) return is === '' ? null : 'it has no such variable';
      return actualUnless(is === normalizeValue(JSON.stringify(value)), JSON.stringify(value));
    }
    case 'timers':
      return actualUnless(claim.count === node.timers, node.timers);
    case 'inbox':
      return actualUnless(claim.count === node.inbox, node.inbox);
  }
}

/** Strips punctuation and truncates, so that formatting differences are ignored. */
function normalizeValue(written: string): string {
  return written
    .replaceAll(/\bnull\b/g, '')
    .replace(/^empty$/, '')
    .replaceAll(/\\n/g, '')
    .replaceAll(/[^\w.-]/g, '')
    .slice(0, 200);
}

function actualUnless(isTrue: boolean, actual: string | number | null): string | null {
  return isTrue ? null : String(actual);
}

function getLaneStatus(
  { up, paused, isEstablished, glyph, believes }: ExpectedNodeState,
  id: string,
  { working, conflicting, stale }: ExpectedRunState['leadership']['status'],
): string {
  if (!up) return 'down';
  if (paused) return 'paused';
  if (stale.includes(id)) return 'claims';
  if (glyph === 'keeps') return 'plain';
  if (isEstablished || working === id || conflicting.includes(id)) return 'leads';
  if (glyph === 'crown' || believes === id) return 'claims';
  return glyph === 'hand' || glyph === 'electing' ? 'stands' : 'plain';
}

const hasLabel = ({ written, short }: ExpectedInFlightMessage, text: string): boolean =>
  text === written || text === short;

/** Checks that each label matches a message in flight, and that no required message is missing. */
function checkMessageLabels(
  words: readonly string[],
  some: boolean,
  flights: readonly ExpectedInFlightMessage[],
  hearts = 0,
): string | null {
  // Match non-routine messages first, so that only optional ones are left over.
  const unmatched = [...flights].sort((a, b) => Number(a.routine) - Number(b.routine));
  const take = (isIt: (flight: ExpectedInFlightMessage) => boolean): boolean => {
    const at = unmatched.findIndex(isIt);
    if (at >= 0) unmatched.splice(at, 1);
    return at >= 0;
  };
  // Match full labels first, because many messages can share a short form.
  const shorts = words.filter((word) => !take(({ written }) => written === word));
  if (!shorts.every((word) => take(({ short }) => short === word))) return formatFlights(flights);
  const isCounted = some || unmatched.length === hearts;
  return isCounted && unmatched.every(({ routine }) => routine) ? null : formatFlights(flights);
}

function formatFlights(flights: readonly ExpectedInFlightMessage[]): string {
  return flights.map(({ from, to, written }) => `“${written}” ${from}>${to}`).join(', ') || 'none';
}
