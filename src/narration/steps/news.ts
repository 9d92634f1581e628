/**
 * Finds the events that tell something new, each with its sentence. A chapter tells each topic once.
 * Chapters are searched on demand, so the end of a long run can be told without reading the rest.
 */
import type { TranslatablePhrase } from '../../engine/protocol';
import { countSortedValuesAtMost } from '../../lib/collections/countSortedValuesAtMost';
import { groupBy } from '../../lib/collections/groupBy';
import type { Playhead, RunView } from '../../session/types';
import { getKeyEventCaption } from '../captions/keyEventCaption';
import { describeEvent } from '../captions/stepCaptions';
import { findWorkingLeader } from '../cluster-status/workingLeader';
import type { KeyEvent } from '../key-events/keyEvent';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { HIGHLIGHT_PHRASE_KEY, getKeyEvents } from '../key-events/keyEventList';
import { endsElectionMessage } from '../key-events/notableEvents';
import { createNarrationPhrase } from '../phraseFormat';
import { getRunHistory } from '../runHistoryIndex';
import { getChapters, isToldInRounds } from './chapters';
import { identify } from './identifySentence';
import { findStepName, getImportance } from './ruleImportance';
import { repeatsRoutine } from './traffic';

/**
 * Most important first. A `fault` is any command that changes the cluster, and an `outcome` a change
 * of leader, a violation or a highlight. A `main` step shows how the algorithm works.
 */
export const IMPORTANCES = ['fault', 'outcome', 'main', 'detail'] as const;
export type Importance = (typeof IMPORTANCES)[number];

/** The position is just after the event. */
export interface News extends Playhead {
  readonly phrase: TranslatablePhrase;
  readonly importance: Importance;
  /** The most important key event that ends here. */
  readonly keyEvent: KeyEvent | null;
  /** The number of the chapter. */
  readonly chapter: number;
  /** What later news must not tell again. The first is the sentence itself. */
  readonly topics: readonly string[];
}

interface Telling {
  readonly phrase: TranslatablePhrase;
  readonly topic: string;
}

/** Nodes without a quorum retry forever. */
const MAX_ATTEMPTS = 3;
/** A chapter repeats a kind of step only within this many news: more if one message travels alone. */
const REPEAT_LIMITS = { alone: 20, together: 7 };
/**
 * Each event must be replayed for its sentence. This many events after the last news, only the notable
 * events of an outage are searched, because a lease can outlast thousands of heartbeats.
 */
const MAX_SEARCHED_EVENTS = { all: 2000, outage: 30_000 };
/** Later chapters do not depend on earlier ones. */
const MAX_REMEMBERED_CHAPTERS = 12;
/** A script's first election and first failover are told in full. More would be tedious. */
const MAX_MAIN_TELLINGS = 2;

interface ChapterSearch {
  /** The event count up to which the chapter has been searched. */
  readonly end: number;
  /** The length of the trace at that time, or null if later events cannot change the result. */
  readonly length: number | null;
  readonly start: number;
  readonly news: readonly News[];
}

const searches = new WeakMap<RunView, { revision: number; chapters: Map<number, ChapterSearch> }>();

function getChapterNews(run: RunView, chapter: number): readonly News[] {
  const { trace, revision } = run;
  if (searches.get(run)?.revision !== revision)
    searches.set(run, { revision, chapters: new Map() });
  const { chapters } = searches.get(run)!;
  const { starts } = getChapters(run);
  const start = starts[chapter]!;
  const end = (starts[chapter + 1] ?? trace.length + 1) - 1;
  const cached = chapters.get(chapter);
  const known = cached?.start === start ? cached : undefined;
  if (known?.end === end && (known.length ?? trace.length) === trace.length) return known.news;
  // The last instant is searched again, because its key event may have grown.
  const searched = Math.min(known?.end ?? 0, end);
  const from = Math.max(start - 1, searched && trace.countAt(trace.timeUs(searched - 1) - 1));
  const news = known?.news.filter(({ event }) => event <= from) ?? [];
  if (isToldInRounds(run)) appendRounds(run, from, news);
  else appendNews(run, chapter, from, end, news);
  const isFinal = end > 0 && trace.timeUs(end - 1) < trace.timeUs(trace.length - 1);
  chapters.set(chapter, { start, end, length: isFinal ? null : trace.length, news });
  return news;
}

/** Yields the news after `events` events in order, or else the news up to there, the latest first. */
export function* iterateNews(
  run: RunView,
  events: number,
  by: 1 | -1,
  limit = by > 0 ? Infinity : 0,
): Generator<News, void> {
  const { starts } = getChapters(run);
  const findChapter = (count: number): number => countSortedValuesAtMost(starts, count) - 1;
  const last = findChapter(limit);
  for (let at = findChapter(by > 0 ? events + 1 : events); (last - at) * by >= 0; at += by) {
    const news = getChapterNews(run, at);
    if (by > 0) yield* news.filter(({ event }) => event > events && event <= limit);
    else yield* news.filter(({ event }) => event <= events && event > limit).reverse();
  }
}

