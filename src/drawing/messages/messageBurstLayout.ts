/**
 * Chooses a route and a label size (name, value or dot) for each in-flight message, so that
 * no message hides another. Non-routine messages whose flights overlap in time are laid out
 * together, as a "burst". Only what was known at send time is used, so a label can shrink in flight
 * but never grows.
 */
import type { Micros, SentMessageRecord } from '../../engine/protocol';
import { wasNotableWhenSent } from '../../narration/key-events/notableEvents';
import { hasRounds } from '../../narration/rounds/rounds';
import type { InFlightMessage, RunView } from '../../session/types';
import type { RoutedMessage, MessageToLayOut, MessageRouteAssignment } from './messageCollisions';
import { HELD_MESSAGE_DUE_US, doMessagePillsOverlap } from './messageCollisions';
import { getSentMessageAppearance } from './messageAppearance';
import type { MessageAppearance } from './messageAppearance';
import type { MessageLabelOptions, PillDetailLevel } from './messagePillSizes';
import { measureMessagePill, formatMessagePillText, getPillDetailLevel } from './messagePillSizes';
import { getPillSpacing } from './messageQueueLayout';
import type { MessageQueueLayout } from './messageQueueLayout';
import type { MessageRoute, MessageRouteFinder } from './messageRoutes';
import { getDistanceToLeadingEdge, getHalfExtentAcrossPath } from './messageRoutes';
import type { LabelDetailLevel, StageViewOptions } from '../types';

/** With more messages than this in flight at once, all are drawn as dots. */
export const MAX_MESSAGE_PILLS = 60;
/**
 * Under continuous traffic, only recent messages are laid out. The cutoff advances in blocks of
 * this many messages, which keeps the layout stable between frames.
 */
const SEND_BLOCK_SIZE = 64;
/** Maximum number of routes to try when laying out the messages sent by one event. */
const MAX_ROUTE_ATTEMPTS = 300;
/** Fraction of its flight time that a message takes to move aside for an oncoming message. */
const YIELD_FRACTION = 0.15;

export interface InFlightMessageLayout {
  readonly detail: LabelDetailLevel;
  /** The route of each labeled message, keyed by the message's index in send order. */
  readonly runs: ReadonlyMap<number, MessageRouteAssignment>;
}

const PLACEHOLDER_APPEARANCE: MessageAppearance = {
  face: { word: '', initial: '', shape: 'answer', color: 'quiet' },
  type: '',
  routine: false,
};
/** Converts held messages into stationary obstacles that other messages must avoid. */
function heldObstacles(
  { places }: MessageQueueLayout,
  flights: readonly InFlightMessage[],
): readonly RoutedMessage[] {
  return flights.flatMap(({ sent, from, to }): readonly RoutedMessage[] => {
    const place = places.get(sent);
    if (place === undefined) return [];
    const route = { ...place.route, first: place.along, last: place.along };
    const member = {
      sent,
      from,
      to,
      sentUs: 0,
      dueUs: HELD_MESSAGE_DUE_US,
      sentBy: 0,
      look: PLACEHOLDER_APPEARANCE,
    };
    return [{ member, route, before: route, sinceUs: 0, overUs: 1 }];
  });
}

/**
 * Returns the latest series of non-routine messages whose flights overlap in time, in send order.
 */
function getBurstMessages(run: RunView, all: boolean): readonly MessageToLayOut[] {
  const { trace, playhead } = run;
  const isDrawn = (one: SentMessageRecord): boolean =>
    one.from !== one.to && (all || wasNotableWhenSent(run, one));
  const end = run.trace.countSendsBefore(run.playhead.event);
  let [start, earliest] = [end, playhead.us];
  const longest = run.delayUs.max;
  const first = Math.max(0, (Math.floor(end / SEND_BLOCK_SIZE) - 1) * SEND_BLOCK_SIZE);
  for (let sent = end - 1; sent >= first; sent--) {
    const one = trace.sent(sent);
    if (one.sentUs + longest < earliest) break;
    // Each round is laid out on its own, or one crowded round would cost all later ones their names.
    const isPastRound = one.dueUs === earliest && earliest < playhead.us && hasRounds(run);
    if (one.dueUs >= earliest && !isPastRound && isDrawn(one))
      [start, earliest] = [sent, one.sentUs];
  }
  // Messages that have arrived in between stay, because they decided the routes of the others.
  return Array.from({ length: end - start }, (_, at) => trace.sent(start + at))
    .filter(isDrawn)
    .map((one) => ({
      sent: one.index,
      cause: trace.messageOf(one.sentBy),
      look: getSentMessageAppearance(run, one.index),
      ...one,
    }));
}

