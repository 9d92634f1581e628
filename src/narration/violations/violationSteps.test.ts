/** Tests the steps that explain a violation, and the causal past that they are chosen from. */
import { expect, it } from 'vitest';
import { mapValues } from '../../lib/collections/mapValues';
import { getLoadedProperties } from '../../properties/registry';
import { runToEnd } from '../../session/runToEnd';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { BUG_EXAMPLES } from '../../tests/mutants/bugExamples';
import { listCausalPast } from './causalPast';
import { listClockDrifts } from './clockDriftAtViolation';
import { formatPhrase } from '../phraseFormat';
import { createTestTranslator } from '../testing/testTranslator';
import { listViolationSteps } from './violationSteps';

const split = (atMs: number, ...nodes: string[]) => ({
  atMs,
  do: 'partition',
  groups: [nodes, ['rest']],
});

async function explain(document: object, property: string) {
  const run = await runScenarioDocument({ nodes: 3, network: { delayMs: 5 }, ...document });
  const violation = run.findings().find(({ id }) => id === property)?.breach;
  if (!violation) throw new Error(`${property} is not violated`);
  const translate = createTestTranslator(run.algorithm.presentation.texts.en);
  const declared = getLoadedProperties(run.algorithm).find(({ id }) => id === property);
  const steps = listViolationSteps(run, violation, declared);
  const lines = steps.map(
    ({ kind, phrase, note }) =>
      `${kind}: ${formatPhrase(phrase, translate)}${note ? ` ${formatPhrase(note, translate)}` : ''}`,
  );
  return { run, violation, declared, steps, lines };
}

const matching = (...patterns: RegExp[]) => patterns.map((one) => expect.stringMatching(one));

it('lists both elections, and the vote that a restart erased', async () => {
  const commands = [
    { atMs: 1, do: 'cut', from: 'n1', to: 'n3' },
    { atMs: 1, do: 'timeout', node: 'n1' },
    { atMs: 7, do: 'crash', node: 'n2' },
    { atMs: 8, do: 'restart', node: 'n2' },
    { atMs: 8, do: 'timeout', node: 'n3' },
  ];
  const { lines } = await explain(
    { algorithm: 'raft', bug: 'vote-not-durable', commands, untilMs: 50 },
    'R1',
  );
  expect(lines).toEqual(
    expect.arrayContaining(
      matching(
        /^bug: n2 votes for n1 in term 1/,
        /^fault: n2 crashes/,
        /^protocol: n2 restarts .* remembers no vote/,
        /^bug: n2 votes for n3 in term 1/,
        /^protocol: n1 is elected/,
        /^protocol: n3 is elected/,
      ),
    ),
  );
});

