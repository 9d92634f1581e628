/**
 * Chooses the detail level and a route for each message in a burst, so that none hides another. A
 * burst is a chain of significant messages whose flights overlap in time. Layout uses the flights
 * as planned at send time, so detail can drop when more messages are sent but never rises
 * mid-flight. The levels are full labels, initials and dots.
 */
import type { Micros } from '../engine/protocol';
import { storyWhenSent } from '../narration/story';
import type { Flight, RunView } from '../session/types';
import type { Flown, Member, Run, Written } from './collisions';
import { STANDS_US, meet } from './collisions';
import { looksOfSent } from './messageLooks';
import type { Looks } from './messageLooks';
import type { Naming } from './pillSizes';
import { sizeOf, textOf } from './pillSizes';
import type { Queues } from './queues';
import type { Route, Routes } from './routes';
import { edgeAhead, halfAcross } from './routes';
import type { Detail, SceneView } from './types';

/** With more messages than this in flight at once, all are drawn as dots. */
export const PILLS_MAX = 60;
/**
 * Under continuous traffic, a burst starts one or two blocks of this many sends ago. The start
 * stays fixed for a whole block, which keeps the layout stable between frames.
 */
const BLOCK = 64;
/** Limit on the routes tried for the messages that one event sent. */
const TRIES_MAX = 300;
/** Fraction of its flight time that a pill takes to move aside for an oncoming one. */
const GIVES_WAY = 0.15;

export interface Burst {
  readonly detail: Detail;
  /** Routes of the messages drawn as pills, by send index. */
  readonly runs: ReadonlyMap<number, Run>;
}

const NO_LOOK: Looks = {
  face: { word: '', initial: '', shape: 'answer', colour: 'quiet' },
  type: '',
  routine: false,
};
/** Converts held messages into stationary obstacles that other messages must avoid. */
function standing({ places }: Queues, flights: readonly Flight[]): readonly Flown[] {
  return flights.flatMap(({ sent, from, to }): readonly Flown[] => {
    const place = places.get(sent);
    if (place === undefined) return [];
    const route = { ...place.route, first: place.along, last: place.along };
    const member = { sent, from, to, sentUs: 0, dueUs: STANDS_US, sentBy: 0, look: NO_LOOK };
    return [{ member, detail: 'initials', route, before: route, sinceUs: 0, overUs: 1 }];
  });
}

/** Returns the number of messages sent up to the playhead. */
function sendsUntil(run: RunView): number {
  const { event } = run.playhead;
  return event < run.trace.length ? run.trace.event(event).sends[0] : run.trace.sends;
}

/** Returns the significant messages of the current burst, in send order. */
function membersOf(run: RunView, all: boolean): readonly Member[] {
  const members: Member[] = [];
  const end = sendsUntil(run);
  let earliest = run.playhead.us;
  const longest = run.delayUs.max;
  const first = Math.max(0, (Math.floor(end / BLOCK) - 1) * BLOCK);
  for (let sent = end - 1; sent >= first; sent--) {
    const one = run.trace.sent(sent);
    if (one.sentUs + longest < earliest) break;
    if (one.dueUs < earliest || one.from === one.to) continue;
    if (!all && !storyWhenSent(run, one)) continue;
    earliest = Math.min(earliest, one.sentUs);
    members.push({ ...one, sent, look: looksOfSent(run, sent) });
  }
  return members.reverse();
}

/** A message and its possible routes, best first. */
interface Open {
  readonly member: Member;
  readonly choices: readonly Route[];
}

/** Assigns routes to the messages of a burst, one event at a time in send order. */
class Layout {
  readonly runs = new Map<number, Flown>();
  /** Number of messages for which no free route was found. */
  left = 0;
  private tries = 0;

  constructor(
    private readonly detail: Written,
    private readonly routes: Routes,
    private readonly naming: Naming,
    private readonly standing: readonly Flown[],
  ) {}

  /** Routes all messages that one event sent. Returns false if any did not fit. */
  add(members: readonly Member[]): boolean {
    const flying = this.flyingAt(members[0]?.sentUs ?? 0);
    const open = members.map((member) => this.open(member, flying));
    this.tries = 0;
    const fit = open.every(({ choices }) => choices.length > 0);
    const found = fit ? this.solve(open, [], this.flyingAt(members[0]?.sentUs ?? 0)) : null;
    if (found !== null) {
      for (const flown of found) this.runs.set(flown.member.sent, flown);
      return true;
    }
    return this.addSome(open);
  }

  /** Routes as many of the messages as fit, in order. */
  private addSome(open: readonly Open[]): false {
    for (const one of open) {
      const flying = this.flyingAt(one.member.sentUs);
      this.tries = 0;
      const found = this.solve([one], [], flying)?.[0];
      if (found === undefined) this.left++;
      else this.runs.set(one.member.sent, found);
    }
    return false;
  }

  private flyingAt(us: Micros): readonly Flown[] {
    const flying = [...this.runs.values()].filter((other) => other.member.dueUs >= us);
    return [...flying, ...this.standing];
  }

  private sized(member: Member, detail = this.detail): readonly Route[] {
    const { face } = member.look;
    const text = textOf(member.look, detail, this.naming);
    const { w, h } = sizeOf(face.shape, text, detail);
    return this.routes.of(this.routes.paths.of(member.from, member.to), w, h);
  }