/** A message that has no route yet, with its possible routes, best first. */
interface UnroutedMessage {
  readonly member: MessageToLayOut;
  readonly choices: readonly MessageRoute[];
}

/** Assigns non-overlapping routes to in-flight messages, in the order that they were sent. */
class RouteSolver {
  readonly runs = new Map<number, RoutedMessage>();
  /** Number of messages for which no free route was found. */
  unplacedCount = 0;
  private tries = 0;

  constructor(
    /** The labels to try for each message, best first. */
    private readonly details: readonly PillDetailLevel[],
    private readonly routes: MessageRouteFinder,
    private readonly naming: MessageLabelOptions,
    private readonly waiting: readonly RoutedMessage[],
  ) {}

  isOnLane({ from, to }: MessageToLayOut): boolean {
    return !!this.routes.paths.get(from, to).course;
  }

  /** Routes all messages that one event sent. Returns false if any did not fit. */
  add(members: readonly MessageToLayOut[]): boolean {
    const first = members[0] as MessageToLayOut;
    const flying = this.listFlyingWith(first);
    const open = members.map((member) => this.getRouteChoices(member, flying));
    this.tries = 0;
    const fit = open.every(({ choices }) => choices.length > 0);
    const others = this.listFlyingWith(first);
    const found = fit
      ? (this.solve(open, [], others) ?? this.solveWithOneName(open, others))
      : null;
    if (found !== null) {
      for (const routed of found) this.runs.set(routed.member.sent, routed);
      return true;
    }
    return this.addSome(open);
  }

  /** A broadcast that has no room for all its names may have room for one, on its longest path. */
  private solveWithOneName(
    open: readonly UnroutedMessage[],
    flying: readonly RoutedMessage[],
  ): readonly RoutedMessage[] | null {
    if (open.length < 2 || !this.details.includes('words')) return null;
    const getLength = ({ choices }: UnroutedMessage): number => choices[0]!.path.length;
    const narrowed = open
      .toSorted((a, b) => getLength(b) - getLength(a))
      .map(({ member, choices }, index) => ({
        member,
        choices: choices.filter(
          (route) => getPillDetailLevel(route) === (index === 0 ? 'words' : 'compact'),
        ),
      }));
    this.tries = 0;
    return this.solve(narrowed, [], flying);
  }

  /** Assigns routes to as many of the given messages as fit without overlapping, in order. */
  private addSome(open: readonly UnroutedMessage[]): boolean {
    for (const one of open) {
      const flying = this.listFlyingWith(one.member);
      this.tries = 0;
      const found = this.solve([one], [], flying)?.[0];
      if (found === undefined) this.unplacedCount++;
      else this.runs.set(one.member.sent, found);
    }
    return open.every(({ member }) => this.runs.has(member.sent));
  }

  private listFlyingWith({ sentUs, cause }: MessageToLayOut): readonly RoutedMessage[] {
    const flying = [...this.runs.values()].filter(
      ({ member }) => member.dueUs >= sentUs && member.sent !== cause,
    );
    return [...flying, ...this.waiting];
  }

  private getRoutes({ look, from, to }: MessageToLayOut): readonly MessageRoute[] {
    return this.details.flatMap((detail) => {
      const text = formatMessagePillText(look, detail, this.naming);
      const { w, h } = measureMessagePill(look.face.shape, text, detail);
      return this.routes.getRoutes(this.routes.paths.get(from, to), w, h);
    });
  }

  /**
   * Lists a message's possible routes. If another message is coming the opposite way, both prefer
   * their own half of the link.
   */
  private getRouteChoices(
    member: MessageToLayOut,
    flying: readonly RoutedMessage[],
  ): UnroutedMessage {
    const choices = this.lineUp(member, flying);
    const oncoming = flying.filter(
      (other) =>
        other.member.dueUs < HELD_MESSAGE_DUE_US &&
        other.member.from === member.to &&
        other.member.to === member.from,
    );
    if (oncoming.length === 0) return { member, choices };
    for (const other of oncoming) this.moveAside(other, member);
    const getRank = (route: MessageRoute): number => 2 * route.h + Number(isOnOwnSide(route));
    return { member, choices: choices.toSorted((a, b) => getRank(b) - getRank(a)) };
  }