it('lists the commit of an entry that is lost later', async () => {
  const commands = [
    split(1, 'n3'),
    { atMs: 10, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
    { atMs: 40, do: 'heal' },
    { atMs: 40, do: 'timeout', node: 'n3' },
  ];
  const { lines } = await explain(
    {
      algorithm: 'raft',
      bug: 'no-up-to-date-check',
      initial: { leader: 'n1' },
      commands,
      untilMs: 80,
    },
    'R4',
  );
  expect(lines).toEqual(
    expect.arrayContaining(matching(/n1 commits/, /^bug: .* less up-to-date/, /n3 is elected/)),
  );
});

const explainExample = (bug: string, property: string) =>
  explain({ ...BUG_EXAMPLES[bug]?.scenario, bug }, property);

it('lists both entries of Figure 8, the commit, and why the last vote is allowed', async () => {
  const { lines } = await explainExample('commits-old-term-entry', 'R4');
  expect(lines.filter((line) => line.includes('appends x='))).toHaveLength(2);
  expect(lines).toEqual(
    expect.arrayContaining(matching(/^bug: .* commits it, although/, /log check allows this vote/)),
  );
});

it('says when each Paxos value is chosen, and tags only steps that the bug changes', async () => {
  const { lines } = await explainExample('paxos-ignores-accepted-values', 'P1');
  expect(lines.filter((line) => line.includes('no node knows this yet'))).toHaveLength(2);
  const tagged = lines.filter((line) => line.startsWith('bug:'));
  expect(tagged).not.toEqual([]);
  expect(tagged.filter((line) => !line.includes('ignores the report'))).toEqual([]);
});

it('prefers the steps that applied a rule of the property', async () => {
  const { run, violation, steps } = await explainExample('chubby-votes-twice', 'C1');
  const listKeys = (list: typeof steps) => list.map(({ phrase }) => phrase.key).join(' ');
  expect(listKeys(steps)).toContain('say.RN3');
  expect(listKeys(listViolationSteps(run, violation))).not.toContain('say.RN3');
});

it.for([
  ['commits-old-term-entry', 'R4'],
  ['forwards-every-id', 'G2'],
  ['paxos-never-persists', 'P1'],
  ['chubby-renews-alone', 'C1'],
] as const)('lists the same steps for %s however the texts are worded', async ([bug, property]) => {
  const { run, violation, declared, steps } = await explainExample(bug, property);
  const { presentation } = run.algorithm;
  const texts = { en: mapValues(presentation.texts.en, () => 'Something happens.') };
  const algorithm = { ...run.algorithm, presentation: { ...presentation, texts } };
  const reworded = { ...violation, why: 'Something is wrong' };
  expect(listViolationSteps(runToEnd(run.scenario, algorithm), reworded, declared)).toEqual(steps);
});

it('covers two leaders that never heard of each other, and leaves out routine traffic', async () => {
  const { run, violation, lines } = await explain(
    { algorithm: 'bully', commands: [split(0, 'n3')], untilMs: 1500 },
    'B3',
  );
  expect(lines).toEqual(
    matching(
      /^fault: The network is partitioned/,
      /n2 starts up and sends ELECTION/,
      /n3 .* declares itself coordinator/,
      /ELECTION message from n2 does not reach n3/,
      /COORDINATOR message from n3 does not reach n2/,
      /n2 .* declares itself coordinator/,
    ),
  );
  const listActors = (nodes: readonly string[]) =>
    listCausalPast(run, 0, violation.event, nodes).map((event) => run.trace.event(event).actor);
  expect(listActors([])).not.toContain('n3');
  expect(listActors(violation.nodes)).toContain('n3');
});

it.for([
  [
    { do: 'cut', from: 'n3', to: ['n1', 'n2'] },
    { do: 'join', from: 'n3', to: 'n1' },
  ],
  [
    { do: 'block', types: ['COORDINATOR', 'OK'] },
    { do: 'unblock', types: ['OK'], to: 'n1' },
  ],
])('does not mark the end of a fault as a fault: %j', async ([fault, repair]) => {
  const commands = [
    { atMs: 0, ...fault },
    { atMs: 1, ...repair },
  ];
  const { run, steps } = await explain({ algorithm: 'bully', commands, untilMs: 1500 }, 'B3');
  const ofCommands = steps.filter(({ event }) => run.trace.kind(event) === 'command');
  expect(ofCommands.map(({ kind }) => kind)).toEqual(['fault', 'protocol']);
});

it('lists both charges of an invoice that was charged twice', async () => {
  const { lines } = await explain(
    {
      algorithm: 'raft',
      workload: { kind: 'payments' },
      initial: { leader: 'n3' },
      seed: '8',
      network: {},
      commands: [split(0, 'n3'), split(300, 'n1')],
      untilMs: 400,
    },
    'PAY4',
  );
  expect(lines.slice(-2)).toEqual(
    matching(/charges invoice 1 at the request of n3/, /charges invoice 1 at the request of n2/),
  );
});

it('stays short and in order in a long run with many faults', async () => {
  const pauses = Array.from({ length: 30 }, (_, index) => ({
    atMs: 1000 * (index + 1),
    do: 'pause',
    node: 'n1',
    forMs: 1,
  }));
  const { steps, lines } = await explain(
    { algorithm: 'bully', commands: [...pauses, split(31_000, 'n3')], untilMs: 35_000 },
    'B3',
  );
  const events = steps.map(({ event }) => event);
  expect(events).toEqual(events.toSorted((a, b) => a - b));
  expect(lines.length).toBeLessThanOrEqual(14);
  expect(lines).toEqual(expect.arrayContaining(matching(/partitioned/, /n2 .* declares itself/)));
});

it('measures how far a slow clock has fallen behind', async () => {
  const commands = [
    { atMs: 100, do: 'clock', node: 'n1', ppm: -500_000 },
    { atMs: 100, do: 'clock', node: 'n2', ppm: 1000 },
    { atMs: 200, do: 'clock', node: 'n2', ppm: 0 },
  ];
  const run = await runScenarioDocument({ algorithm: 'bully', nodes: 3, commands, untilMs: 500 });
  expect(listClockDrifts(run, run.trace.length - 1, 500_000)).toEqual([
    { node: 'n1', sinceUs: 100_000, gainedUs: -200_000 },
  ]);
});
