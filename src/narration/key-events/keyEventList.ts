/**
 * Builds the list of a run's key events, which are the events that get a caption. A command and its
 * immediate effects form one key event. The list is rebuilt when an action in the past changes the
 * run.
 */
import type { Fact, Micros, TranslatablePhrase } from '../../engine/protocol';
import type { Election, RunView } from '../../session/types';
import { KEY_EVENT_KINDS, createKeyEventDescription } from './keyEvent';
import type { KeyEvent, KeyEventDescription } from './keyEvent';
import { countSortedValuesAtMost } from '../../lib/collections/countSortedValuesAtMost';
import { getRunHistory } from '../runHistoryIndex';
import { createCommandCaption } from '../captions/commandCaptions';
import { summarizeSimultaneousFacts } from './summarizeLeadershipChanges';
import { describeElectionEvent } from '../captions/electionCaptions';
import { createNarrationPhrase } from '../phraseFormat';

type PropertyResult = ReturnType<RunView['findings']>[number];

/** A property's proper name, if it has one, opens its claim: "Election Safety: at most one leader…". */
const PROPERTY_NAME = /^[A-Z][\w-]*(?: [A-Z][\w-]*)*(?=:)/;

/** Simulation records that share a timestamp and are described by one caption. */
interface FactGroup {
  readonly us: Micros;
  readonly event: number;
  /** Index of the last event in the group. */
  last: number;
  readonly facts: Fact[];
  election: Election | null;
}

interface HighlightHooks {
  /** Adds the scenario's highlight to the key events. */
  mark: (run: RunView, keyEvents: readonly KeyEvent[]) => readonly KeyEvent[];
  /**
   * Returns the scenario author's caption if the event that the scenario demonstrates has just
   * happened.
   */
  getPhrase?: (run: RunView, events: number) => TranslatablePhrase | undefined;
  /**
   * Returns the event count at which playback reaches the scenario's highlighted event, or null if
   * that is outside [from, to).
   */
  findReached?: (run: RunView, from: number, to: number) => number | null;
}

/** Key of the phrase that holds the scenario author's text for the highlight. */
export const HIGHLIGHT_PHRASE_KEY = 'narration:point';

/**
 * Hooks that add scenario highlights to the key events. They do nothing until `enableScenarioHighlights`
 * is called.
 */
export const scenarioHighlightHooks: HighlightHooks = { mark: (_run, keyEvents) => keyEvents };

/**
 * The key events of the part of a run simulated so far, in order. Obtain an instance with
 * `getKeyEvents`.
 */
export class KeyEventList {
  /**
   * The key events built from the run's records. The last one may still change if more events
   * happen at the same timestamp.
   */
  private readonly grouped: KeyEvent[] = [];
  private open: FactGroup | null = null;
  /** True if the last entry of `grouped` belongs to a timestamp that may still get more events. */
  private hasOpenKeyEvent = false;
  private facts = 0;
  private elections = 0;
  /** Key events for property violations and the end of the run. */
  private extra: readonly KeyEvent[] = [];
  private extraKey = '';
  private events = 0;
  private merged: readonly KeyEvent[] = [];
  /** All key events, including the one that the scenario highlights. */
  private marked: readonly KeyEvent[] = [];
  /**
   * Violations of the guarantees that have a name, such as State Machine Safety. A bug that is known
   * for another property makes no key events of them, because key events are numbered.
   */
  private namedViolations: readonly KeyEvent[] = [];
  /** What playback may tell: the key events and `namedViolations`. */
  private told: readonly KeyEvent[] = [];
  private toldUs: readonly Micros[] = [];

  constructor(
    private readonly run: RunView,
    readonly revision: number,
  ) {}

  /** The number of simulation records processed so far. */
  get length(): number {
    return this.facts;
  }

  /** All key events, ordered by event index. */
  get all(): readonly KeyEvent[] {
    return this.marked;
  }

  /**
   * Returns the first key event that is not complete after `events` events, or null if none is
   * known.
   */
  next(events: number): KeyEvent | null {
    return this.marked.find((keyEvent) => keyEvent.until > events) ?? null;
  }