  /**
   * Lists a message's routes. Messages that cross one link at the same time form a line: the earlier
   * ones start further ahead, and this one stops behind them.
   */
  private lineUp(
    member: MessageToLayOut,
    flying: readonly RoutedMessage[],
  ): readonly MessageRoute[] {
    const routes = this.getRoutes(member);
    let behind = routes;
    for (const other of flying) {
      const { from, to, sentUs, dueUs, sent } = other.member;
      if (from !== member.from || to !== member.to) continue;
      if (sentUs !== member.sentUs || dueUs !== member.dueUs) continue;
      const gap = getPillSpacing(other.route, routes[0] ?? other.route);
      const route = { ...other.route, first: other.route.first + gap };
      if (route.first >= route.last) return routes;
      this.runs.set(sent, { ...other, route, before: route });
      behind = behind.map((one) => ({ ...one, last: one.last - gap }));
    }
    return behind.filter(({ first, last }) => first < last);
  }

  private moveAside(other: RoutedMessage, oncoming: MessageToLayOut): void {
    const sinceUs = oncoming.sentUs;
    if (isOnOwnSide(other.route)) return;
    const overUs = Math.max(1, (other.member.dueUs - other.member.sentUs) * YIELD_FRACTION);
    const rest = this.listFlyingWith(oncoming).filter(({ member }) => member !== other.member);
    const isAtStart = other.member.sentUs === sinceUs;
    const moved = this.getRoutes(other.member)
      .filter((route) => route.h === other.route.h && isOnOwnSide(route))
      .map((route): RoutedMessage => ({
        ...other,
        route,
        before: isAtStart ? route : other.route,
        sinceUs,
        overUs,
      }))
      .find((routed) => !rest.some((one) => doMessagePillsOverlap(routed, one)));
    if (moved !== undefined) this.runs.set(other.member.sent, moved);
  }

  /**
   * Backtracks to find collision-free routes for all messages. Returns null if there are none or
   * the attempt limit is reached.
   */
  private solve(
    open: readonly UnroutedMessage[],
    found: readonly RoutedMessage[],
    flying: readonly RoutedMessage[],
  ): readonly RoutedMessage[] | null {
    const next = open[found.length];
    if (next === undefined) return found;
    for (const route of next.choices) {
      if (this.tries++ > MAX_ROUTE_ATTEMPTS) return null;
      const { member } = next;
      const routed = { member, route, before: route, sinceUs: member.sentUs, overUs: 1 };
      if (flying.some((other) => doMessagePillsOverlap(routed, other))) continue;
      if (found.some((other) => doMessagePillsOverlap(routed, other))) continue;
      const rest = this.solve(open, [...found, routed], flying);
      if (rest !== null) return rest;
    }
    return null;
  }
}

/** True if a message's label stays entirely on its own side of the link's center line. */
function isOnOwnSide({ path, w, h, shift }: MessageRoute): boolean {
  return shift >= getHalfExtentAcrossPath(path, w, h) - 0.5;
}

function groupBySendEvent(
  members: readonly MessageToLayOut[],
): readonly (readonly MessageToLayOut[])[] {
  const groups: MessageToLayOut[][] = [];
  for (const member of members) {
    const last = groups.at(-1);
    if (last?.[0]?.sentBy === member.sentBy) last.push(member);
    else groups.push([member]);
  }
  return groups;
}

/**
 * Lays out in-flight messages incrementally. A message keeps its name if there is space for it. Once
 * the names leave no space for another message, all drop their names, and any message that still
 * does not fit becomes a dot.
 */
class BurstPlanner {
  /** Send indexes of the messages laid out so far. */
  readonly sends: number[] = [];
  private hasSpaceForNames: boolean;
  private isFull = false;

  constructor(
    maxDetail: PillDetailLevel,
    private readonly words: RouteSolver,
    private readonly compact: RouteSolver,
  ) {
    this.hasSpaceForNames = maxDetail === 'words';
  }

