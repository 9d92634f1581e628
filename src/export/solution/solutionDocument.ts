/**
 * Turns a worked solution into an element tree, which the page shows and prints, and into a
 * self-contained HTML file. The tree has no inline styles, so it satisfies the page's CSP.
 */
import type { Scenario } from '../../scenario/types';
import {
  describeAnswerEnd,
  describeAnswerTime,
  describeAdoptedWinner,
  formatLeaderCount,
  describeElections,
  describeDisagreement,
} from '../../session/exercises/describeAnswer';
import { listLogNotes, summarizeLog } from '../../session/exercises/describeLogAnswer';
import { formatNodes, formatNodesInSentence } from '../../session/exercises/describeExercise';
import { countByType, formatFormulaInputs } from '../../session/exercises/exerciseAnswer';
import { getTimeUnit, hasGivenDelays } from '../../scenario/displayUnit';
import { formatDuration, formatInstant } from '../../session/exercises/exerciseTime';
import { exerciseAnswerTexts } from '../../i18n/en/exerciseAnswer';
import { logGridTexts } from '../../i18n/en/logGrid';
import { groupBy } from '../../lib/collections/groupBy';
import type { MessageTypeCount } from '../../session/exercises/exerciseAnswer';
import solutionCss from '../../styles/workedSolution.css?raw';
import { addDrawing, renderPrintableHtml } from '../printableHtml';
import { SvgNode, appendSvgNode as add } from '../svgTree';
import { describeTree } from './bareFigure';
import { drawFigure } from './drawFigure';
import { formatFullList } from '../../lib/formatNameList';
import { SMALL_FIGURE_WIDTH } from './figureLayout';
import type { SolutionPhase, SolutionPhases } from './solutionPhases';
import type { StepMessage } from './solutionSteps';
import type { VoteTable } from './voteTables';
import type { AskedQuestion, WorkedSolution } from './workedSolution';
import { MAX_PICTURED_NODES, MAX_PICTURES } from './workedSolution';

type Step = WorkedSolution['steps'][number];

const formatCount = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

const formatCounts = (counts: readonly MessageTypeCount[]): string =>
  counts.map(({ type, count }) => `${count}\u00A0${type}`).join(', ');

/** Lists messages by label and sender, as in "ELECTION: 5 → 6, 7; 6 → 7." A broadcast to many nodes is not spelled out. */
function listMessageLines(messages: readonly StepMessage[], nodeCount: number): readonly string[] {
  return [...groupBy(messages, ({ label }) => label)].map(([label, group]) => {
    const byReceivers = groupBy([...groupBy(group, ({ from }) => from)], ([, sent]) => {
      const receivers = sent.map(({ to }) => to);
      const isBroadcast =
        nodeCount > 4 &&
        receivers.length === nodeCount - 1 &&
        new Set(receivers).size === receivers.length;
      return isBroadcast ? 'all others' : receivers.join(', ');
    });
    const lists = [...byReceivers].map(
      ([receivers, senders]) =>
        `${senders.map(([from]) => from).join(', ')}\u00A0→\u00A0${receivers}`,
    );
    return `${label}: ${lists.join('; ')}.`;
  });
}

function addTable(
  parent: SvgNode,
  headings: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): void {
  const table = add(parent, 'table');
  const head = add(add(table, 'thead'), 'tr');
  for (const heading of headings) add(head, 'th', { scope: 'col' }, heading);
  const body = add(table, 'tbody');
  for (const cells of rows) {
    const row = add(body, 'tr');
    for (const cell of cells) add(row, 'td', {}, String(cell));
  }
}

function addSection(parent: SvgNode, heading: string, kind = 'whole'): SvgNode {
  const section = add(parent, 'section', { class: `solution__${kind}` });
  add(section, 'h2', {}, heading);
  return section;
}

const addNote = (parent: SvgNode, text: string): SvgNode =>
  add(parent, 'p', { class: 'solution__note' }, text);

