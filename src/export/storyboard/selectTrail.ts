/** Chooses the arrows of the figures that show a whole election on a ring: one for each message. */
import {
  getKnownFate,
  isReplyMessage,
  listCauses,
  readMessage,
} from '../../drawing/step-figure/messageCauses';
import type { FigureContent, FigureMessage } from '../../drawing/step-figure/selectFigureContent';
import type { SemanticColor } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { changesLeadership } from '../../narration/steps/stepList';
import type { RunView } from '../../session/types';
import { isLargeCluster } from './panelLayout';

export interface Trail {
  readonly content: FigureContent;
  /** The events that begin the elections, or their announcements. */
  readonly starts: readonly number[];
  /** The events in which one of its messages makes a node announce the winner. */
  readonly decisions: readonly number[];
  /** The events that began the elections that have a style of their own, by `election`. */
  readonly elections: readonly number[];
  /** Null unless elections that end without an announcement are drawn apart from the one that has it. */
  readonly result: 'stopped' | 'completed' | null;
  /** The event count at which its last message has arrived. */
  readonly until: number;
}

/** By a message's `election`, which also selects the style of its line and its label. */
export const ELECTION_COLORS: readonly SemanticColor[] = ['ask', 'yes', 'quiet'];

/** Beyond these, the hops can no longer be told apart. */
const MAX_ARROWS = 30;
const MAX_FIGURES = 6;
/** The number that is preferred, and the most. */
const MAX_ARROWS_ON_EDGE = [2, 3];
/** Longer values need the room that a second figure or the announcement's lap would take. */
const MAX_SHORT_VALUE = 12;
const ORDINALS = ['1st', '2nd', '3rd'];

const getValue = ({ face }: FigureMessage): string => String(face.contents ?? face.carries ?? '');
export const isAnnouncement = ({ face }: FigureMessage): boolean => face.shape === 'announce';

export const hasLongValues = (messages: readonly FigureMessage[]): boolean =>
  messages.some((one) => getValue(one).length > MAX_SHORT_VALUE);

/** Follows the election messages that led to an event back to the event that sent the first. */
export function findInitiation(run: RunView, event: number): number {
  for (let at = event; ;) {
    const cause = listCauses(run, at).find(({ index }) => run.trace.isElectionMessage(index));
    if (cause === undefined) return at;
    at = cause.sentBy;
  }
}

function fits(messages: readonly FigureMessage[], maxOnEdge: number): boolean {
  const edges = groupBy(messages, ({ from, to }) => [from, to].sort().join('>'));
  return (
    messages.length <= MAX_ARROWS && [...edges.values()].every(({ length }) => length <= maxOnEdge)
  );
}

/** Numbers the different IDs that an edge carries in turn. A list shows its place by its length. */
function addOrder(message: FigureMessage, all: readonly FigureMessage[]): FigureMessage {
  const { from, to, type, face } = message;
  const alike = all.filter((one) => one.from === from && one.to === to && one.type === type);
  return face.contents === undefined && new Set(alike.map(getValue)).size > 1
    ? { ...message, order: ORDINALS[alike.indexOf(message)]! }
    : message;
}

type Messages = readonly FigureMessage[];

/** The messages of one figure. */
interface Part {
  readonly messages: Messages;
  readonly result: Trail['result'];
}

/** A program does not say which type announces the leader. It is the one that a new leader is the first to send. */
function markAnnouncements(run: RunView, hops: Messages): Messages {
  if (hops.some(isAnnouncement)) return hops;
  const first = hops.find(({ sentBy }) => changesLeadership(run, sentBy));
  if (first === undefined || hops.find(({ type }) => type === first.type) !== first) return hops;
  return hops.map((one) =>
    one.type === first.type
      ? { ...one, face: { ...one.face, shape: 'announce', color: 'lead' } }
      : one,
  );
}

/** Gives each election its style. A single announcement keeps its own. */
function markElections(hops: Messages, getElection: (one: FigureMessage) => number): Messages {
  const hasOneAnnouncement = new Set(hops.filter(isAnnouncement).map(getElection)).size === 1;
  return hops.map((one) => {
    if (hasOneAnnouncement && isAnnouncement(one)) return one;
    const election = getElection(one);
    return { ...one, election, face: { ...one.face, color: ELECTION_COLORS[election]! } };
  });
}

