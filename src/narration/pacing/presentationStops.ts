/**
 * Lists the stops of a presentation, each with its caption: the key events and the declared steps
 * that tell something new. A fault, a repair or the loss of the working leader begins a chapter, in
 * which each topic is told once. Stored key event numbers do not depend on the stops.
 */
import type { TranslatablePhrase } from '../../engine/protocol';
import type { Playhead, RunView } from '../../session/types';
import { getKeyEventCaption } from '../captions/keyEventCaption';
import { describeEvent } from '../captions/stepCaptions';
import { findWorkingLeader } from '../cluster-status/workingLeader';
import type { KeyEvent } from '../key-events/keyEvent';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { HIGHLIGHT_PHRASE_KEY, getKeyEvents } from '../key-events/keyEventList';
import { endsElectionMessage } from '../key-events/keyEventStepping';
import { isNotableEvent } from '../key-events/notableEvents';
import { createNarrationPhrase } from '../phraseFormat';
import { getRunHistory } from '../runHistoryIndex';
import { hasRounds } from '../rounds/rounds';
import { MAX_SEARCHED_EVENTS, findStepName } from './mainSteps';

interface Telling {
  readonly phrase: TranslatablePhrase;
  readonly topic: string;
}

export interface PresentationStop extends Playhead {
  readonly phrase: TranslatablePhrase;
  /** The event count at which the stop's chapter began. */
  readonly chapter: number;
  /** What later stops of the chapter must not tell again. */
  readonly topics: readonly string[];
}

/** Nodes without a quorum retry forever. */
const MAX_ATTEMPTS = 3;
/** A chapter repeats a kind of step only within this many stops: more if one message travels alone. */
const REPEAT_LIMITS = { alone: 20, together: 7 };
/** Steps are no longer searched when an outage has told nothing new for this many events. */
const MAX_OUTAGE_EVENTS = 30_000;

interface Search {
  readonly revision: number;
  readonly events: number;
  readonly stops: readonly PresentationStop[];
}

const searches = new WeakMap<RunView, Search>();

/** A branch of an exercise is told like any other failover. */
export const stopsAtRounds = (run: RunView): boolean =>
  hasRounds(run) && run.scenario.branch === undefined;

/** Returns the stops of the part of the run that has been simulated. */
export function listStops(run: RunView): readonly PresentationStop[] {
  const { trace, revision } = run;
  const cached = searches.get(run);
  const known = cached?.revision === revision ? cached : { events: 0, stops: [] };
  if (known.events === trace.length) return known.stops;
  // The last instant is searched again, because its key event may have grown.
  const events = Math.min(known.events, trace.length);
  const from = events === 0 ? 0 : trace.countAt(trace.timeUs(events - 1) - 1);
  const stops = known.stops.filter(({ event }) => event <= from);
  appendStops(run, from, stops);
  searches.set(run, { revision, events: trace.length, stops });
  return stops;
}