const formatRange = (first: number, last: number): string =>
  last > first ? `${first} to ${last}` : `${first}`;

function formatRounds({ kind, firstRound, lastRound }: Step, hasElection: boolean): string {
  if (kind === 'closing') return `After round ${firstRound - 1}`;
  if (kind === 'aftermath' && hasElection) return 'After the election';
  return `Round${lastRound > firstRound ? 's' : ''} ${formatRange(firstRound, lastRound)}`;
}

function formatStepHeading(step: Step, { scenario, answer }: WorkedSolution): string {
  const time = formatRange(...step.times);
  const rounds = formatRounds(step, !answer.isOnlyAboutLog);
  if (scenario.timing !== 'textbook') return `${time} ms`;
  // The answer gives the times of the commits.
  if (hasGivenDelays(scenario) || answer.isOnlyAboutLog)
    return `Time ${time} (${rounds.toLowerCase()})`;
  return rounds;
}

function listArrivalLines(messages: readonly StepMessage[], scenario: Scenario): readonly string[] {
  const arrivals = messages
    .flatMap(({ from, to, arrivesAt, isCounted }) =>
      arrivesAt === null || !isCounted ? [] : { arrivesAt, link: `${from}\u00A0→\u00A0${to}` },
    )
    .toSorted((a, b) => a.arrivesAt - b.arrivesAt);
  return [...groupBy(arrivals, ({ arrivesAt }) => arrivesAt)].map(
    ([time, group]) =>
      `Arriving at ${formatInstant(scenario, time)}: ${[...new Set(group.map(({ link }) => link))].join(', ')}.`,
  );
}

function addStep(list: SvgNode, step: Step, total: number, solution: WorkedSolution): void {
  const { scenario } = solution;
  const { layout, messages, sentences, kind } = step;
  const item = add(list, 'li');
  add(item, 'h3', {}, formatStepHeading(step, solution));
  const messageLines = listMessageLines(messages, step.figure?.nodes.length ?? 0);
  if (layout !== null) {
    const text = [messageLines.join(' ') || 'No messages.', ...describeTree(layout)].join(' ');
    addDrawing(item, drawFigure(layout, text));
  }
  if (layout?.labelStyle === 'short') {
    const keys = messages
      .filter(({ label, shortLabel }) => label !== shortLabel)
      .map(({ initial, label }) => `${initial} = ${label.replace(/(?<! )\(.*?\)/, '')}`);
    addNote(item, [...new Set(keys)].join(', '));
  }
  for (const sentence of sentences) add(item, 'p', {}, sentence);
  if (messages.length === 0) return;
  const labelStyle = layout?.labelStyle ?? 'none';
  // Short labels are clear on a ring, but not among arrows that cross.
  const isClear = labelStyle === 'full' || (labelStyle === 'short' && layout?.isRing === true);
  if (kind !== 'aftermath' && kind !== 'idle' && !isClear)
    for (const line of messageLines) addNote(item, line);
  if (hasGivenDelays(scenario))
    for (const line of listArrivalLines(messages, scenario)) addNote(item, line);
  const counted = countByType(messages.filter(({ isCounted }) => isCounted));
  const others = countByType(messages.filter(({ isCounted }) => !isCounted));
  const tally = [
    ...(counted.length > 0 ? [`Sent: ${formatCounts(counted)}. Total:\u00A0${total}.`] : []),
    ...(others.length > 0 ? [`Not counted: ${formatCounts(others)}.`] : []),
  ];
  add(item, 'p', { class: 'solution__tally' }, tally.join(' '));
}

