/**
 * Builds the marks for messages in flight: which are drawn, in what form, and where. Only
 * information known at the playhead is used, so a mark never reveals how its message will end.
 */
import type { NodeId, Micros } from '../engine/protocol';
import { story } from '../narration/story';
import type { Flight, RunView } from '../session/types';
import { burstOf, routeAt } from './bursts';
import type { Burst, LastBurst } from './bursts';
import type { LabelPlace } from './labels';
import type { FlightPath } from './flightPaths';
import { FlightPaths, pathAt } from './flightPaths';
import { looksOfFlight, ticks } from './messageLooks';
import type { Looks } from './messageLooks';
import { TICK, dotSize, sizeOf, textOf } from './pillSizes';
import { behindQueue, queuesOf } from './queues';
import type { Queues, Waiting } from './queues';
import type { Route } from './routes';
import { Routes, alongAt, bareRoute, edgeAhead, middleAt, relaid } from './routes';
import type { Positions } from './positions';
import { linkChanges, progressAt } from './flightProgress';
import type { LinkChange } from './flightProgress';
import type { Box, Detail, MessageCounts, MessageForm, MessageMark, SceneView } from './types';

/** Limit on the marks drawn during a message storm. All messages are still counted. */
export const MARKS_MAX = 1500;

export interface MessageMarks {
  readonly marks: readonly MessageMark[];
  readonly counts: MessageCounts;
}

interface Chosen {
  readonly flight: Flight;
  readonly look: Looks;
  readonly story: boolean;
  readonly picked: boolean;
  /** The route used when the message is a dot or a tick, cached until a node moves. */
  bare: Route | null;
}

interface Choice {
  readonly chosen: readonly Chosen[];
  readonly counts: MessageCounts;
  /** True if routine messages are shown in full too. */
  readonly all: boolean;
}

interface LastChoice {
  readonly key: string;
  readonly run: RunView;
  readonly paths: FlightPaths;
  readonly choice: Choice;
}

interface Settled {
  readonly plan: Positions;
  readonly places: ReadonlyMap<NodeId, LabelPlace>;
  readonly routes: Routes;
}

/** Results from the previous frame's message layout. */
export interface MessageMemory {
  /** Valid until the next event, because no message is sent, ended or held between events. */
  choice: LastChoice | null;
  settled: Settled | null;
  burst: LastBurst | null;
}

/** Returns the messages to draw. The result is cached until the next event. */
function chosenOf(
  run: RunView,
  view: SceneView,
  paths: FlightPaths,
  memory: MessageMemory,
): Choice {
  const { pickedMessage, messages } = view;
  // While messages are held, the user picks the next one to deliver and so must see all of them.
  const all = messages === 'all' || run.world.holding.includes('messages');
  const key = `${run.revision} ${run.playhead.event} ${pickedMessage} ${all}`;
  const last = memory.choice;
  if (last?.key === key && last.run === run && last.paths === paths) return last.choice;
  const choice = choose(run, pickedMessage, all);
  memory.choice = { key, run, paths, choice };
  return choice;
}

function choose(run: RunView, pickedMessage: number | null, all: boolean): Choice {
  const chosen: Chosen[] = [];
  let shown = 0;
  let quiet = 0;
  for (const flight of run.flights()) {
    if (flight.from === flight.to) continue;
    const look = looksOfFlight(run, flight);
    const picked = flight.sent === pickedMessage;
    const isStory = all || picked || story(run, flight);
    if (isStory) shown++;
    else quiet++;
    if (isStory || ticks(look)) {
      chosen.push({ flight, look, story: isStory, picked, bare: null });
    }
  }
  const counts = { shown, quiet, ticks: chosen.length - shown };
  if (chosen.length > MARKS_MAX) chosen.length = MARKS_MAX;
  return { chosen, counts, all };
}

function isWaiting({ waiting, held, arrivesUs }: Flight, us: Micros): boolean {
  return waiting || (held && arrivesUs <= us);
}

