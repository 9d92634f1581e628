/**
 * Builds a run's list of key events by grouping its facts by timestamp, so that a command and its
 * immediate effects form one key event. The list grows with the run and is rebuilt after a fork.
 */
import type { Fact, Micros, Phrase } from '../engine/protocol';

import type { Election, RunView } from '../session/types';
import { BEATS, told } from './beat';
import type { Beat, Told } from './beat';
import { above, chronicleOf } from './chronicle';
import { tellCommand } from './commandPhrase';
import { happeningOf } from './happening';
import { tellTurn } from './turnPhrase';
import { phrase } from './words';

type Finding = ReturnType<RunView['findings']>[number];

/** Facts with the same timestamp that form one key event. */
interface Group {
  readonly us: Micros;
  readonly event: number;
  /** Index of the last event in the group. */
  last: number;
  readonly facts: Fact[];
  election: Election | null;
}

interface Marking {
  /** Adds the scenario's highlight to the key events. */
  mark: (run: RunView, beats: readonly Beat[]) => readonly Beat[];
  /**
   * Returns the scenario's text for its highlight, if the highlight has just happened after
   * `events` events.
   */
  said?: (run: RunView, events: number) => Phrase | undefined;
  /**
   * Returns the event count at which playback reaches the highlight, or null if the highlight does
   * not end within events [from, to).
   */
  reached?: (run: RunView, from: number, to: number) => number | null;
}

/** Key of the phrase that holds the scenario author's text for the highlight. */
export const POINT = 'narration:point';

/**
 * Hooks that add scenario highlights to the key events. They do nothing until `installHighlights`
 * is called.
 */
export const marking: Marking = { mark: (_run, beats) => beats };

/** The key events of a run up to its frontier, in order. Obtain an instance with `getKeyEvents`. */
export class Beats {
  /**
   * Key events built from facts. The last one may still change while more events share its
   * timestamp.
   */
  private readonly grouped: Beat[] = [];
  private open: Group | null = null;
  /** True if the last entry of `grouped` describes the open group. */
  private openIsTold = false;
  private facts = 0;
  private elections = 0;
  /** Key events for property violations and the end of the run. */
  private extra: readonly Beat[] = [];
  private extraKey = '';
  private events = 0;
  private merged: readonly Beat[] = [];
  /** The merged key events, including the scenario's highlight. */
  private marked: readonly Beat[] = [];
  private markedUs: readonly Micros[] = [];

  constructor(
    private readonly run: RunView,
    readonly revision: number,
  ) {}

  /** Number of facts processed so far. */
  get length(): number {
    return this.facts;
  }

  /** All key events, ordered by event index. */
  get all(): readonly Beat[] {
    return this.marked;
  }

  /**
   * Returns the first key event that is not complete after `events` events, or null if none is
   * known.
   */
  next(events: number): Beat | null {
    return this.marked.find((beat) => beat.until > events) ?? null;
  }

  /** Returns the last key event that was complete before `events` events had been processed. */
  previous(events: number): Beat | null {
    return this.marked.findLast((beat) => beat.until < events) ?? null;
  }

  /** Returns the first key event after `events` events in which a leader is established. */
  nextReign(events: number): Beat | null {
    const reign = this.run.reigns.find((one) => one.fromEvent >= events);
    return reign === undefined ? null : this.next(reign.fromEvent);
  }

  /**
   * Returns the highest-priority key event with fromUs < us <= toUs (the latest one on a tie), or
   * null. A change to the cluster makes earlier key events outdated, so that "n5 is the leader" is
   * not shown after n5 has crashed.
   */
  gravest(fromUs: Micros, toUs: Micros): Beat | null {
    let best: Beat | null = null;
    let floor = 0;
    for (let i = above(this.markedUs, toUs) - 1; i >= 0; i--) {
      const beat = this.marked[i] as Beat;
      if (beat.us <= fromUs) break;
      if (beat.gravity < floor || (floor > 0 && beat.gravity === BEATS.point.gravity)) continue;
      if (best === null || beat.gravity > best.gravity) best = beat;
      // A repair hides all earlier key events, even a split brain, whose stated cause may no longer
      // exist.
      if (BEATS[beat.kind].deed && BEATS[beat.kind].sign === 'mend') break;
      if (BEATS[beat.kind].deed) floor = BEATS.twoLeaders.gravity;
    }
    return best;
  }

  /** Processes the events added to the run since the last call. */
  extend(): void {
    const { trace, ended } = this.run;
    const isNews = trace.length !== this.events || (ended === null) === this.hasEnded();
    if (!isNews) return;
    this.events = trace.length;
    const grew = this.takeFacts();
    const changed = this.takeExtra(this.run.findings());
    if (grew || changed) this.merge();
    const marked = marking.mark(this.run, this.merged);
    if (marked === this.marked) return;
    this.marked = marked;
    this.markedUs = marked.map(({ us }) => us);
  }

