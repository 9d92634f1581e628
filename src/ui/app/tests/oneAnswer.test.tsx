/**
 * Every place that shows an exercise's winner, messages and time shows the same ones.
 *
 * @module-tag full
 */
import { selectAll } from 'css-select';
import type { AnyNode, Element } from 'domhandler';
import { textContent } from 'domutils';
import { parseDocument } from 'htmlparser2';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { RunReport } from '../../../cli/output/runReport';
import { runCli } from '../../../cli/testing/runCli';
import type { Algorithm, Command } from '../../../engine/protocol';
import { renderWorksheetHtml } from '../../../export/exam/worksheetDocument';
import { buildWorksheets } from '../../../export/exam/worksheets';
import { buildRunDeck } from '../../../export/slides/buildRunDeck';
import { renderSolutionHtml } from '../../../export/solution/solutionDocument';
import { solveExercise } from '../../../export/solution/workedSolution';
import { compareTexts } from '../../../i18n/en/compare';
import { exerciseAnswerTexts } from '../../../i18n/en/exerciseAnswer';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { slidesTexts } from '../../../i18n/en/slides';
import { initTranslations, registerUiTranslations } from '../../../i18n/initTranslations';
import { runScenarioBatch } from '../../../experiments/batchRunner';
import { buildBatchStatisticsReport } from '../../../experiments/statistics';
import type { LoadedLesson } from '../../../lessons';
import { computeCorrectResponse, listAnswerSpecs } from '../../../lessons';
import { loadExerciseQuestions } from '../../../lessons/exercises/exerciseQuestions';
import { loadScene, loadScenes } from '../../../lessons/testing/loadTestLesson';
import { RandomStream } from '../../../lib/seededRandomStream';
import { listSeeds } from '../../../lib/testing/testDepth';
import { narrationTexts } from '../../../narration/narrationTexts';
import { loadProperties } from '../../../properties/registry';
import {
  findExerciseDefinition,
  listExerciseAlgorithms,
} from '../../../scenario/exercise/definitions';
import { EMPTY_EXERCISE, buildExerciseScenario } from '../../../scenario/exercise/exerciseScenario';
import { formatIds, orderNodes } from '../../../scenario/exercise/parseIds';
import { loadScenarioLibrary } from '../../../scenario/library/scenarioLibrary';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { countToEnd } from '../../../session/exercises/exerciseAnswer';
import { runToEnd } from '../../../session/runToEnd';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { Session } from '../../../session/types';
import { applySameFaultsToComparedRuns } from '../../features/compare/applySameFaults';
import { summarizeComparison } from '../../features/compare/summarizeComparison';
import { getExperimentMetrics } from '../../features/experiments/experimentMetrics';
import { OverviewAnswer } from '../../features/inspector/overview/OverviewAnswerSection';
import { runInTimeSlices } from '../../lib/timeSlicing';
import type { App } from '../../state/context/appContext';
import { AppContext } from '../../state/context/appContext';
import { createModeStore } from '../../state/modes/modeStore';
import { createRunStores } from '../../state/stores/createRunStores';
import { createGuideStore } from '../../state/guides/guideStore';