/** The form, text and route of one message mark. */
interface Drawn {
  readonly form: MessageForm;
  readonly route: Route;
  readonly text: string;
  /** Distance along the path at which the message waits, in px. Null while it is moving. */
  readonly along: number | null;
}

/** Builds message marks from the state that all marks in a scene share. */
class Scribe {
  private readonly us: Micros;
  private readonly changes: readonly LinkChange[];
  private readonly dot: number;
  /** Send indexes of waiting messages, by directed link. */
  private readonly queued = new Map<string, Set<number>>();

  constructor(
    private readonly run: RunView,
    private readonly view: SceneView,
    private readonly paths: FlightPaths,
    private readonly routes: Routes,
    private readonly burst: Burst,
    private readonly queues: Queues,
  ) {
    this.us = run.playhead.us;
    this.dot = dotSize(paths.plan.detail);
    this.changes = linkChanges(run, run.playhead.event);
    for (const [sent, { route }] of queues.places) {
      const { from, to } = route.path;
      const there = this.queued.get(`${from}>${to}`);
      if (there === undefined) this.queued.set(`${from}>${to}`, new Set([sent]));
      else there.add(sent);
    }
  }

  /** Places a selected routine message, which is not part of any burst. */
  private lone({ flight, look }: Chosen, detail: Exclude<Detail, 'dots'>): Drawn | null {
    const text = textOf(look, detail, this.view);
    const { w, h } = sizeOf(look.face.shape, text, detail);
    const [route] = this.routes.of(this.paths.of(flight.from, flight.to), w, h);
    return route === undefined ? null : { form: 'pill', route, text, along: null };
  }

  private drawn(one: Chosen): Drawn {
    const { flight, look } = one;
    const place = this.queues.places.get(flight.sent);
    if (place !== undefined) {
      const form = this.queues.detail === 'dots' ? 'dot' : 'pill';
      return { form, route: place.route, text: place.text, along: place.along };
    }
    if (!one.story) return { form: 'tick', route: this.bare(one), text: '', along: null };
    const { detail, runs } = this.burst;
    const planned = runs.get(flight.sent);
    if (detail !== 'dots' && planned !== undefined) {
      const text = textOf(look, planned.detail, this.view);
      return { form: 'pill', route: routeAt(planned, this.us), text, along: null };
    }
    const lone = one.picked && detail !== 'dots' ? this.lone(one, detail) : null;
    if (lone !== null) return lone;
    return { form: 'dot', route: this.bare(one), text: '', along: null };
  }

  private bare(one: Chosen): Route {
    const path = (): FlightPath => this.paths.of(one.flight.from, one.flight.to);
    one.bare ??= bareRoute(path(), one.story ? this.dot : TICK.w);
    return one.bare;
  }

  /**
   * Fast path for a dot or tick when no message is waiting and no link was ever cut. This covers
   * most marks, and all of them in a message storm.
   */
  private plain(one: Chosen): MessageMark {
    const { flight, look } = one;
    const route = this.bare(one);
    const { path } = route;
    const { sentUs, arrivesUs } = flight;
    const share = arrivesUs > sentUs ? (this.us - sentUs) / (arrivesUs - sentUs) : 1;
    const way = route.first + Math.max(0, Math.min(1, share)) * (route.last - route.first);
    const { x, y } = middleAt(route, way);
    return {
      name: flight.name,
      sent: flight.sent,
      from: flight.from,
      to: flight.to,
      form: one.story ? 'dot' : 'tick',
      shape: look.face.shape,
      colour: look.face.colour,
      text: '',
      x,
      y,
      w: route.w,
      h: one.story ? route.h : TICK.h,
      angle: path.angle,
      lineX: x,
      lineY: y,
      leaves: path.start,
      meets: path.end,
      aim: path.end,
      copy: flight.name.endsWith('b'),
      word: this.getLegendWord(look),
      held: false,
      heldBack: flight.held && arrivesUs <= this.us,
      picked: one.picked,
    };
  }

  private getLegendWord({ type, face }: Chosen['look']): string {
    return this.view.plainLabels === true ? face.word : type;
  }