  get burst(): InFlightMessageLayout {
    if (this.isFull) return DOTS_ONLY;
    if (this.hasSpaceForNames) return { detail: 'words', runs: this.words.runs };
    return { detail: 'compact', runs: this.compact.runs };
  }

  /** Adds all messages that one event sent. */
  add(group: readonly MessageToLayOut[]): void {
    for (const { sent } of group) this.sends.push(sent);
    const { compact, words } = this;
    // A crowded lane is no reason to drop the names on the others.
    this.hasSpaceForNames &&= words.add(group) || group.every((one) => words.isOnLane(one));
    compact.add(group);
    // If most messages would be dots anyway, draw all of them as dots. The margin keeps the first
    // two messages from deciding for all the others.
    this.isFull ||= !this.hasSpaceForNames && compact.unplacedCount > compact.runs.size + 2;
  }
}

const DOTS_ONLY: InFlightMessageLayout = { detail: 'dots', runs: new Map() };

/** True if more than `MAX_MESSAGE_PILLS` of these messages were ever in flight at once. */
function hasTooManyInFlight(members: readonly MessageToLayOut[]): boolean {
  if (members.length <= MAX_MESSAGE_PILLS) return false;
  return members.some(({ sentUs }, index) => {
    let inFlight = 0;
    for (let i = 0; i <= index; i++) if ((members[i]?.dueUs ?? 0) >= sentUs) inFlight++;
    return inFlight > MAX_MESSAGE_PILLS;
  });
}

/**
 * The most recently computed layout of the messages in flight. Most frames reuse it, or extend it
 * by one event.
 */
export interface CachedInFlightMessageLayout {
  readonly key: string;
  readonly routes: MessageRouteFinder;
  readonly run: RunView;
  readonly plan: BurstPlanner;
}

/**
 * Assigns non-overlapping routes to the messages in flight at the playhead. `maxDetail` limits the
 * length of their labels. Routes avoid the waiting messages in `queues`.
 */
export function layoutInFlightMessages(
  run: RunView,
  view: StageViewOptions,
  maxDetail: LabelDetailLevel,
  all: boolean,
  routes: MessageRouteFinder,
  queues: MessageQueueLayout,
  cache: { burst: CachedInFlightMessageLayout | null },
): InFlightMessageLayout {
  if (maxDetail === 'dots') return DOTS_ONLY;
  const members = getBurstMessages(run, all).filter(
    ({ from, to }) => !routes.paths.get(from, to).course?.isUnnamed,
  );
  const held = run.world.holding.includes('messages');
  const waiting = held ? heldObstacles(queues, run.flights()) : [];
  const heldKey = waiting.map(({ member }) => member.sent).join(' ');
  if (hasTooManyInFlight(members)) return DOTS_ONLY;
  const key = `${run.revision} ${maxDetail} ${all} ${view.plainLabels} ${heldKey}`;
  const last = cache.burst;
  const same = last?.key === key && last.routes === routes && last.run === run;
  let plan = same ? last?.plan : undefined;
  // The cached layout is reusable only if its messages are a prefix of the messages to lay out now.
  if (!plan?.sends.every((sent, index) => members[index]?.sent === sent)) {
    const layout = (...details: PillDetailLevel[]): RouteSolver =>
      new RouteSolver(details, routes, view, waiting);
    plan = new BurstPlanner(maxDetail, layout('words', 'compact'), layout('compact'));
    cache.burst = { key, routes, run, plan };
  }
  for (const group of groupBySendEvent(members.slice(plan.sends.length))) plan.add(group);
  return plan.burst;
}

/** Returns a message's route at a given time, easing from its previous route to its new one. */
export function interpolateMessageRoute(run: MessageRouteAssignment, us: Micros): MessageRoute {
  const share = Math.max(0, Math.min(1, (us - run.sinceUs) / run.overUs));
  if (share >= 1) return run.route;
  const ease = (a: number, b: number): number => a + (b - a) * share;
  const { path, w, h } = run.route;
  const shift = ease(run.before.shift, run.route.shift);
  return {
    path,
    w,
    h,
    shift,
    first: ease(run.before.first, run.route.first),
    last: ease(run.before.last, run.route.last),
    ahead: getDistanceToLeadingEdge(path, w, h, shift),
  };
}