interface Exercise {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

interface Shown {
  readonly winner: string | null;
  readonly total: number;
  readonly time: number;
  /** Only some places list the messages by type. */
  readonly byType?: { readonly [type: string]: number };
}

beforeAll(() => {
  initTranslations(initialPageTexts, narrationTexts);
  registerUiTranslations({ ...exerciseAnswerTexts, ...compareTexts, ...slidesTexts });
});

// Rendering starts a lazy import. If it outlived this file, it would fail for the later files of this process too.
afterAll(() => vi.dynamicImportSettled());

function createApp(session: Session): App {
  const stores = createRunStores();
  const mode: App['mode'] = createModeStore(session, stores);
  return { session, stores, mode, guide: createGuideStore(mode) } as App;
}

const render = (app: App, content: ReactNode): string =>
  renderToStaticMarkup(<AppContext value={app}>{content}</AppContext>);

const readTexts = (selector: string, html: string): string[] =>
  selectAll<AnyNode, Element>(selector, parseDocument(html)).map(textContent);

/** Returns NaN for a missing number, which equals no answer. */
const toNumber = (text?: string): number => Number(text?.replaceAll(',', ''));

/** With two leaders, no heading names a winner, and a remark says which was elected last. */
const findWinner = (pattern: RegExp, text = '', remarks = text): string | null =>
  (
    /(?:Node|Server|Replica)\s+(\S+)\s+was\s+elected\s+last/.exec(remarks) ?? pattern.exec(text)
  )?.[1] ?? null;

/** Parses "6 ELECTION, 3 OK". */
const parseCounts = (text = ''): Shown['byType'] & object =>
  Object.fromEntries([...text.matchAll(/(\d+)\s(\w+)/g)].map(([, n, type]) => [type, Number(n)]));

function readOverview({ scenario, algorithm }: Exercise): Shown {
  const session = createSession(scenario, algorithm);
  while (session.stepForward());
  const html = render(createApp(session), <OverviewAnswer />);
  const values = readTexts('th + td', html).map(toNumber);
  const {
    'Messages in total': total = NaN,
    'Time in message delays': time = NaN,
    ...byType
  } = Object.fromEntries(readTexts('th', html).map((label, at) => [label, values[at] ?? NaN]));
  return {
    winner: findWinner(/^(?:Winner|Leader at the end): (.+)/, readTexts('h3', html)[0], html),
    total,
    time,
    byType,
  };
}

/** Reads the responses that the Overview's box accepts. Without messages, it asks only for the winner. */
async function readAnswerBox({ scenario, algorithm }: Exercise): Promise<Shown> {
  const questions = await loadExerciseQuestions(scenario, algorithm);
  const accepted = new Map(questions.map(({ label, read, answer }) => [label, read(answer).value]));
  return {
    winner: accepted.get(accepted.has('Winner') ? 'Winner' : 'Leader at the end') as string | null,
    total: Number(accepted.get('Messages in total') ?? 0),
    time: Number(accepted.get('Time') ?? 0),
  };
}

/** Compares the exercise with itself, because the first cluster and the others are set up differently. */
function readComparison({ scenario, algorithm }: Exercise): readonly Shown[] {
  const { commands: _, ...other } = scenario;
  const compared = applySameFaultsToComparedRuns(createSession(scenario, algorithm), algorithm, [
    { scenario: other, algorithm },
  ]);
  if (!compared.ok) throw new Error(JSON.stringify(compared.problems));
  const { together } = compared.value;
  together.seekUs(1_000_000);
  const { clusters, columns } = summarizeComparison(together.runs);
  return clusters.map(({ heading, line }, at) => ({
    winner: findWinner(/^(?:Winner|Leader at the end): (.+)/, heading, line),
    total: toNumber(columns[0]?.cells[at]?.text),
    time: toNumber(columns[1]?.cells[at]?.text),
  }));
}

/** Reads the two metrics that Run many times offers first. Every exercise here has a numeric seed. */
function readManyRuns({ scenario, algorithm }: Exercise): Shown {
  const firstSeed = Number(scenario.seed ?? 1);
  const { rows } = runScenarioBatch({ scenario, firstSeed, runs: 1, election: 'all' }, algorithm);
  const report = { ...buildBatchStatisticsReport(rows, 1), scenario };
  const [total = NaN, time = NaN] = getExperimentMetrics([report]).map(
    ({ measure }) => measure(report).p50 ?? NaN,
  );
  return { winner: rows[0]?.answer?.winner ?? null, total, time };
}

async function readLabText(scenario: Scenario): Promise<Omit<Shown, 'winner'>> {
  const seeds = ['--runs', '1', '--first-seed', scenario.seed ?? '1', '--jobs', '1'];
  const text = await readCli(scenario, 'lab', 'a.json', ...seeds, '--format', 'text');
  return {
    total: toNumber(/^Messages in total +(\S+)/m.exec(text)?.[1]),
    time: toNumber(/^Time in message delays +(\S+)/m.exec(text)?.[1]),
  };
}

async function readWorkedSolution({ scenario, algorithm }: Exercise): Promise<Shown> {
  const solved = await solveExercise(scenario, algorithm);
  if (!solved.ok) throw new Error(solved.reason);
  const html = renderSolutionHtml(solved.solution);
  const result = (readTexts('.solution__result', html).at(-1) ?? '').replace(
    'No election message is sent',
    'It takes 0 messages and 0 message delays',
  );
  const [, total, counts, time] =
    /takes? (\d+) messages?(?: \((.*)\))? and ([\d.]+) message delay/.exec(result) ?? [];
  const runningTotals = [
    ...readTexts('.solution__tally', html)
      .join()
      .matchAll(/Total:\s(\d+)/g),
  ];
  expect(runningTotals.at(-1)?.[1] ?? '0', 'the steps add up to the total').toBe(total);
  return {
    winner: findWinner(
      /^(?:Node|Server|Replica) (\S+) (?:wins|is the leader at the end)/,
      result,
      html,
    ),
    total: toNumber(total),
    time: toNumber(time),
    byType: parseCounts(counts),
  };
}

/** Asks for the winner, the total, the time and each type, with the questions that the editor offers. */
async function createLesson(scenario: Scenario, types: readonly string[]): Promise<LoadedLesson> {
  const offered = listAnswerSpecs(await loadScene({ scenario }));
  const questions = [
    ...['The leader at the end', 'All messages', 'Rounds (message delays)'],
    ...types.map((type) => `${type} messages`),
  ].map((label) => offered.find((one) => one.label === label));
  return loadScenes(
    ...questions.map((one) => ({ scenario, ask: { text: one?.text, answer: one?.spec } })),
  );
}

function readAnswers(answers: readonly unknown[], types: readonly string[]): Shown {
  const [winner, total, time, ...counts] = answers;
  return {
    winner: winner === 'None' ? null : (winner as string | null),
    total: Number(total),
    // The key adds a tolerance to a fraction.
    time: Number.parseFloat(String(time)),
    byType: Object.fromEntries(types.map((type, at) => [type, Number(counts[at])])),
  };
}

async function readExamKey(lesson: LoadedLesson): Promise<readonly string[]> {
  const sheets = await buildWorksheets(lesson, 1);
  if (!sheets.ok) throw new Error(sheets.reason);
  return readTexts(
    '.worksheet--key tbody td',
    renderWorksheetHtml(sheets.value, { contents: 'key' }),
  );
}

async function readCli(scenario: Scenario, ...argv: readonly string[]): Promise<string> {
  return (await runCli(argv, { 'a.json': scenario })).stdout;
}

function readReportedAnswer({ answer }: Pick<RunReport, 'answer'>): Shown {
  const { winner, total, duration, messages, elections } = answer!;
  expect(elections.reduce((sum, one) => sum + one.total, 0)).toBe(total);
  const byType = Object.fromEntries(messages.map(({ type, count }) => [type, count]));
  return { winner, total, time: duration, byType };
}

function readRunText(text: string): Shown {
  const answer = text.slice(text.indexOf('\nAnswer:')).replaceAll(/\s+/g, ' ');
  const [, total, counts] = / Messages (\d+)(?: \((.*?)\))?/.exec(answer) ?? [];
  return {
    winner: findWinner(/ (?:Winner|Leader at the end) (?!None\.)(\S+)/, answer),
    total: toNumber(total),
    time: toNumber(/ Time ([\d.]+) message delay/.exec(answer)?.[1]),
    byType: parseCounts(counts),
  };
}

function readCompareText(text: string): readonly Shown[] {
  const [, winners, totals, times] = text.split('\n').map((line) => line.split(/ {2,}/));
  return [1, 2].map((at) => ({
    winner: findWinner(/^(?!none$)(.*)/, winners?.[at], text),
    total: toNumber(totals?.[at]),
    time: toNumber(times?.[at]),
  }));
}

async function expectOneAnswer(exercise: Exercise): Promise<void> {
  const { scenario } = exercise;
  await loadProperties(exercise.algorithm);
  const expected = readReportedAnswer(JSON.parse(await readCli(scenario, 'run', 'a.json')));
  const types = Object.keys(expected.byType ?? {});
  const lesson = await createLesson(scenario, types);
  const responses = lesson.scenes.map((scene) => computeCorrectResponse(scene)?.value);
  const compare = ['compare', 'a.json', 'a.json', '--runs', '1', '--jobs', '1'];
  const { clusters } = JSON.parse(await readCli(scenario, ...compare)) as { clusters: RunReport[] };
  const places: { readonly [place: string]: readonly Shown[] } = {
    Overview: [readOverview(exercise)],
    'answer box': [await readAnswerBox(exercise)],
    Compare: readComparison(exercise),
    'Run many times': [readManyRuns(exercise)],
    'lab as text': [{ ...expected, ...(await readLabText(scenario)) }],
    'worked solution': [await readWorkedSolution(exercise)],
    lesson: [readAnswers(responses, types)],
    'exam key': [readAnswers(await readExamKey(lesson), types)],
    'run as text': [readRunText(await readCli(scenario, 'run', 'a.json', '--format', 'text'))],
    'compare as JSON': clusters.map(readReportedAnswer),
    'compare as text': readCompareText(await readCli(scenario, ...compare, '--format', 'text')),
  };
  for (const [place, all] of Object.entries(places)) {
    expect(all.length, place).toBeGreaterThan(0);
    for (const shown of all)
      expect(
        { byType: expected.byType, ...shown },
        `${place}: ${JSON.stringify(scenario)}`,
      ).toEqual(expected);
  }
}

const LIBRARY = (await loadScenarioLibrary()).flatMap((entry) => {
  const loaded = entry.load();
  if (!loaded.ok) throw new Error(`${entry.id} cannot be loaded`);
  return loaded.value.scenario.timing === 'textbook' ? [{ id: entry.id, ...loaded.value }] : [];
});

describe('the library exercise', () => {
  for (const [at, exercise] of LIBRARY.entries())
    it(`${exercise.id} has one answer`, { tags: at === 0 ? [] : ['full'] }, () =>
      expectOneAnswer(exercise),
    );
});

it.each([
  ['ring/coulouris', 'node 28 as the working leader from 15'],
  ['raft/figure-8-d', 'server S5 as the working leader from 3'],
])('quotes the time on the leader bar of %s', (id, expected) => {
  const { scenario, algorithm } = LIBRARY.find((one) => one.id === id)!;
  const session = createSession(scenario, algorithm, undefined, () => []);
  while (session.stepForward());
  expect(render(createApp(session), <OverviewAnswer />)).toMatch(new RegExp(`${expected}\\s`));
});

it('names the second leader of a partitioned exercise everywhere', async () => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 4,
    timing: 'textbook',
    commands: [
      { atMs: 0, do: 'partition', groups: [['n1'], ['rest']] },
      { atMs: 0, do: 'timeout', node: ['n1', 'n2'] },
    ],
  };
  const algorithm = (await loadAlgorithm('bully')) as Algorithm;
  await loadProperties(algorithm);
  const session = createSession(scenario, algorithm);
  while (session.stepForward());
  const solved = await solveExercise(scenario, algorithm);
  const text = await readCli(scenario, 'run', 'a.json', '--format', 'text');
  const compare = ['compare', 'a.json', 'a.json', '--runs', '1', '--jobs', '1', '--format', 'text'];
  for (const shown of [
    render(createApp(session), <OverviewAnswer />),
    solved.ok ? renderSolutionHtml(solved.solution) : solved.reason,
    text,
    await readCli(scenario, ...compare),
  ])
    expect(shown).toMatch(/Nodes n1 and n4 each lead at the end/);
  expect(text).toMatch(/Two active leaders +Lasts forever/);
});