  /** Returns the first key event after `events` events in which a leader is established. */
  nextLeaderEstablished(events: number): KeyEvent | null {
    const period = this.run.leadershipPeriods.find((one) => one.fromEvent >= events);
    return period === undefined ? null : this.next(period.fromEvent);
  }

  /**
   * Returns the most important key event in (fromUs, toUs], or null if there is none. The latest
   * wins a tie. A command outdates all before it, so that "n5 is the leader" is not shown after n5
   * has crashed. A client's request does not.
   */
  findMostImportant(fromUs: Micros, toUs: Micros): KeyEvent | null {
    let best: KeyEvent | null = null;
    for (let i = countSortedValuesAtMost(this.toldUs, toUs) - 1; i >= 0; i--) {
      const keyEvent = this.told[i] as KeyEvent;
      const { us, event, until, priority } = keyEvent;
      if (us <= fromUs) break;
      if (best === null || priority > best.priority) best = keyEvent;
      const isCommand = event < until && this.run.trace.kind(event) === 'command';
      if (isCommand && priority > KEY_EVENT_KINDS.request.priority) break;
    }
    return best;
  }

  /**
   * Returns the caption of a named violation in the events [first, until). A highlight, a bug's own
   * property and a second leader say more.
   */
  findNamedViolation(first: number, until: number): TranslatablePhrase | undefined {
    const isHere = ({ event, until: end }: KeyEvent): boolean => first < end && event < until;
    const found = this.namedViolations.findLast(isHere);
    const isHeadline = (one: KeyEvent): boolean =>
      isHere(one) && one.priority >= KEY_EVENT_KINDS.twoLeaders.priority;
    return found && !this.marked.some(isHeadline) ? found.phrase : undefined;
  }

  /** Processes the events added to the run since the last call. */
  extend(): void {
    const { trace, ended } = this.run;
    const isReportable = trace.length !== this.events || (ended === null) === this.hasEnded();
    if (!isReportable) return;
    this.events = trace.length;
    const grew = this.consumeFacts();
    const changed = this.updateExtra(this.run.findings());
    if (grew || changed) this.merge();
    const marked = scenarioHighlightHooks.mark(this.run, this.merged);
    if (marked === this.marked) return;
    this.marked = marked;
    this.told = [...this.namedViolations, ...marked].sort((a, b) => a.event - b.event);
    this.toldUs = this.told.map(({ us }) => us);
  }

  private hasEnded(): boolean {
    return this.extra.at(-1)?.kind === 'ended';
  }

  private consumeFacts(): boolean {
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
    if (grew) this.describeOpenGroup();
    return grew;
  }

  /**
   * Returns the record group that an event belongs to. Events with the same timestamp share a
   * group, but a command always starts a new one.
   */
  private groupFor(event: number, us: Micros): FactGroup {
    const { open } = this;
    const begins = open === null || open.us !== us || this.isCommand(open, event);
    if (open !== null && !begins) return open;
    this.describeOpenGroup();
    const fresh: FactGroup = { us, event, last: event, facts: [], election: null };
    this.open = fresh;
    this.hasOpenKeyEvent = false;
    return fresh;
  }

  private isCommand(open: FactGroup, event: number): boolean {
    return event !== open.last && this.run.trace.kind(event) === 'command';
  }

  private describeOpenGroup(): void {
    const { open } = this;
    if (open === null) return;
    if (this.hasOpenKeyEvent) this.grouped.pop();
    const description = this.describeGroup(open);
    this.hasOpenKeyEvent = description !== null;
    if (description !== null) this.grouped.push(description);
  }

  private describeGroup(group: FactGroup): KeyEvent | null {
    const { run } = this;
    const until = group.last + 1;
    const summary = summarizeSimultaneousFacts(
      run,
      group.event,
      until,
      group.facts,
      group.election,
    );
    const { command } = summary;
    const description =
      command === null
        ? describeElectionEvent(run, summary)
        : createCommandCaption(run, command, summary);
    return description === null ? null : keyEvent(description, group.event, until, group.us);
  }