  private isWritten({ flight: { sent } }: Chosen, form: MessageForm): boolean {
    const { queues, burst } = this;
    const { detail } = queues.places.has(sent) ? queues : (burst.runs.get(sent) ?? burst);
    return form === 'pill' && detail === 'words';
  }

  mark(one: Chosen): MessageMark {
    const { flight, look } = one;
    const isBare = !one.story || this.burst.detail === 'dots';
    if (isBare && this.changes.length === 0 && this.queues.places.size === 0)
      return this.plain(one);
    const { form, text, along, ...planned } = this.drawn(one);
    const path = this.paths.of(flight.from, flight.to);
    const joins = along === null && this.queued.size > 0;
    const queued = joins ? this.queued.get(`${flight.from}>${flight.to}`) : undefined;
    const whole = relaid(planned.route, path);
    const route =
      queued === undefined ? whole : { ...whole, last: behindQueue(this.queues, queued, whole) };
    const progress =
      along === null
        ? progressAt({ ...flight, tearAt: path.tearAt }, this.us, this.changes)
        : { share: 1, held: true };
    const torn = along === null && !this.run.world.linked(flight.from, flight.to);
    const way =
      along === null
        ? alongAt(route, progress.share, torn)
        : along + whole.last - planned.route.last;
    const { x, y } = middleAt(route, way);
    const h = form === 'tick' ? TICK.h : route.h;
    const edge = form === 'pill' ? edgeAhead(path, route.w, h, route.shift) : 0;
    return {
      name: flight.name,
      sent: flight.sent,
      from: flight.from,
      to: flight.to,
      form,
      shape: look.face.shape,
      colour: look.face.colour,
      text,
      x,
      y,
      w: route.w,
      h,
      angle: path.angle,
      lineX: x - path.outX * route.shift + path.ux * edge,
      lineY: y - path.outY * route.shift + path.uy * edge,
      leaves: path.start,
      meets: path.end,
      aim: torn && progress.share <= path.tearAt ? pathAt(path, path.tearAt) : path.end,
      copy: flight.name.endsWith('b'),
      word: this.isWritten(one, form) ? '' : this.getLegendWord(look),
      held: progress.held,
      heldBack: flight.held && flight.arrivesUs <= this.us,
      picked: one.picked,
    };
  }
}

/**
 * Returns the route finder for the layout's final positions, so that routes are not recomputed in
 * every frame of a layout transition. The finder is reused until positions or labels change.
 */
function routesOf(
  plan: Positions,
  places: ReadonlyMap<NodeId, LabelPlace>,
  memory: MessageMemory,
): Routes {
  const last = memory.settled;
  if (last?.plan === plan && last.places === places) return last.routes;
  const labels = [...places].map(([id, { dx, dy, w, h }]): Box => {
    const { x, y } = plan.positions.get(id) ?? plan.centre;
    return { x: x + dx, y: y + dy, w, h };
  });
  const routes = new Routes(new FlightPaths(plan, plan.positions), labels);
  memory.settled = { plan, places, routes };
  return routes;
}

/**
 * Builds marks for all messages in flight at the playhead, in send order. `maxDetail` caps the
 * detail level, and `places` gives the node labels to avoid.
 */
export function messageMarks(
  run: RunView,
  view: SceneView,
  most: Detail,
  paths: FlightPaths,
  places: ReadonlyMap<NodeId, LabelPlace>,
  memory: MessageMemory,
): MessageMarks {
  const { chosen, counts, all } = chosenOf(run, view, paths, memory);
  const { us } = run.playhead;
  const routes = routesOf(paths.plan, places, memory);
  const waiting: Waiting[] = chosen.filter((one) => one.story && isWaiting(one.flight, us));
  const queues = queuesOf(waiting, most, routes, view);
  const flying = counts.shown > waiting.length;
  // Moving messages get no more detail than the queued ones that they will join, which keeps the
  // scene consistent.
  const burst = burstOf(run, view, flying ? queues.detail : 'dots', all, routes, queues, memory);
  const scribe = new Scribe(run, view, paths, routes, burst, queues);
  return { marks: chosen.map((one) => scribe.mark(one)), counts };
}