it.each([
  {
    commands: [
      { atMs: 0, do: 'partition', groups: [['4', '21'], ['rest']] },
      { atMs: 0, do: 'timeout', node: ['4', '9'] },
    ],
    title: 'Two leaders: 21 and 30',
    sentence: 'Nodes 21 and 30 each lead at the end',
  },
  {
    commands: [
      { atMs: 0, do: 'timeout', node: '4' },
      { atMs: 4, do: 'crash', node: '30' },
    ],
    title: 'No winner',
    sentence: 'The live nodes agree on node 30, which has crashed.',
  },
])('gives a ring the result "$title" everywhere', async ({ commands, title, sentence }) => {
  const session = await runScenarioDocument({
    algorithm: 'ring',
    nodes: [4, 21, 9, 30, 2],
    timing: 'textbook',
    params: { variant: 'list' },
    commands,
  });
  const { scenario, algorithm } = session;
  const overview = render(createApp(session), <OverviewAnswer />);
  const steps = await readCli(scenario, 'events', 'a.json', '--format', 'steps');
  const solved = await solveExercise(scenario, algorithm);
  const stage = { messages: 'focus', positions: {} } as const;
  const options = { hasDiagram: false, repeat: runInTimeSlices };
  const deck = await buildRunDeck({ scenario, algorithm, stage }, 'storyboards', options);
  const slides = JSON.stringify(deck.slides.map((one) => [one.title, one.body]));
  for (const shown of [overview, steps, slides]) expect(shown).toContain(title);
  for (const shown of [
    overview,
    steps,
    slides,
    solved.ok ? renderSolutionHtml(solved.solution) : solved.reason,
    (await readCli(scenario, 'run', 'a.json', '--format', 'text')).replaceAll(/\s+/g, ' '),
  ]) {
    expect(shown).toContain(sentence);
    expect(shown).not.toMatch(/Winner:? \d|Node \d+ wins|have not agreed/);
  }
});

