/** Turns the stops of a run into a storyboard for each chapter. */
import { hasOwnSteps } from '../../comments/iterateStops';
import type { ListedStop } from '../../comments/stopTypes';
import { canSeeAs } from '../../drawing/node-view/canSeeAs';
import { formatNodeNames } from '../../lib/nodeNames';
import { groupBy } from '../../lib/collections/groupBy';
import { describeOutcome } from '../../narration/outcomes/describeOutcome';
import { getRunHistory } from '../../narration/runHistoryIndex';
import { isToldInRounds } from '../../narration/steps/chapters';
import { getRowClause } from '../../narration/steps/rowClause';
import { createStep, findStepAt, listSteps } from '../../narration/steps/stepList';
import { tellStep } from '../../narration/steps/stepRecord';
import { joinLine, toPlainLine } from '../../narration/steps/textLine';
import { formatAlgorithmName } from '../../session/exercises/exerciseSource';
import { findPlayedMove } from '../../session/moves/playedMoves';
import { viewAfter } from '../../session/replay/viewAfter';
import type { Playhead, RunView } from '../../session/types';
import { planFigure } from './planFigure';
import { planRounds } from './planRounds';
import { planTrails } from './planTrails';
import { cutStory, getMaxPanels, splitIntoStoryboards } from './splitIntoStoryboards';
import { chooseSubject, getPanelPosition, isAboutLogs, isOnlyReceiving } from './stepPanels';
import type { StepAt } from './stepPanels';
import type { Panel, Story, Storyboard, StorySource } from './storyboardTypes';

const MAX_STORYBOARDS = 2;
/** A chapter may have this many panels, however few fit on a slide. */
const MIN_PANEL_LIMIT = 6;
const MAX_STOPS_OF_PRELUDE = 3;
/** A longer title would need a smaller font than the others. */
const MAX_TITLE_LENGTH = 68;

const toPosition = ({ event, us }: Playhead): Playhead => ({ event, us });
const isOutcome = ({ kinds }: ListedStop): boolean => kinds.includes('outcome');
const isFault = ({ kinds }: ListedStop): boolean => kinds.includes('fault');
const isMove = (run: RunView, { event }: StepAt): boolean =>
  findPlayedMove(run, event - 1) !== undefined;

/** Keeps the ends, then the faults, comments and changes of leader, and then the earliest steps. */
function keepMostImportant(
  run: RunView,
  stops: readonly ListedStop[],
  most: number,
): readonly ListedStop[] {
  const rate = (stop: ListedStop, at: number): number => {
    if (at <= 1 || at === stops.length - 1) return 0;
    if (tellStep(run, stop.step!).changesLeader) return 1;
    return stop.kinds.some((kind) => kind !== 'step') ? 2 : 3;
  };
  const ranked = stops
    .map((stop, at) => ({ stop, rank: rate(stop, at) }))
    .sort((a, b) => a.rank - b.rank);
  const kept = new Set(ranked.slice(0, most).map(({ stop }) => stop));
  return stops.filter((stop) => kept.has(stop));
}

/** Returns a text that changes with a node's role or with the leader that it knows. */
function readRoles(run: RunView, events: number): string {
  const { world } = viewAfter(run, events);
  const nodes = world.ids.map((id) => world.node(id));
  return nodes.map(({ up, role, belief }) => `${up} ${role} ${belief.leader}`).join();
}

/** False for a stop that only has a comment, for nodes that only start up, and for a routine event at which a lasting violation is noticed. */
function hasAction(run: RunView, { step, kinds }: ListedStop): boolean {
  if (step === null || kinds.join() === 'comment') return false;
  if (!tellStep(run, step).hasAction) return false;
  if (kinds.includes('start')) return tellStep(run, step).electionSends > 0;
  return (
    kinds.includes('fault') ||
    run.trace.findNotable(step.until - 1, -1) >= step.first ||
    getRunHistory(run).factsIn(step.first, step.until).length > 0
  );
}