  /**
   * Rechecks property violations and the end of the run, which can change with every event. Returns
   * true if they changed.
   */
  private updateExtra(results: readonly PropertyResult[]): boolean {
    const { run } = this;
    const { bug, workload } = run.algorithm;
    const violated = results.filter(isReportable);
    const key = violated
      .map(({ id, breach }) => `${id}@${String(breach?.event)}`)
      .concat(run.ended === null ? [] : [run.ended.reason])
      .join();
    if (key === this.extraKey) return false;
    this.extraKey = key;
    const select = (isTold: (result: PropertyResult) => boolean): readonly KeyEvent[] =>
      violated.filter(isTold).map((result) => createViolationKeyEvent(result, bug !== undefined));
    // A workload tells its own story.
    this.namedViolations = select(
      ({ claim, breach }) => !workload && !breach?.isStall && PROPERTY_NAME.test(claim),
    );
    this.extra = [
      // A deliberate bug also trips internal checks. Only the property that it names is a key event.
      ...select(
        ({ id, verdict }) => bug === undefined || id === bug.property || verdict === 'lesson',
      ),
      ...createEndKeyEvents(run),
    ].sort((a, b) => a.event - b.event);
    return true;
  }

  private merge(): void {
    const { grouped, extra } = this;
    this.merged = [...grouped, ...extra].sort(
      (a, b) => a.event - b.event || a.priority - b.priority,
    );
  }
}

function keyEvent(
  description: KeyEventDescription,
  event: number,
  until: number,
  us: Micros,
): KeyEvent {
  const node = description.nodes.length === 1 ? (description.nodes[0] ?? null) : null;
  return { ...description, event, until, us, node };
}

/**
 * Returns true if a property violation should get a caption. Expected violations about counts or
 * still-unmet conditions get none, because other captions describe them better.
 */
function isReportable({ breach, verdict, kind, describesCurrentState }: PropertyResult): boolean {
  return (
    breach !== null &&
    (verdict !== 'lesson' || (kind !== 'COUNT' && describesCurrentState !== true))
  );
}

/**
 * Creates the key event for a property violation. An expected violation is not an error, so it has
 * a lower priority than a caption about two leaders.
 */
function createViolationKeyEvent(
  { id, verdict, breach, claim }: PropertyResult,
  hasBug: boolean,
): KeyEvent {
  const { event, us, why, nodes } = breach as NonNullable<typeof breach>;
  const isExpected = verdict === 'lesson';
  const name = PROPERTY_NAME.exec(claim)?.[0] ?? 'a property';
  const values = { id, name, why: why.replace(/\.$/, '') };
  const description = createKeyEventDescription(
    'broken',
    nodes,
    createNarrationPhrase(isExpected ? 'brokenLesson' : hasBug ? 'brokenByBug' : 'broken', values),
  );
  const gravity = isExpected ? KEY_EVENT_KINDS.accepted.priority + 5 : description.priority;
  return { ...keyEvent(description, event, event + 1, us), priority: gravity, isExpected };
}

function createEndKeyEvents(run: RunView): readonly KeyEvent[] {
  const { ended, trace } = run;
  if (ended === null) return [];
  const key = `ended${ended.reason[0]?.toUpperCase() ?? ''}${ended.reason.slice(1)}`;
  const description = createKeyEventDescription(
    'ended',
    [],
    createNarrationPhrase(key, { detail: ended.detail }),
  );
  return [keyEvent(description, trace.length, trace.length, ended.us)];
}

const keyEventListCache = new WeakMap<RunView, KeyEventList>();

/**
 * Returns the key events of the part of a run simulated so far. Cheap if the run has not grown
 * since the last call.
 */
export function getKeyEvents(run: RunView): KeyEventList {
  getRunHistory(run);
  let keyEvents = keyEventListCache.get(run);
  const isStale =
    keyEvents === undefined ||
    keyEvents.revision !== run.revision ||
    keyEvents.length > run.facts.length;
  if (keyEvents === undefined || isStale) {
    keyEvents = new KeyEventList(run, run.revision);
    keyEventListCache.set(run, keyEvents);
  }
  keyEvents.extend();
  return keyEvents;
}
