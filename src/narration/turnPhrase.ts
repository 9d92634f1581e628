/**
 * Describes in one sentence what the algorithm did without a command: an election or attempt
 * started, or a leader was elected, established or lost. Node beliefs come from recorded facts and
 * are never inferred.
 */
import type { NodeId, Phrase, UnseatReason } from '../engine/protocol';
import type { RunView } from '../session/types';
import { attemptPhrase } from './attempts';
import { BEATS, told } from './beat';
import type { Told } from './beat';
import { chronicleOf } from './chronicle';
import { newBelievers } from './happening';
import type { Happening, Seating } from './happening';
import { allVote } from './members';
import { rivalsAfter } from './rivals';
import { list, phrase, word } from './words';

/** English caption templates for election events. */
export const turnTexts = {
  openedAtStart: 'The run begins with no leader.',
  opened: 'An election begins.',
  openedBy: '{{node}} has lost its leader, so an election begins.',
  attempt: '{{node}} starts an election.',
  asks: '{{node}} tries to become the leader.',
  attemptIn: '{{node}} starts an election for {{word}} {{attempt}}.',
  attemptMany: '{{nodes}} start elections at the same time.',
  takesLead: '{{node}} becomes the leader.',
  takesLeadIn: '{{node}} becomes the leader for {{word}} {{attempt}}.',
  takesLeadUnheard: '{{node}} becomes the leader, but the other nodes do not know yet.',
  takesLeadUnheardIn:
    '{{node}} becomes the leader for {{word}} {{attempt}}, but the other nodes do not know yet.',
  acceptedByMajority: '{{node}} is the leader now that a majority has accepted it.',
  acceptedByMajorityIn:
    '{{node}} is the leader for {{word}} {{attempt}} now that a majority has accepted it.',
  acceptedByVoters: '{{node}} is the leader now that a majority of the voters has accepted it.',
  acceptedByVotersIn:
    '{{node}} is the leader for {{word}} {{attempt}} now that a majority of the voters has accepted it.',
  accepted_one: '{{node}} is the leader, and {{count}} of {{total}} nodes agrees.',
  accepted_other: '{{node}} is the leader, and {{count}} of {{total}} nodes agree.',
  acceptedIn_one:
    '{{node}} is the leader for {{word}} {{attempt}}, and {{count}} of {{total}} nodes agrees.',
  acceptedIn_other:
    '{{node}} is the leader for {{word}} {{attempt}}, and {{count}} of {{total}} nodes agree.',
  granted: '{{node}} is the leader because {{why}}.',
  alone: '{{node}} is the leader because it is the only node.',
  aloneIn: '{{node}} is the leader for {{word}} {{attempt}} because it is the only node.',
  stepsDown: '{{node}} steps down as the leader.',
  stepsDownIn: '{{node}} steps down as the leader for {{word}} {{attempt}}.',
  stepsDownWhy: '{{node}} steps down as the leader because {{why}}.',
  stepsDownWhyIn: '{{node}} steps down as the leader for {{word}} {{attempt}} because {{why}}.',
  givesWay: '{{node}} no longer believes it is the leader.',
  lostLinks:
    '{{node}} can reach only {{reached}} of {{total}} nodes (a majority is {{needed}}). It believes it is still the leader but cannot make progress.',
  lostLinksIn:
    '{{node}} can reach only {{reached}} of {{total}} nodes (a majority is {{needed}}). It believes it is still the leader for {{word}} {{attempt}} but cannot make progress.',
  lostVoters:
    '{{node}} can no longer reach a majority of the voters. It believes it is still the leader but cannot make progress.',
  lostVotersIn:
    '{{node}} can no longer reach a majority of the voters. It believes it is still the leader for {{word}} {{attempt}} but cannot make progress.',
  lostLease: '{{node}} is no longer the leader, but it does not know that yet.',
  lostLeaseIn:
    '{{node}} is no longer the leader for {{word}} {{attempt}}, but it does not know that yet.',
  lostByCrash: '{{node}} is no longer the leader because it is down.',
  lostByCrashIn: '{{node}} is no longer the leader for {{word}} {{attempt}} because it is down.',
};

const LOST: Readonly<Record<UnseatReason, string>> = {
  crashed: 'lostByCrash',
  steppedDown: 'stepsDown',
  linksLost: 'lostLinks',
  leaseLost: 'lostLease',
};

/**
 * Describes a group of facts that has no command. Returns null if the facts do not deserve a
 * caption.
 */
export function tellTurn(run: RunView, happening: Happening): Told | null {
  return (
    doubleBelief(run, happening) ??
    accepted(run, happening) ??
    unseated(run, happening) ??
    gaveWay(happening) ??
    decided(run, happening) ??
    resumed(run, happening) ??
    attempted(run, happening) ??
    opened(happening)
  );
}

/** Describes a node that starts to believe it is the leader while another node still does. */
function doubleBelief(run: RunView, happening: Happening): Told | null {
  const { before, after, until } = happening;
  const fresh = newBelievers(happening).filter(
    ({ node }) => !before.some((old) => old.node === node),
  );
  const [first] = fresh;
  const said = rivalsAfter(run, until, 'takes');
  if (first === undefined || said === null) return null;
  const nodes = after.map((believer) => believer.node);
  if (fresh.length > 1 || after.length > 2) return told('twoLeaders', nodes, said);
  const other = nodes.find((node) => node !== first.node) ?? '';
  return told('twoLeaders', [first.node, other], said);
}