/** Explains only the symbols that the pictures use. */
function formatLegend(steps: readonly Step[]): string {
  const arrows = steps.flatMap(({ layout }) => layout?.arrows ?? []);
  const nodes = steps.flatMap(({ layout }) => layout?.nodes ?? []);
  if (nodes.length === 0)
    return `Pictures are drawn only for up to ${MAX_PICTURED_NODES} nodes and ${MAX_PICTURES} rounds.`;
  const notes: readonly (readonly [boolean, string])[] = [
    [true, 'Each picture shows the messages sent in one step.'],
    [arrows.some(({ line }) => line === 'reply'), 'Dashed arrows are replies.'],
    [arrows.some(({ line }) => line === 'uncounted'), 'Dotted arrows are not counted.'],
    [arrows.some(({ isLost }) => isLost), 'A message that ends in a cross is lost.'],
    [
      nodes.some(({ parent }) => parent),
      'Broad gray arrows form the spanning tree, and point to the parent.',
    ],
    [steps.some(({ layout }) => layout?.graph?.cutEdges[0]), 'An edge with a gap is cut.'],
    [nodes.some(({ isDown }) => isDown), 'A crossed-out node is down.'],
    [
      nodes.some(({ isLeader, isDown }) => isLeader && !isDown),
      'A black node considers itself the leader.',
    ],
  ];
  return notes.flatMap(([applies, text]) => (applies ? text : [])).join(' ');
}

const formatPhaseName = ({ number }: SolutionPhase): string =>
  number === null ? 'Announcement' : `Phase ${number}`;

function addPhaseTable(section: SvgNode, { rule, phases }: SolutionPhases): void {
  add(section, 'p', {}, rule);
  addTable(
    section,
    ['Phase', 'Active', 'Survivors', 'Messages'],
    phases.map((phase) => [
      phase.number ?? formatPhaseName(phase),
      phase.active.join(', '),
      phase.survivors.join(', '),
      phase.messages,
    ]),
  );
  if (phases.some(({ firstRound }, at) => firstRound <= (phases[at - 1]?.lastRound ?? 0)))
    addNote(
      section,
      'The phases overlap, because some nodes finish one before others do. Each step is listed under the latest phase that has begun.',
    );
}

function addSteps(parent: SvgNode, heading: string, solution: WorkedSolution): void {
  const { steps, byPhase } = solution;
  const section = addSection(parent, heading, 'steps');
  if (byPhase !== null) addPhaseTable(section, byPhase);
  addNote(section, formatLegend(steps));
  const width = steps.find(({ layout }) => layout !== null)?.layout?.frame.width;
  const size = width === undefined ? 'text' : width <= SMALL_FIGURE_WIDTH ? 'small' : 'large';
  let list: SvgNode | null = null;
  let total = 0;
  for (const step of steps) {
    for (const phase of byPhase?.phases ?? []) {
      if (phase.firstRound !== step.firstRound) continue;
      const header = add(section, 'div', { class: 'solution__phase' });
      add(header, 'h2', {}, `${formatPhaseName(phase)}: ${formatCount(phase.messages, 'message')}`);
      if (phase.summary !== '') add(header, 'p', {}, phase.summary);
      list = null;
    }
    list ??= add(section, 'ol', { class: `solution__${size}` });
    total += step.messages.filter(({ isCounted }) => isCounted).length;
    addStep(list, step, total, solution);
  }
}

function addVotes(
  parent: SvgNode,
  solution: WorkedSolution,
  { candidate, attemptSuffix = '', votes, needed, hasFailed }: VoteTable,
): void {
  const section = addSection(
    parent,
    `Votes for ${formatNodesInSentence(solution, [candidate])}${attemptSuffix}`,
  );
  addTable(
    section,
    [logGridTexts['votes.server'], logGridTexts['votes.vote'], logGridTexts['votes.reason']],
    votes.map(({ node, isGranted, reason }) => [node, isGranted ? 'Yes' : 'No', reason]),
  );
  const granted = votes.filter(({ isGranted }) => isGranted).length;
  add(
    section,
    'p',
    {},
    hasFailed && granted >= needed
      ? `${formatNodes(solution, [candidate])} needs ${formatCount(needed, 'vote')}, but its attempt ends before enough of these arrive.`
      : `${formatNodes(solution, [candidate])} gets ${formatCount(granted, 'vote')} and needs ${needed}.`,
  );
}