/** Leaves out the steps that only receive, except the last, and a script's requests, which look like the step that handles them. */
const selectTelling = (run: RunView, told: readonly ListedStop[]): readonly ListedStop[] =>
  told.filter((stop, at) => {
    const [step, next] = [stop.step!, told[at + 1]];
    if (next === undefined || isFault(stop) || isMove(run, stop)) return true;
    if (step.isCommand) return next.us !== stop.us;
    return !isOnlyReceiving(run, step) || isAboutLogs(run, step);
  });

/** Lists the steps before `until` that send election messages, but are no stops, because they repeat an earlier one. */
function listRepeats(run: RunView, told: readonly ListedStop[], until: number): readonly StepAt[] {
  const from = told.find((stop) => !isFault(stop))?.event ?? until;
  const toldEvents = new Set(told.flatMap(({ step }) => step!.events));
  return listSteps(run, from, until)
    .filter(({ events }) => !events.some((event) => toldEvents.has(event)))
    .filter((step) => tellStep(run, step).electionSends > 0)
    .map((step) => ({ event: step.until, us: step.us, step }));
}

/** An announcement reaches the nodes in several steps. The last panel tells them all, up to `until`. */
function joinArrivals(run: RunView, last: ListedStop, from: number, until: number): ListedStop {
  const { trace } = run;
  const step = last.step!;
  if (!isOnlyReceiving(run, step) || isAboutLogs(run, step) || isMove(run, last)) return last;
  const getKey = (event: number): string => {
    const message = trace.messageOf(event);
    return message < 0 ? '' : `${trace.sent(message).from} ${getRowClause(run, event).kind}`;
  };
  const keys = new Set(step.events.map(getKey).filter(Boolean));
  const alike = listSteps(run, from, until)
    .flatMap(({ events }) => events)
    .filter((event) => getRunHistory(run).hasFacts(event) && keys.has(getKey(event)));
  const latest = new Map([...alike, ...step.events].map((event) => [trace.actorOf(event), event]));
  const events = [...new Set([...latest.values(), ...step.events])].sort((a, b) => a - b);
  if (events.length === step.events.length) return last;
  const joined = createStep(run, events);
  const end = joined.until > last.event ? { event: joined.until, us: joined.us } : {};
  return { ...last, ...end, step: joined };
}

function toStepPanel(run: RunView, stop: StepAt): Panel {
  const step = stop.step!;
  const subject = chooseSubject(run, step);
  const isJoined = subject.of === 'step' && step.first < (findStepAt(run, step.until)?.first ?? 0);
  // A move's panel leaves out the other held messages.
  const hasOwnEvents = isJoined
    ? isOnlyReceiving(run, step)
    : subject.of === 'step' && isMove(run, stop);
  return {
    position: getPanelPosition(run, stop),
    subject: hasOwnEvents ? { of: 'step', events: step.events } : subject,
    caption: tellStep(run, step).sentence,
  };
}

const joinSentences = (...texts: readonly string[]): string => texts.filter(Boolean).join('. ');