/** Fills in the form at random. Every second exercise also gets a fault, and perhaps a second election. */
async function drawExercise(id: string, variant: string | null, seed: number): Promise<Exercise> {
  const algorithm = (await loadAlgorithm(id)) as Algorithm;
  const random = new RandomStream(`${id} ${variant} ${seed}`);
  const pick = <T,>(items: readonly T[]): T => items[random.between(0, items.length - 1)] as T;
  const sorted = Array.from({ length: random.between(3, 7) }, (_, priority) => ({
    id: `${priority}`,
    priority,
  }));
  const nodes = orderNodes(sorted, 'random', `${seed}`);
  const down = nodes.slice(1).filter(() => random.between(0, 3) === 0);
  const starters = nodes.filter(
    (node, at) => at === 0 || (!down.includes(node) && random.between(0, 2) === 0),
  );
  const drawPerNode = (draw: () => string) =>
    Object.fromEntries(nodes.map((node) => [node.id, draw()]));
  const { conventions = [] } = findExerciseDefinition(id, variant) ?? {};
  const built = buildExerciseScenario(
    {
      ...EMPTY_EXERCISE,
      algorithm: id,
      variant,
      ids: formatIds(nodes),
      topology: pick(['', 'line', 'star'] as const),
      leader: pick(['', `${nodes.length - 1}`]),
      down: formatIds(down),
      starters: formatIds(starters),
      logs: drawPerNode(() => '1 '.repeat(random.between(0, 3))),
      zxids: drawPerNode(() => `${random.between(1, 2)}.${random.between(1, 3)}`),
      conventions: Object.fromEntries(conventions.map((one) => [one.id, pick(one.options).value])),
    },
    algorithm,
  );
  if (!built.ok) throw new Error(JSON.stringify(built.problems));
  const node = [pick(nodes).id];
  const atMs = random.between(1, 12) / 2;
  const faults = pick<readonly Command[]>([
    [{ atMs, do: 'crash', node }],
    [
      { atMs, do: 'crash', node },
      { atMs: atMs + 30, do: 'restart', node },
    ],
    [{ atMs, do: 'pause', node }],
    [{ atMs, do: 'partition', groups: [node, ['rest']] }],
  ]);
  const commands = [...(built.scenario.commands ?? []), ...(seed % 2 === 0 ? faults : [])];
  return { scenario: { ...built.scenario, seed: `${seed}`, commands }, algorithm };
}

const VARIANTS = listExerciseAlgorithms().flatMap(({ id, variants }) =>
  (variants.length > 0 ? variants : [null]).map((variant) => ({ id, variant })),
);

it.each(VARIANTS)('random exercises for $id $variant have one answer', async ({ id, variant }) => {
  const drawn = await Promise.all(listSeeds(4, 30).map((seed) => drawExercise(id, variant, seed)));
  // Without an election, there is no count. `oneLogAnswer.test.tsx` reads those answers.
  const elections = drawn.filter(
    ({ scenario, algorithm }) =>
      !countToEnd(runToEnd(scenario, algorithm, () => []))?.isOnlyAboutLog,
  );
  expect(elections.length).toBeGreaterThan(drawn.length / 2);
  for (const exercise of elections) await expectOneAnswer(exercise);
});