const TIMING_CONVENTIONS: Readonly<Record<ReturnType<typeof getTimeUnit>, string>> = {
  'message delays': 'A round lasts one message delay.',
  rounds: 'A round lasts one time unit, and round 1 starts at time 0.',
  ms: 'Timeouts and delays that the question does not give have Conclave’s defaults, which can be random.',
};

function addServerLogs(section: SvgNode, solution: WorkedSolution): void {
  const rows = solution.serverLogs;
  if (rows.length > 0) addTable(section, ['Server', 'Repair and commit'], rows);
  for (const note of listLogNotes(solution.answer)) add(section, 'p', {}, note);
}

/** The answer to an exercise without an election. */
function addLogAnswer(parent: SvgNode, heading: string, solution: WorkedSolution): void {
  const { answer, scenario } = solution;
  const { winner, log, noWinnerReason, otherMessages, conventions } = answer;
  const section = addSection(parent, heading);
  const leader =
    winner === null
      ? noWinnerReason
      : `${formatNodes(solution, [winner])} is the leader at the end.`;
  const summary = log ? summarizeLog(solution, log).map((text) => `${text}.`) : [];
  add(section, 'p', { class: 'solution__result' }, [leader, ...summary].join(' '));
  addServerLogs(section, solution);
  if (otherMessages.length > 0) add(section, 'p', {}, `Messages: ${formatCounts(otherMessages)}.`);
  const end = describeAnswerEnd(solution, answer);
  if (end !== '') add(section, 'p', {}, end);
  add(section, 'h3', {}, 'Conventions');
  const list = add(section, 'ul');
  add(list, 'li', {}, TIMING_CONVENTIONS[getTimeUnit(scenario)]);
  for (const { label, valueLabel, isAboutLog } of conventions)
    if (isAboutLog) add(list, 'li', {}, `${label}: ${valueLabel}.`);
}

function addAnswer(parent: SvgNode, heading: string, solution: WorkedSolution): void {
  const { answer, arrivalOrder, scenario } = solution;
  const { winner, messages, total, duration, uncounted, otherMessages, formulas } = answer;
  const section = addSection(parent, heading);
  const elections = describeElections(solution, answer);
  const verb =
    (answer.elections.at(-1)?.winner ?? null) === winner
      ? `wins${elections.length > 0 ? ' in the end' : ''}`
      : 'is the leader at the end';
  const leaders = formatLeaderCount(answer);
  const verdict = leaders
    ? `The run ends with ${leaders}.`
    : `${winner === null ? 'No node' : formatNodes(solution, [winner])} ${verb}.`;
  const hasOnlyValue = winner === null && answer.consensus?.value;
  const outcome = `${hasOnlyValue ? '' : verdict} ${answer.noWinnerReason}`.trim();
  const subject =
    elections.length > 0
      ? `Together, the ${elections.length} elections take`
      : 'The election takes';
  const byType = messages.length === 0 ? '' : ` (${formatCounts(messages)})`;
  add(
    section,
    'p',
    { class: 'solution__result' },
    answer.elections.length === 0 && duration === 0
      ? `${outcome} No election message is sent.`
      : `${outcome} ${subject} ${formatCount(total, 'message')}${byType} and ${formatDuration(scenario, duration)}.`,
  );
  for (const sentence of [
    describeAnswerEnd(solution, answer),
    describeAdoptedWinner(solution, answer),
    describeDisagreement(solution, answer),
    ...elections,
    ...solution.ignoredTimeouts,
    solution.namesakes,
  ])
    if (sentence !== '') add(section, 'p', {}, sentence);
  addServerLogs(section, solution);
  if (formulas[0] !== undefined) {
    addTable(
      section,
      ['Case', 'When', 'Formula', `For ${formatFormulaInputs(formulas[0])}`],
      formulas.map((one) => [
        exerciseAnswerTexts[`formulas.${one.case}`],
        one.when,
        one.text.replaceAll(' ', '\u00A0'),
        `${one.value} ${one.counts}`,
      ]),
    );
  }
  add(section, 'h3', {}, 'Conventions');
  const leftOut = otherMessages.map(({ type, count }) => `${count} ${type}`);
  const conventions = [
    `${TIMING_CONVENTIONS[getTimeUnit(scenario)]} A node’s messages to itself are not counted.`,
    describeAnswerTime(solution, answer),
    ...(arrivalOrder === null ? [] : [arrivalOrder]),
    ...answer.conventions.map(({ label, valueLabel }) => `${label}: ${valueLabel}.`),
    ...(uncounted > 0 ? [`These conventions leave out ${formatCount(uncounted, 'message')}.`] : []),
    ...(leftOut.length > 0 ? [`Not part of the election: ${formatFullList(leftOut)}.`] : []),
  ];
  const list = add(section, 'ul');
  for (const text of conventions) add(list, 'li', {}, text);
}