  /**
   * Lists a message's possible routes. If another message is coming the opposite way, both prefer
   * their own half of the link.
   */
  private open(member: Member, flying: readonly Flown[]): Open {
    const choices = this.sized(member);
    const towards = flying.filter(
      (other) =>
        other.member.dueUs < STANDS_US &&
        other.member.from === member.to &&
        other.member.to === member.from,
    );
    if (towards.length === 0) return { member, choices };
    for (const other of towards) this.giveWay(other, member.sentUs);
    const beside = choices.filter(isAside);
    return { member, choices: [...beside, ...choices.filter((route) => !beside.includes(route))] };
  }

  private giveWay(other: Flown, sinceUs: Micros): void {
    if (isAside(other.route)) return;
    const overUs = Math.max(1, (other.member.dueUs - other.member.sentUs) * GIVES_WAY);
    const rest = this.flyingAt(sinceUs).filter(({ member }) => member !== other.member);
    const moved = this.sized(other.member)
      .filter(isAside)
      .map((route): Flown => ({ ...other, route, before: other.route, sinceUs, overUs }))
      .find((flown) => !rest.some((one) => meet(flown, one)));
    if (moved !== undefined) this.runs.set(other.member.sent, moved);
  }

  /**
   * Backtracks to find collision-free routes for all messages. Returns null if there are none or
   * the attempt limit is reached.
   */
  private solve(
    open: readonly Open[],
    found: readonly Flown[],
    flying: readonly Flown[],
  ): readonly Flown[] | null {
    const next = open[found.length];
    if (next === undefined) return found;
    for (const route of next.choices) {
      if (this.tries++ > TRIES_MAX) return null;
      const { member } = next;
      const { detail } = this;
      const flown = { member, detail, route, before: route, sinceUs: member.sentUs, overUs: 1 };
      if (flying.some((other) => meet(flown, other))) continue;
      if (found.some((other) => meet(flown, other))) continue;
      const rest = this.solve(open, [...found, flown], flying);
      if (rest !== null) return rest;
    }
    return null;
  }
}

/** True if the pill lies entirely on its own side of the link. */
function isAside({ path, w, h, shift }: Route): boolean {
  return shift >= halfAcross(path, w, h) - path.side - 0.5;
}

function byEvent(members: readonly Member[]): readonly (readonly Member[])[] {
  const groups: Member[][] = [];
  for (const member of members) {
    const last = groups.at(-1);
    if (last?.[0]?.sentBy === member.sentBy) last.push(member);
    else groups.push([member]);
  }
  return groups;
}

/**
 * Lays out a burst incrementally, event by event. All messages get full labels while they fit. From
 * the first event at which they do not, all get initials, and any that still do not fit become
 * dots. This keeps messages of one kind labeled consistently.
 */
class Plan {
  /** Send indexes of the messages laid out so far. */
  readonly sends: number[] = [];
  private all: boolean;
  private isFull = false;

  constructor(
    most: Written,
    private readonly words: Layout,
    private readonly initials: Layout,
  ) {
    this.all = most === 'words';
  }

  get burst(): Burst {
    if (this.isFull) return DOTS;
    if (this.all) return { detail: 'words', runs: this.words.runs };
    return { detail: 'initials', runs: this.initials.runs };
  }

  /** Adds all messages that one event sent. */
  add(group: readonly Member[]): void {
    for (const { sent } of group) this.sends.push(sent);
    const { initials, words } = this;
    this.all &&= words.add(group);
    initials.add(group);
    // If most messages would be dots anyway, draw all of them as dots.
    this.isFull ||= !this.all && initials.left > initials.runs.size;
  }
}

const DOTS: Burst = { detail: 'dots', runs: new Map() };

/** True if more than `MAX_MESSAGE_PILLS` messages were in flight at any send. */
function isStorm(members: readonly Member[]): boolean {
  if (members.length <= PILLS_MAX) return false;
  return members.some(({ sentUs }, index) => {
    let aloft = 0;
    for (let i = 0; i <= index; i++) if ((members[i]?.dueUs ?? 0) >= sentUs) aloft++;
    return aloft > PILLS_MAX;
  });
}

/** The most recent burst layout. Most frames reuse it, or extend it by one event. */
export interface LastBurst {
  readonly key: string;
  readonly routes: Routes;
  readonly run: RunView;
  readonly plan: Plan;
}

/**
 * Lays out the burst at the playhead, with no more detail than `maxDetail`. Routes avoid the held
 * messages in `queues`.
 */
export function burstOf(
  run: RunView,
  view: SceneView,
  most: Detail,
  all: boolean,
  routes: Routes,
  queues: Queues,
  memory: { burst: LastBurst | null },
): Burst {
  if (most === 'dots') return DOTS;
  const members = membersOf(run, all);
  const held = run.world.holding.includes('messages');
  const waiting = held ? standing(queues, run.flights()) : [];
  const stand = waiting.map(({ member }) => member.sent).join(' ');
  if (isStorm(members)) return DOTS;
  const key = `${run.revision} ${most} ${all} ${view.plainLabels} ${stand}`;
  const last = memory.burst;
  const same = last?.key === key && last.routes === routes && last.run === run;
  let plan = same ? last?.plan : undefined;
  // The cached layout is reusable only if it is a prefix of the current burst.
  if (!plan?.sends.every((sent, index) => members[index]?.sent === sent)) {
    const layout = (detail: Written): Layout => new Layout(detail, routes, view, waiting);
    plan = new Plan(most, layout('words'), layout('initials'));
    memory.burst = { key, routes, run, plan };
  }
  for (const group of byEvent(members.slice(plan.sends.length))) plan.add(group);
  return plan.burst;
}

/** Returns a message's route at a given time, easing from its previous route to its new one. */
export function routeAt(run: Run, us: Micros): Route {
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
    ahead:
      edgeAhead(path, w, h, shift) + (run.route.ahead - edgeAhead(path, w, h, run.route.shift)),
  };
}