/** Lists the ways to spread the messages over figures, the fewest figures first. */
function listLayouts(
  messages: Messages,
  getElection: (one: FigureMessage) => number,
  hasStyles: boolean,
): readonly (readonly Part[])[] {
  const split = (some: Messages, result: Trail['result']): readonly (readonly Part[])[] => [
    ...(hasLongValues(some) ? [] : [[{ messages: some, result }]]),
    [...groupBy(some, isAnnouncement)].map(([isLast, own]) => ({
      messages: own,
      result: isLast ? null : result,
    })),
  ];
  const elections = [...groupBy(messages, getElection).values()];
  const [won, ...others] = elections.filter((own) => own.some(isAnnouncement));
  const stopped = elections.filter((own) => !own.some(isAnnouncement));
  const mixed = hasStyles || elections.length === 1 ? split(messages, null) : [];
  const isOpen = stopped.flat().some(({ known }) => known === 'flying');
  if (won === undefined || others.length > 0 || stopped.length === 0 || isOpen) return mixed;
  // Without a style, only its ID tells an election from the others in its figure.
  const canShare = hasStyles || stopped.every((own) => new Set(own.map(getValue)).size === 1);
  const shared = messages.filter((one) => !won.includes(one));
  const apart = [...(canShare ? [[shared]] : []), stopped].flatMap((groups) =>
    split(won, 'completed').map((parts): readonly Part[] => [
      ...groups.map((own) => ({ messages: own, result: 'stopped' as const })),
      ...parts,
    ]),
  );
  return [...mixed, ...apart.filter(({ length }) => length <= MAX_FIGURES)];
}

/** A large ring has no room for a label on each edge, so an ID is written only where it sets out and where it ends. */
function omitRepeatedValue(message: FigureMessage, all: Messages): FigureMessage {
  const alike = all.filter(
    (one) => one.type === message.type && getValue(one) === getValue(message),
  );
  if (message === alike[0] || message === alike.at(-1)) return message;
  const { carries: _, ...face } = message.face;
  return { ...message, face };
}

function createTrail(
  run: RunView,
  { messages, result }: Part,
  announcements: Messages,
  elections: readonly number[],
  until: number,
): Trail {
  const { trace } = run;
  const own = new Set(messages.map(({ index }) => index));
  const isForwarded = ({ sentBy }: FigureMessage): boolean =>
    listCauses(run, sentBy).some(({ index }) => own.has(index));
  const retries = messages.filter((one) => trace.kind(one.sentBy) === 'timer' && isForwarded(one));
  const asked = new Set(messages.filter((one) => !isAnnouncement(one)).map(({ index }) => index));
  const decisions = announcements
    .map(({ sentBy }) => sentBy)
    .filter((event) => listCauses(run, event).some(({ index }) => asked.has(index)));
  return {
    content: {
      messages: messages.map((one) =>
        (isLargeCluster(run) ? omitRepeatedValue : addOrder)(one, messages),
      ),
      acting: [],
      timedOut: retries.map(({ from }) => from),
      hasEdges: true,
      isQuestion: false,
      needsEveryValue: true,
    },
    starts: [...new Set(messages.filter((one) => !isForwarded(one)).map(({ sentBy }) => sentBy))],
    decisions: [...new Set(decisions)],
    elections,
    result,
    until: Math.max(...messages.map((one) => (one.known === 'flying' ? until : one.endedBy + 1))),
  };
}

/**
 * Takes the election messages that the events in [from, until) send. The announcement, and then the
 * elections that are stopped, get their own figure if one has no room for all. Returns none if that does not help.
 */
export function selectTrails(run: RunView, from: number, until: number): readonly Trail[] {
  const { trace } = run;
  const hops: FigureMessage[] = [];
  const [start, end] = [trace.countSendsBefore(from), trace.countSendsBefore(until)];
  for (let sent = start; sent < end; sent++) {
    if (!trace.isElectionMessage(sent)) continue;
    const message = readMessage(run, sent);
    if (message.from === message.to || message.face.shape === 'routine') continue;
    const known = getKnownFate(message, until);
    if (hops.push({ ...message, weight: 'main', known }) > 2 * MAX_ARROWS) return [];
  }
  if (hops.length === 0) return [];
  const starts = new Map(hops.map(({ index, sentBy }) => [index, findInitiation(run, sentBy)]));
  const elections = [...new Set(starts.values())];
  const getElection = ({ index }: FigureMessage): number => elections.indexOf(starts.get(index)!);
  // Dashes cannot mean both a reply and an election.
  const hasStyles =
    elections.length > 1 &&
    elections.length <= ELECTION_COLORS.length &&
    !hops.some((one) => isReplyMessage(run, one));
  const marked = markAnnouncements(run, hops);
  const messages = hasStyles ? markElections(marked, getElection) : marked;
  const layouts = listLayouts(messages, getElection, hasStyles);
  const [parts = []] = MAX_ARROWS_ON_EDGE.flatMap((most) =>
    layouts.filter((layout) => layout.every((part) => fits(part.messages, most))),
  );
  const announcements = messages.filter(isAnnouncement);
  return parts.map((part) =>
    createTrail(run, part, announcements, hasStyles ? elections : [], until),
  );
}