function accepted(run: RunView, happening: Happening): Told | null {
  const seat = happening.seated.at(-1);
  if (seat === undefined) return null;
  const { node, attempt } = seat;
  const total = run.world.candidates.length;
  if (total === 1) return told('accepted', [node], attemptPhrase(run, 'alone', attempt, { node }));
  const other = happening.after.find((believer) => believer.node !== node)?.node;
  if (other === undefined) {
    const { leadsBy } = run.algorithm.face;
    if (leadsBy !== undefined) {
      return told('accepted', [node], phrase('granted', { node, why: word(leadsBy) }));
    }
    // No count here: the remaining nodes accept the leader while the caption is still shown.
    if (run.algorithm.mandate === 'majority') {
      const key = allVote(run) ? 'acceptedByMajority' : 'acceptedByVoters';
      return told('accepted', [node], attemptPhrase(run, key, attempt, { node }));
    }
    const count = followersOf(run, node, happening.until);
    return told(
      'accepted',
      [node],
      attemptPhrase(run, 'accepted', attempt, { node, count, total }),
    );
  }
  const said = rivalsAfter(run, happening.until);
  if (said === null) return null;
  return told('accepted', [node, other], said, BEATS.twoLeaders.gravity);
}

/** Counts the live candidates that believe in this leader, including the leader itself. */
export function followersOf(run: RunView, leader: NodeId, events: number): number {
  const chronicle = chronicleOf(run);
  return run.world.candidates.filter(
    (id) => chronicle.node(id).belief.after(events).leader === leader,
  ).length;
}

function unseated(run: RunView, happening: Happening): Told | null {
  const seat = happening.unseated.at(-1);
  if (seat === undefined) return null;
  const { node, attempt } = seat;
  // A lease may expire at the same time as its holder gives it up.
  const knows = happening.after.every((one) => one.node !== node);
  const why = seat.why === 'leaseLost' && knows ? 'steppedDown' : seat.why;
  const kind = why === 'leaseLost' ? 'leaseLost' : 'unseated';
  const reason = why === 'steppedDown' ? reasonOf(run, happening, node) : null;
  if (reason !== null) {
    return told(kind, [node], attemptPhrase(run, 'stepsDownWhy', attempt, { node, why: reason }));
  }
  if (why === 'linksLost') return told(kind, [node], lostMajority(run, happening.until, seat));
  return told(kind, [node], attemptPhrase(run, LOST[why], attempt, { node }));
}

/** Describes a node that stops believing it is the leader after it has already lost leadership. */
function gaveWay({ before, after, crashed }: Happening): Told | null {
  const gone = before.find(
    ({ node }) => !crashed.includes(node) && after.every((one) => one.node !== node),
  );
  if (gone === undefined) return null;
  return told('unseated', [gone.node], phrase('givesWay', { node: gone.node }));
}

/** A leader that loses its majority is unaware of it, and still believes it is the leader. */
function lostMajority(run: RunView, events: number, { node, attempt }: Seating): Phrase {
  if (!allVote(run)) return attemptPhrase(run, 'lostVoters', attempt, { node });
  const total = run.world.candidates.length;
  const reached = chronicleOf(run).reach(node, events);
  const needed = Math.floor(total / 2) + 1;
  return attemptPhrase(run, 'lostLinks', attempt, { node, reached, total, needed });
}

/**
 * Returns the presentation's reason for the node's role change, or null if it has no text for it.
 */
function reasonOf(run: RunView, { roles }: Happening, node: NodeId): string | null {
  const change = roles.findLast((role) => role.node === node);
  const key = `why.${change?.why ?? ''}`;
  return run.algorithm.face.texts.en[key] === undefined ? null : word(key);
}

function decided(run: RunView, happening: Happening): Told | null {
  const winner = newBelievers(happening).at(-1);
  if (winner === undefined) return null;
  const { node, attempt } = winner;
  const alone = followersOf(run, node, happening.until) === 1;
  const key = alone ? 'takesLeadUnheard' : 'takesLead';
  return told('ballotDecided', [node], attemptPhrase(run, key, attempt, { node }));
}

function attempted(run: RunView, happening: Happening): Told | null {
  const { attempts } = happening;
  const last = attempts.at(-1);
  if (last === undefined) return null;
  const nodes = [...new Set(attempts.map(({ node }) => node))];
  const gravity = isFirst(run, happening) ? FIRST_TRY : 0;
  if (nodes.length > 1) {
    return told('attempt', nodes, phrase('attemptMany', { nodes: list(nodes) }), gravity);
  }
  const { node } = last;
  const isAsking = run.algorithm.face.leadsBy !== undefined;
  const said = isAsking
    ? phrase('asks', { node })
    : attemptPhrase(run, 'attempt', last.key, { node });
  return told('attempt', nodes, said, gravity);
}

/**
 * The first attempt explains why the election started, so it outranks the attempts that immediately
 * follow.
 */
const FIRST_TRY = 45;

function isFirst(run: RunView, { event }: Happening): boolean {
  const open = run.elections.findLast(({ startEvent }) => startEvent <= event);
  return open !== undefined && chronicleOf(run).attemptsIn(open.startEvent, event) === 0;
}

function resumed(run: RunView, { resumed: nodes, attempts }: Happening): Told | null {
  const [node] = nodes;
  if (node === undefined) return null;
  if (nodes.length > 1) {
    return told('resume', nodes, phrase('resumeMany', { nodes: list(nodes) }));
  }
  const opened = attempts.find((attempt) => attempt.node === node);
  if (opened !== undefined) {
    return told('resume', nodes, attemptPhrase(run, 'resumeAttempt', opened.key, { node }));
  }
  return told('resume', nodes, phrase('resume', { node }));
}

function opened({ election, event }: Happening): Told | null {
  if (election === null) return null;
  const { opener } = election;
  if (opener !== null) {
    return told('electionOpened', [opener], phrase('openedBy', { node: opener }));
  }
  return told('electionOpened', [], phrase(event === 0 ? 'openedAtStart' : 'opened'));
}