function appendStops(run: RunView, from: number, stops: PresentationStop[]): void {
  const { trace } = run;
  const keyEvents = new Map<number, KeyEvent[]>();
  for (const one of getKeyEvents(run).all)
    if (one.until > from && one.kind !== 'ended')
      keyEvents.set(one.until, [...(keyEvents.get(one.until) ?? []), one]);
  const chapters = listChapters(run);
  let chapter = Math.max(0, ...[...chapters].filter((event) => event <= from));
  let chapterStops = stops.filter((stop) => stop.chapter === chapter);
  let told = chapterStops.flatMap(({ topics }) => topics);
  const everTold = new Set(stops.flatMap(({ topics }) => topics));
  const delayed = new Set(
    run.facts.flatMap((one) =>
      one.fact === 'command' && one.action.do === 'delay' ? [one.message] : [],
    ),
  );
  for (let event = from + 1; event <= trace.length; event++) {
    if (chapters.has(event)) [chapter, told, chapterStops] = [event, [], []];
    const [us, last, here] = [trace.timeUs(event - 1), stops.at(-1), keyEvents.get(event) ?? []];
    if (stopsAtRounds(run)) {
      // A round has one caption, which summarizes all of its events.
      const isDelivery = trace.kind(event - 1) !== 'drop' && endsElectionMessage(run, event - 1);
      if (last?.us === us || (here.length === 0 && !isDelivery)) continue;
      const phrase = describeEvent(run, event - 1);
      stops.push({ event: trace.countAt(us), us, phrase, chapter, topics: [] });
      continue;
    }
    const isSearched = here.length > 0 || mayBeStep(run, event - 1, last?.event ?? 0);
    const step = isSearched ? tellStep(run, event - 1, told, everTold, chapterStops) : null;
    const tellings = listTellings(
      run,
      here,
      step ??
        (here.length > 0 ? null : tellReturn(run, event - 1)) ??
        tellLateArrival(run, event - 1, delayed),
      told,
    );
    const phrase = tellings[0]?.phrase;
    if (phrase === undefined) continue;
    const sentence = identify(run, phrase);
    if (told.includes(sentence) || last?.topics[0] === sentence) continue;
    const topics = [sentence, phrase.key, ...tellings.map(({ topic }) => topic)];
    told.push(...topics);
    for (const topic of topics) everTold.add(topic);
    const stop = { event, us, phrase, chapter, topics };
    stops.push(stop);
    chapterStops.push(stop);
  }
}

function listChapters(run: RunView): ReadonlySet<number> {
  const commands = getKeyEvents(run).all.filter(
    ({ kind }) =>
      (KEY_EVENT_KINDS[kind].isClusterChange && kind !== 'resume') ||
      kind === 'act' ||
      kind === 'timeout',
  );
  const losses = run.leadershipPeriods.flatMap(({ toEvent, leader }) =>
    toEvent !== null && findWorkingLeader(run, toEvent) === leader ? [toEvent + 1] : [],
  );
  const resumes = run.facts.flatMap(({ fact, event }) => (fact === 'resumed' ? [event + 1] : []));
  return new Set([...commands.map(({ until }) => until), ...losses, ...resumes]);
}

/** Each event must be replayed for its caption, so a long quiet stretch is passed over. */
function mayBeStep(run: RunView, event: number, lastStop: number): boolean {
  // The picture is incomplete until every node has started.
  if (run.trace.kind(event) === 'start') return false;
  if (event < lastStop + MAX_SEARCHED_EVENTS) return true;
  const isOutage = findWorkingLeader(run, event) === null;
  return isOutage && event < lastStop + MAX_OUTAGE_EVENTS && isNotableEvent(run, event);
}

/** Identifies a sentence by its key and the values that its text shows. */
function identify(run: RunView, { key, values = {} }: TranslatablePhrase): string {
  const text = run.algorithm.presentation.texts.en[key];
  const shown = Object.entries(values).filter(([name]) => text?.includes(`{{${name}`) ?? true);
  return JSON.stringify([key, shown]);
}

/** Returns what is new about an event, with the best caption first. */
function listTellings(
  run: RunView,
  keyEvents: readonly KeyEvent[],
  step: Telling | null,
  told: readonly string[],
): readonly Telling[] {
  const tell = (keyEvent: KeyEvent): Telling | null => {
    const topic = getTopic(run, keyEvent, told);
    return topic === null ? null : { topic, phrase: getKeyEventCaption(run, keyEvent).phrase };
  };
  // A second leader's own step says more than the violation that it causes.
  const hasSecondLeader = keyEvents.some(({ kind }) => kind === 'twoLeaders');
  const ranked = keyEvents.toSorted((a, b) => b.priority - a.priority);
  const headlines = [
    ...ranked.filter(({ phrase }) => phrase.key === HIGHLIGHT_PHRASE_KEY),
    ...ranked.filter(
      ({ kind, isExpected }) => kind === 'broken' && !(isExpected && hasSecondLeader),
    ),
  ];
  return [...headlines.map(tell), step, ...ranked.map(tell)].filter(
    (one): one is Telling => one !== null && !told.includes(one.topic),
  );
}