function groupKeyEvents(run: RunView, from: number, end: number): Map<number, KeyEvent[]> {
  return groupBy(
    getKeyEvents(run).all.filter(
      ({ until, kind }) => until > from && until <= end && kind !== 'ended',
    ),
    ({ until }) => until,
  );
}

/** A round has one caption, which summarizes all of its events. */
function appendRounds(run: RunView, from: number, news: News[]): void {
  const { trace } = run;
  const keyEvents = groupKeyEvents(run, from, trace.length);
  for (let event = from; event < trace.length; event++) {
    const us = trace.timeUs(event);
    const isDelivery = trace.kind(event) !== 'drop' && endsElectionMessage(run, event);
    if (news.at(-1)?.us === us || !(keyEvents.has(event + 1) || isDelivery)) continue;
    const position = { event: trace.countAt(us), us, phrase: describeEvent(run, event) };
    news.push({ ...position, importance: 'detail', keyEvent: null, chapter: 0, topics: [] });
  }
}

/** Returns what has been told since the user's last action, or null if that is not remembered. */
function listEarlierNews(run: RunView, chapter: number): readonly News[] | null {
  const { starts, userStarts } = getChapters(run);
  const earliest = Math.max(0, chapter - MAX_REMEMBERED_CHAPTERS);
  let first = chapter;
  while (first > earliest && !userStarts.has(starts[first]!)) first--;
  if (first > 0 && !userStarts.has(starts[first]!)) return null;
  return Array.from({ length: chapter - first }, (_, at) => getChapterNews(run, first + at)).flat();
}

/** Searches the events [from, end) of a chapter. */
function appendNews(run: RunView, chapter: number, from: number, end: number, news: News[]): void {
  const { trace } = run;
  const start = getChapters(run).starts[chapter]!;
  const keyEvents = groupKeyEvents(run, from, end);
  const earlier = listEarlierNews(run, chapter);
  const told = news.flatMap(({ topics }) => topics);
  const everTold = new Set([
    ...told,
    ...(earlier?.flatMap(({ topics }) => topics) ?? listRoutineSteps(run)),
  ]);
  const delayed = run.commands.flatMap(({ command, outcome }) =>
    command.do === 'delay' ? (outcome?.message ?? []) : [],
  );
  // These events can be news however long the chapter has been quiet.
  const marked = [
    ...[...keyEvents.keys()].map((until) => until - 1),
    ...getRunHistory(run)
      .factsIn(from, end)
      .map(({ event }) => event),
    ...delayed.map((sent) => trace.sent(sent).endedBy),
  ].sort((a, b) => a - b);
  const findCandidate = (event: number): number => {
    const quiet = event - (news.at(-1)?.event ?? start);
    const isOutage = findWorkingLeader(run, event) === null;
    // So late in a run, a leader's routine has long been told.
    const mayBeRoutine = isOutage || earlier !== null;
    if ((mayBeRoutine && quiet < MAX_SEARCHED_EVENTS.all) || event >= end) return event;
    const isSearched = isOutage && quiet < MAX_SEARCHED_EVENTS.outage;
    const notable = isSearched ? trace.findNotable(event, 1) : -1;
    const next = marked[countSortedValuesAtMost(marked, event - 1)] ?? end;
    return notable < 0 ? next : Math.min(notable, next);
  };
  for (let event = findCandidate(from); event < end; event = findCandidate(event + 1)) {
    const here = keyEvents.get(event + 1)?.toSorted((a, b) => b.priority - a.priority) ?? [];
    const isRepeat = repeatsRoutine(run, event, news.at(-1)?.event ?? start);
    // The picture is incomplete until every node has started.
    const mayBeStep = here.length > 0 || !(isRepeat || trace.kind(event) === 'start');
    const step = mayBeStep ? findStepNews(run, event, told, everTold, news) : null;
    const other = here.length > 0 ? null : tellReturn(run, event);
    const own = step ?? other ?? tellLateArrival(run, event, delayed);
    const tellings = listTellings(run, here, own, told);
    const phrase = tellings[0]?.phrase;
    if (phrase === undefined) continue;
    const sentence = identify(run, phrase);
    if (told.includes(sentence) || (news.at(-1) ?? earlier?.at(-1))?.topics[0] === sentence)
      continue;
    const isMain = earlier !== null && isMainStep(run, phrase, earlier, news);
    const topics = [sentence, phrase.key, ...tellings.map(({ topic }) => topic)];
    told.push(...topics);
    for (const topic of topics) everTold.add(topic);
    const importance = rateKeyEvents(run, here) ?? (isMain ? 'main' : 'detail');
    const position = { event: event + 1, us: trace.timeUs(event) };
    news.push({ ...position, phrase, importance, keyEvent: here[0] ?? null, chapter, topics });
  }
}