  private hasEnded(): boolean {
    return this.extra.at(-1)?.kind === 'ended';
  }

  private takeFacts(): boolean {
    const { facts, elections } = this.run;
    let grew = false;
    while (this.facts < facts.length || this.elections < elections.length) {
      const fact = facts[this.facts];
      const election = elections[this.elections];
      grew = true;
      if (fact === undefined || (election !== undefined && election.startEvent < fact.event)) {
        const opening = election as Election;
        this.elections++;
        const group = this.groupFor(opening.startEvent, opening.startUs);
        group.election = opening;
        group.last = opening.startEvent;
      } else {
        this.facts++;
        const group = this.groupFor(fact.event, fact.us);
        group.facts.push(fact);
        group.last = fact.event;
      }
    }
    if (grew) this.tellOpen();
    return grew;
  }

  /**
   * Returns the group for an event. Events with the same timestamp share a group, except that a
   * command always starts a new one.
   */
  private groupFor(event: number, us: Micros): Group {
    const { open } = this;
    const begins = open === null || open.us !== us || this.isCommand(open, event);
    if (open !== null && !begins) return open;
    this.tellOpen();
    const fresh: Group = { us, event, last: event, facts: [], election: null };
    this.open = fresh;
    this.openIsTold = false;
    return fresh;
  }

  private isCommand(open: Group, event: number): boolean {
    return event !== open.last && this.run.trace.kind(event) === 'command';
  }

  private tellOpen(): void {
    const { open } = this;
    if (open === null) return;
    if (this.openIsTold) this.grouped.pop();
    const said = this.tell(open);
    this.openIsTold = said !== null;
    if (said !== null) this.grouped.push(said);
  }

  private tell(group: Group): Beat | null {
    const { run } = this;
    const until = group.last + 1;
    const happening = happeningOf(run, group.event, until, group.facts, group.election);
    const { command } = happening;
    const said = command === null ? tellTurn(run, happening) : tellCommand(run, command, happening);
    return said === null ? null : beat(said, group.event, until, group.us);
  }

  /**
   * Rechecks property violations and the end of the run, which can change with every event. Returns
   * true if they changed.
   */
  private takeExtra(findings: readonly Finding[]): boolean {
    const { run } = this;
    const broken = findings.filter(isNews);
    const key = broken
      .map(({ id, breach }) => `${id}@${String(breach?.event)}`)
      .concat(run.ended === null ? [] : [run.ended.reason])
      .join();
    if (key === this.extraKey) return false;
    this.extraKey = key;
    this.extra = [...broken.map(brokenBeat), ...endBeat(run)].sort((a, b) => a.event - b.event);
    return true;
  }

  private merge(): void {
    const { grouped, extra } = this;
    this.merged = [...grouped, ...extra].sort((a, b) => a.event - b.event || a.gravity - b.gravity);
  }
}

function beat(said: Told, event: number, until: number, us: Micros): Beat {
  const node = said.nodes.length === 1 ? (said.nodes[0] ?? null) : null;
  return { ...said, event, until, us, node };
}

/**
 * Returns true if a property result deserves a key event. Expected violations are left out if they
 * concern a count or a condition that is still unmet, because other captions describe those better.
 */
function isNews({ breach, verdict, kind, isOfNow }: Finding): boolean {
  return breach !== null && (verdict !== 'lesson' || (kind !== 'COUNT' && isOfNow !== true));
}

/**
 * An expected violation is not an error, so it ranks below its visible effect, two conflicting
 * leaders.
 */
function brokenBeat({ id, verdict, breach }: Finding): Beat {
  const { event, us, why, nodes } = breach as NonNullable<typeof breach>;
  const isLesson = verdict === 'lesson';
  const values = { id, why: why.replace(/\.$/, '') };
  const said = told('broken', nodes, phrase(isLesson ? 'brokenLesson' : 'broken', values));
  const gravity = isLesson ? BEATS.accepted.gravity + 5 : said.gravity;
  return beat({ ...said, gravity }, event, event + 1, us);
}

function endBeat(run: RunView): readonly Beat[] {
  const { ended, trace } = run;
  if (ended === null) return [];
  const key = `ended${ended.reason[0]?.toUpperCase() ?? ''}${ended.reason.slice(1)}`;
  const said = told('ended', [], phrase(key, { detail: ended.detail }));
  return [beat(said, trace.length, trace.length, ended.us)];
}

const known = new WeakMap<RunView, Beats>();

/**
 * Returns the key events of a run up to its frontier. Cheap if the run has not grown since the last
 * call.
 */
export function beatsOf(run: RunView): Beats {
  chronicleOf(run);
  let beats = known.get(run);
  const isStale =
    beats === undefined || beats.revision !== run.revision || beats.length > run.facts.length;
  if (beats === undefined || isStale) {
    beats = new Beats(run, run.revision);
    known.set(run, beats);
  }
  beats.extend();
  return beats;
}