/** Returns null if the key event is no stop. */
function getTopic(run: RunView, keyEvent: KeyEvent, told: readonly string[]): string | null {
  const { kind, node, phrase, priority, isExpected } = keyEvent;
  if (priority >= KEY_EVENT_KINDS.point.priority) return identify(run, phrase);
  const hasWorkload = run.scenario.workload !== undefined;
  // An election's expected violations restate one another.
  if (isExpected && !hasWorkload) return kind;
  switch (kind) {
    case 'attempt':
      return told.filter((topic) => topic.startsWith(kind)).length < MAX_ATTEMPTS
        ? `${kind} ${String(phrase.values?.['attempt'])}`
        : null;
    case 'ballotDecided':
      return hasWorkload ? null : `${kind} ${node}`;
    case 'twoLeaders':
    case 'accepted':
      // A workload's story needs only one stop for its new leader.
      return hasWorkload
        ? `leader ${getRunHistory(run).believers.after(keyEvent.until).at(-1)?.node}`
        : `${kind} ${identify(run, phrase)}`;
    case 'joined':
    case 'electionOpened':
      return kind;
    default:
      return identify(run, phrase);
  }
}

/** The end of a timed pause and a restart by another node have no command, and may be no key event. */
function tellReturn(run: RunView, event: number): Telling | null {
  const facts = getRunHistory(run).factsIn(event, event + 1);
  const back = facts.find((one) => one.fact === 'up' || one.fact === 'resumed');
  if (back === undefined || back.us === 0 || facts.some(({ fact }) => fact === 'command'))
    return null;
  const phrase = createNarrationPhrase(back.fact === 'up' ? 'restart' : 'resume', {
    node: back.node,
  });
  return { phrase, topic: identify(run, phrase) };
}

/** Whoever delays a message wants to see it arrive, even if it then changes nothing. */
function tellLateArrival(
  run: RunView,
  event: number,
  delayed: ReadonlySet<number | undefined>,
): Telling | null {
  if (run.trace.kind(event) !== 'deliver' || !delayed.has(run.trace.messageOf(event))) return null;
  const phrase = describeEvent(run, event);
  return { phrase, topic: identify(run, phrase) };
}

/** False if another message of the election arrived while this event's message traveled. */
function isAlone(run: RunView, event: number): boolean {
  const sent = run.trace.messageOf(event);
  const from = sent < 0 ? event : run.trace.sent(sent).sentBy;
  for (let other = event - 1; other > from; other--)
    if (endsElectionMessage(run, other)) return false;
  return true;
}

/** No step's sentence is told twice in a run, and a routine step only once, after an election. */
function tellStep(
  run: RunView,
  event: number,
  told: readonly string[],
  everTold: ReadonlySet<string>,
  chapterStops: readonly PresentationStop[],
): Telling | null {
  // A workload never rests, and its next job would distract from the scenario's highlight.
  if (run.scenario.workload !== undefined && told.includes(HIGHLIGHT_PHRASE_KEY)) return null;
  const {
    mainSteps,
    routineSteps = [],
    stops = mainSteps && { first: mainSteps },
  } = run.algorithm.presentation;
  if (stops === undefined && !endsElectionMessage(run, event)) return null;
  const phrase = describeEvent(run, event);
  const isEach = stops === undefined || findStepName(stops.each ?? [], phrase) !== undefined;
  const alike = isEach
    ? chapterStops.findLast((stop) => stop.phrase.key === phrase.key)
    : undefined;
  // One node stands for all that take the same step at once.
  if (alike?.us === run.trace.timeUs(event)) return null;
  if (alike && chapterStops.length >= REPEAT_LIMITS[isAlone(run, event) ? 'alone' : 'together'])
    return null;
  const isElected = told.some((topic) => topic.startsWith('accepted'));
  const routine = isElected ? routineSteps.filter((name) => !everTold.has(name)) : [];
  const topic = isEach ? identify(run, phrase) : findStepName([...stops.first, ...routine], phrase);
  return topic === undefined || everTold.has(identify(run, phrase)) ? null : { phrase, topic };
}