function rateKeyEvents({ trace }: RunView, keyEvents: readonly KeyEvent[]): Importance | null {
  const major = keyEvents.filter(
    ({ kind, priority }) => kind === 'act' || priority >= KEY_EVENT_KINDS.unblock.priority,
  );
  if (major.length === 0) return null;
  return major.some(({ event }) => trace.kind(event) === 'command') ? 'fault' : 'outcome';
}

const listRoutineSteps = (run: RunView): readonly string[] =>
  Object.keys(run.algorithm.presentation.importances).filter(
    (name) => getImportance(run, name) === 'routine',
  );

function isMainStep(
  run: RunView,
  phrase: TranslatablePhrase,
  earlier: readonly News[],
  chapterNews: readonly News[],
): boolean {
  const name = findStepName(run, phrase);
  const isAlike = (one: News): boolean =>
    one.importance === 'main' && findStepName(run, one.phrase) === name;
  return (
    /^main|routine/.test(getImportance(run, name) ?? '') &&
    !chapterNews.some(isAlike) &&
    earlier.filter(isAlike).length < MAX_MAIN_TELLINGS
  );
}

/** Returns what is new about an event, with the best caption first. */
function listTellings(
  run: RunView,
  ranked: readonly KeyEvent[],
  step: Telling | null,
  told: readonly string[],
): readonly Telling[] {
  const tell = (keyEvent: KeyEvent): Telling | null => {
    const topic = getTopic(run, keyEvent, told);
    return topic === null ? null : { topic, phrase: getKeyEventCaption(run, keyEvent).phrase };
  };
  // A second leader's own step says more than the violation that it causes.
  const hasSecondLeader = ranked.some(({ kind }) => kind === 'twoLeaders');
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

/** Returns null if the key event is no news. */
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
      // A workload's story tells its new leader only once.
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
function tellLateArrival(run: RunView, event: number, delayed: readonly number[]): Telling | null {
  if (run.trace.kind(event) !== 'deliver' || !delayed.includes(run.trace.messageOf(event)))
    return null;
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

/** True if the event's node learns of a leader from that leader, which has crashed meanwhile. */
function followsCrashedSender(run: RunView, event: number): boolean {
  const sent = run.trace.messageOf(event);
  if (sent < 0) return false;
  const { from, to } = run.trace.sent(sent);
  const history = getRunHistory(run);
  const follows = (events: number): boolean =>
    history.node(to).belief.after(events).leader === from;
  return !history.node(from).up.after(event) && !follows(event) && follows(event + 1);
}

/** A routine step is told only once, after an election. A workload's steps replace the algorithm's others. */
function isStop(
  run: RunView,
  name: string,
  told: readonly string[],
  everTold: ReadonlySet<string>,
): boolean {
  const importance = getImportance(run, name);
  if (importance === 'routine')
    return told.some((topic) => topic.startsWith('accepted')) && !everTold.has(name);
  if (importance === 'main if told' || importance === 'minor') return false;
  const { workload } = run.algorithm;
  return workload === undefined || name.startsWith(`${workload.id}.`);
}

/** No step's sentence is told twice. */
function findStepNews(
  run: RunView,
  event: number,
  told: readonly string[],
  everTold: ReadonlySet<string>,
  chapterNews: readonly News[],
): Telling | null {
  // A workload never rests, and its next job would distract from the scenario's highlight.
  if (run.scenario.workload !== undefined && told.includes(HIGHLIGHT_PHRASE_KEY)) return null;
  const isRated = Object.values(run.algorithm.presentation.importances).some(
    (one) => one !== 'minor',
  );
  if (!isRated && !endsElectionMessage(run, event)) return null;
  // The same step for the next leader is the one to tell.
  if (isRated && followsCrashedSender(run, event)) return null;
  const phrase = describeEvent(run, event);
  const name = findStepName(run, phrase);
  if (isRated && (name === undefined || !isStop(run, name, told, everTold))) return null;
  const isEach = !isRated || getImportance(run, name)!.endsWith('each');
  const alike = isEach ? chapterNews.findLast((one) => one.phrase.key === phrase.key) : undefined;
  // A node's message to itself is not drawn.
  if (isEach && run.trace.kind(event) === 'deliver' && run.trace.messageOf(event) < 0) return null;
  // One node stands for all that take the same step at once.
  if (alike?.us === run.trace.timeUs(event)) return null;
  if (alike && chapterNews.length >= REPEAT_LIMITS[isAlone(run, event) ? 'alone' : 'together'])
    return null;
  const sentence = identify(run, phrase);
  return everTold.has(sentence) ? null : { phrase, topic: isEach ? sentence : name! };
}