function addAskedAnswer(parent: SvgNode, { answer, because, steps }: AskedQuestion): void {
  const section = addSection(parent, 'Answer');
  add(section, 'p', { class: 'solution__result' }, answer);
  if (because !== '') add(section, 'p', {}, because);
  if (steps.length === 0) return;
  const list = add(section, 'ul');
  for (const step of steps) add(list, 'li', {}, step);
}

/** Returns the solution as an `article` element, styled by `styles/workedSolution.css`. */
export function buildSolutionElement(solution: WorkedSolution): SvgNode {
  const { title, citation, bugLabel, question, finalLogs, asked } = solution;
  const article = new SvgNode('article', { class: 'solution' });
  add(article, 'h1', {}, title);
  if (citation !== null) {
    const { author, work, section } = citation;
    addNote(
      article,
      `Worked solution. After ${[author, work, section].filter(Boolean).join(', ')}.`,
    );
  }
  if (bugLabel !== '') add(article, 'p', { class: 'solution__result' }, bugLabel);
  const task = add(addSection(article, 'Question'), 'div', { class: 'solution__question' });
  const words = add(task, 'div');
  for (const text of asked?.givens ?? [question.join(' ')]) add(words, 'p', {}, text);
  add(words, 'p', {}, asked?.text ?? solution.prompt);
  if (solution.logsWarning !== null)
    add(add(words, 'p'), 'strong', {}, `Warning: ${solution.logsWarning}`);
  addDrawing(task, solution.questionFigure);
  if (asked) addAskedAnswer(article, asked);
  addSteps(article, asked ? 'The run, round by round' : 'Solution', solution);
  for (const table of solution.voteTables) addVotes(article, solution, table);
  if (finalLogs !== null) {
    const { drawing, unit, changes } = finalLogs;
    const section = addSection(article, 'Logs at the end');
    if (changes.length > 0) add(section, 'p', {}, changes.join(' '));
    addDrawing(section, drawing);
    const bar = `A bar marks an entry that the server knows to be ${logGridTexts[`logs.committed.${unit}`]}.`;
    addNote(section, `${logGridTexts[`logs.note.${unit}`]} ${bar}`);
  }
  // The totals are those of the election, so they add nothing to a question about a run without one.
  const hasElection = solution.answer.elections.length > 0 || solution.answer.total > 0;
  const heading = asked ? 'Totals of the run' : 'Answer';
  if (solution.answer.isOnlyAboutLog) addLogAnswer(article, heading, solution);
  else if (!asked || hasElection) addAnswer(article, heading, solution);
  return article;
}

/** Returns one HTML file with no scripts and no external resources. */
export function renderSolutionHtml(solution: WorkedSolution): string {
  const title = `${solution.title}: worked solution`;
  return renderPrintableHtml(title, solutionCss, buildSolutionElement(solution));
}