function planChapter(source: StorySource, stops: readonly ListedStop[]): Story | null {
  const { run, formatter } = source;
  const acting = stops.filter((stop) => hasAction(run, stop));
  const [first, final] = [acting[0], acting.at(-1)];
  if (first === undefined || final === undefined) return null;
  const end = stops.find(isOutcome);
  const until = toPosition(end && end.event > final.event ? end : final);
  const last = joinArrivals(run, final, first.event, until.event);
  const told = acting.with(-1, last);
  const outcome = end && describeOutcome(run, end, formatter.say);
  const describe = (stop: ListedStop): string => joinLine(tellStep(run, stop.step!).sentence);
  // A chapter that the next fault interrupts has no outcome, and moves have their last in its place.
  const opening = describe(!outcome && isMove(run, last) ? last : first);
  const both = joinSentences(opening, outcome?.title ?? '');
  const namesOpening = !outcome || (isFault(first) && both.length <= MAX_TITLE_LENGTH);
  const title = namesOpening ? both : outcome.title;
  const heading = { title, detail: outcome?.detail ?? '', opening: describe(first) };
  const hasNews = outcome && readRoles(run, last.event) !== readRoles(run, until.event);
  const state = { position: until, subject: { of: 'state' } } as const;
  const steps = told.filter((stop) => !isFault(stop));
  const faults = told.slice(Number(namesOpening)).filter(isFault).map(describe);
  const whole = { ...heading, detail: joinSentences(...faults, heading.detail) };
  const trails = steps.length > 1 && planTrails(source, steps[0]!.step!, until);
  if (trails) return { ...whole, ...trails };
  // Only a fault that is set to Result only changes roles without a step.
  if (hasNews && steps.length === 0)
    return { ...whole, panels: [{ ...state, caption: [] }], maxPanels: 1 };
  const closing = hasNews ? [{ ...state, caption: toPlainLine(outcome.title) }] : [];
  const most = getMaxPanels(run);
  const telling = selectTelling(run, told);
  const limit = Math.max(MIN_PANEL_LIMIT, MAX_STORYBOARDS * most);
  const kept = keepMostImportant(run, telling, limit - closing.length);
  const repeats = listRepeats(run, told, until.event);
  // Neither a fault that the title names nor a repeat is worth a second slide.
  const spare = Number(namesOpening && isFault(first));
  const hasRoom = kept.length + repeats.length + closing.length <= most + spare;
  const drawn = [...kept, ...(hasRoom ? repeats : [])].sort((a, b) => a.event - b.event);
  const panels = [...drawn.map((stop) => toStepPanel(run, stop)), ...closing];
  if (namesOpening && panels.length === 1)
    return { ...heading, panels: [{ ...panels[0]!, caption: [] }], maxPanels: 1 };
  const fitted = panels.length === most + 1 ? panels.slice(spare) : panels;
  const count = telling.length + repeats.length - drawn.length;
  const note = count > 0 ? formatter.t('storyboard.omittedSteps', { count }) : '';
  return {
    ...heading,
    detail: `${heading.detail} ${note}`.trim(),
    panels: fitted,
    maxPanels: most,
  };
}

/** Groups the stops of `listStops`. A figure from a paper is one chapter, and a brief one without an outcome goes on in the next. */
export function listChapters(
  run: RunView,
  stops: readonly ListedStop[],
): readonly (readonly ListedStop[])[] {
  if (hasOwnSteps(run)) return [stops];
  const chapters: ListedStop[][] = [];
  for (const own of groupBy(stops, ({ chapter }) => chapter).values()) {
    const open = chapters.at(-1);
    const isBrief =
      open !== undefined && open.length <= MAX_STOPS_OF_PRELUDE && !open.some(isOutcome);
    if (isBrief) open.push(...own);
    else chapters.push([...own]);
  }
  return chapters;
}

/** Under one node's view, says that the texts know more than the pictures. Otherwise it is empty. */
export const markTruth = ({ run, stage: { seenBy }, formatter }: StorySource): string =>
  canSeeAs(run, seenBy) ? formatter.t('storyboard.truth', { node: formatNodeNames(seenBy) }) : '';

/** Returns the storyboards of each part of `cutStory`. A chapter without steps, such as a start with a given leader, has none. */
export function planStoryboards(
  source: StorySource,
  chapter: readonly ListedStop[],
  cuts: readonly ListedStop[] = [],
): readonly (readonly Storyboard[])[] {
  const { run } = source;
  const plan = hasOwnSteps(run) ? planFigure : isToldInRounds(run) ? planRounds : planChapter;
  // A storyboard is often used without the rest of its deck.
  const name = run.scenario.program ? '' : formatAlgorithmName(run.scenario, run.algorithm);
  const story = plan(source, chapter);
  return (story ? cutStory(run, story, cuts) : []).map((part) =>
    splitIntoStoryboards({
      ...part,
      detail: [name, part.detail, markTruth(source)].filter(Boolean).join(' · '),
    }),
  );
}
