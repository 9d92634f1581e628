/** Tests attaching comments to steps, and finding the steps again after edits. */
import { describe, expect, it } from 'vitest';
import { recordCrashAtStop } from '../lessons/testing/crashAtStop';
import { describeRow, formatRow } from '../narration/steps/rowText';
import { findStepAt, listSteps } from '../narration/steps/stepList';
import { renameNodes } from '../scenario/editing/renameNodes';
import { findScenarioLibraryEntry } from '../scenario/library/scenarioLibrary';
import { packScenarioFragment } from '../scenario/links/shareLink';
import { loadScenarioDocument, loadScenarioLink } from '../scenario/loadScenario';
import { listCommands, moveCommand, removeCommand } from '../session/commands/editCommands';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../session/testing/runScenarioDocument';
import type { Session } from '../session/types';
import { anchorComment, convertHighlightToComments } from './anchorComment';
import { listCommentWarnings, listStops } from './listStops';
import { getPlacedComments, listShownComments } from './placeComments';

const DEMO = {
  algorithm: 'bully',
  nodes: [7, 12, 23, 42, 99],
  initial: { leader: '99' },
  commands: [
    { atMs: 500, do: 'crash', node: '99' },
    { atMs: 1500, do: 'partition', groups: [['7', '12', '23'], ['rest']] },
    { atMs: 2500, do: 'heal' },
  ],
};

function getRow(run: Session, until: number): string {
  run.computeTo(4_000_000, Infinity);
  return formatRow(describeRow(run, findStepAt(run, until)!));
}

const describePlaces = (run: Session) =>
  getPlacedComments(run).map(({ state, until }) => `${state}: ${getRow(run, until)}`);

async function openDemo(...rows: string[]): Promise<Session> {
  const run = await openScenarioDocument(DEMO);
  for (const row of rows) {
    run.computeTo(4_000_000, Infinity);
    const step = listSteps(run).find(({ until }) => getRow(run, until).includes(row))!;
    run.annotate(anchorComment(run, step.first, `On ${row}`)!);
  }
  return run;
}

it('finds a step that has moved into the instant of the next fault', async () => {
  const { scenario, stop } = await recordCrashAtStop();
  const commands = scenario.commands!.with(0, { ...scenario.commands![0]!, id: 'first' });
  const comments = [{ after: 'first', when: 'seated', atMs: 900, say: 'Elected.' }];
  const run = await openScenarioDocument({ ...scenario, commands, comments });
  expect(getPlacedComments(run)).toMatchObject([{ state: 'found', until: stop.event }]);
});

const TAKES_OVER = 'Node 23 gets no OK and takes over';

describe('a comment', async () => {
  it.each(await loadAllAlgorithmVariants())('stays on its step in $name', async ({ base }) => {
    const commands = [
      { atMs: [2000, 2100], do: 'crash', node: 'leader' },
      { atMs: 3000, do: 'timeout', node: 'any' },
    ];
    const run = await openScenarioDocument({ ...base, nodes: 3, commands });
    run.seekUs(6_000_000);
    const hash = run.hashAt();
    const all = listSteps(run);
    const steps = all.filter((one, at) => one.isCommand || at % Math.ceil(all.length / 6) === 0);
    for (const { first } of steps) run.annotate(anchorComment(run, first, 'Look')!);
    const reopened = await openScenarioDocument(run.toScenario());
    expect(getPlacedComments(reopened)).toMatchObject(
      steps.map(({ until }) => ({ state: 'found', until })),
    );
    expect(run.hashAt()).toBe(hash);
  });

  it('stays on a message that waits for a paused node', async () => {
    const run = await openScenarioDocument({
      algorithm: 'raft',
      nodes: 3,
      initial: { leader: 'n1' },
      commands: [{ atMs: 100, do: 'pause', node: 'n2' }],
    });
    run.seekUs(400_000);
    const events = Array.from({ length: run.trace.length }, (_, event) => event);
    const event = events.filter((one) => run.trace.kind(one) === 'arrive')[1]!;
    run.annotate(anchorComment(run, event, 'The second one waits too')!);
    expect(run.scenario.comments).toMatchObject([{ when: 'waits', node: 'n2', nth: 2 }]);
    const reopened = await openScenarioDocument(run.toScenario());
    expect(getPlacedComments(reopened)).toMatchObject([{ state: 'found', until: event + 1 }]);
  });

  it('may be written by hand', async () => {
    const run = await openScenarioDocument({
      ...DEMO,
      commands: DEMO.commands.with(0, { ...DEMO.commands[0], id: 'crash' } as never),
      comments: [
        { after: 'crash', when: 'applies', rule: 'WN1', node: 23, say: 'Later than a fault' },
        { say: 'Start' },
        { after: 'crash', say: 'Crash' },
        { after: 'typo', say: 'Lost' },
      ],
    });
    const { stops: all, warnings } = listStops(run);
    const stops = all.filter(({ kinds }) => kinds.includes('fault') || kinds.includes('comment'));
    expect(stops.map(({ say }) => say)).toEqual([
      'Start',
      'Crash',
      null,
      'Later than a fault',
      null,
    ]);
    expect(getRow(run, stops[3]!.event)).toBe(TAKES_OVER);
    expect(warnings).toEqual([
      'The comment “Lost” is left out, because its step no longer happens.',
    ]);
  });

  it.each([
    ['comments reach only the first 200,000 events of a run', 3_600_000, { after: 'c' }],
    ['its step no longer happens', 5000, { after: 'c' }],
    ['its step is not within 30,000 events of its command, or of the start', 3_600_000, { nth: 2 }],
  ])(
    'is not put on an earlier election, but left out because %s',
    { tags: ['full'] },
    async (why, untilMs, anchor) => {
      const run = await openScenarioDocument({
        algorithm: 'raft',
        nodes: 5,
        commands: [{ id: 'c', atMs: 3_598_000, do: 'crash', node: 'leader' }],
        comments: [{ ...anchor, when: 'seated', say: 'Late' }],
        untilMs,
      });
      expect(listShownComments(run)).toEqual([]);
      expect(listCommentWarnings(run)).toEqual([`The comment “Late” is left out, because ${why}.`]);
    },
  );

  it('follows its step when faults move, are inserted, or nodes are renamed', async () => {
    const run = await openDemo('crashes', TAKES_OVER);
    const before = describePlaces(run);
    expect(before).toEqual(['found: Node 99 crashes', `found: ${TAKES_OVER}`]);
    run.amend(moveCommand(run, 0, 700_000, () => true));
    run.amend([...listCommands(run), { atMs: 1750, do: 'crash', node: '7', origin: 'hand' }]);
    expect(describePlaces(run)).toEqual(before);
    const nodes = [1, 2, 3, 4, 5].map((priority) => ({ id: `${priority}`, priority }));
    run.open(renameNodes(run.toScenario(), nodes), run.algorithm);
    expect(describePlaces(run)[1]).toBe('found: Node 3 gets no OK and takes over');
  });

  it('is marked if another node takes its step, until the edit is reversed', async () => {
    const run = await openDemo(TAKES_OVER);
    const commands = listCommands(run);
    run.amend(commands.with(1, { ...commands[1], groups: [['7', '12'], ['rest']] } as never));
    expect(describePlaces(run)).toEqual(['changed: Node 12 gets no OK and takes over']);
    expect(run.scenario.comments![0]!.was).toBe(TAKES_OVER);
    run.amend(commands);
    expect(describePlaces(run)).toEqual([`found: ${TAKES_OVER}`]);
  });

  it('is marked if its step is the same, but other nodes lead', async () => {
    const run = await openDemo('heals');
    expect(run.scenario.comments).toMatchObject([{ leaders: ['23', '42'] }]);
    const commands = listCommands(run);
    run.amend(moveCommand(run, 2, 1_510_000, () => false));
    expect(describePlaces(run)).toEqual(['changed: The network heals']);
    run.amend(commands);
    const nodes = [1, 2, 3, 4, 5].map((priority) => ({ id: `${priority}`, priority }));
    run.open(renameNodes(run.toScenario(), nodes), run.algorithm);
    expect(describePlaces(run)).toEqual(['found: The network heals']);
  });

  it('waits under the preceding fault, and is not taken by a later fault or step', async () => {
    const run = await openDemo('Partition', TAKES_OVER);
    const commands = removeCommand(run, 1);
    run.amend([...commands, { atMs: 2600, do: 'crash', node: '42', origin: 'hand' }]);
    expect(describePlaces(run)).toEqual([
      'missing: Node 99 crashes',
      'changed: Node 42 gets no OK and takes over',
    ]);
    expect(listStops(run).stops.flatMap(({ say }) => say ?? [])).toEqual([`On ${TAKES_OVER}`]);
  });

  it('is marked if its fault is removed, and an earlier step looks the same', async () => {
    const run = await openDemo();
    const [crash] = listCommands(run);
    run.amend([crash!, { atMs: 1500, do: 'restart', node: '99' }, { ...crash!, atMs: 2500 }]);
    run.seekUs(4_000_000);
    const [, second] = listSteps(run).filter(({ until }) =>
      getRow(run, until).includes('42 gets no'),
    );
    run.annotate(anchorComment(run, second!.first, 'Together again')!);
    run.amend(listCommands(run).slice(0, 1));
    expect(getPlacedComments(run)).toMatchObject([{ state: 'changed' }]);
  });

  it('is one undo step that keeps the playhead', async () => {
    const run = await openDemo();
    run.seekUs(2_000_000);
    const [scenario, playhead] = [run.toScenario(), run.playhead];
    run.annotate({ name: 'Mine', ...anchorComment(run, 30, 'Look') });
    expect([run.playhead, run.scenario.name]).toEqual([playhead, 'Mine']);
    run.undo();
    expect([run.playhead, run.toScenario()]).toEqual([playhead, scenario]);
  });
});

it('the captions of a highlight become comments', async () => {
  const loaded = (await findScenarioLibraryEntry('raft/figure-8-steps-d'))!.load();
  if (!loaded.ok) throw new Error('The scenario does not load');
  const run = await openScenarioDocument(loaded.value.scenario);
  const { point } = run.scenario;
  run.annotate(convertHighlightToComments(run));
  expect(run.scenario.point).toBeUndefined();
  expect(getPlacedComments(run)).toMatchObject(
    [...point!.steps!, point!].map(({ say }) => ({ state: 'found', comment: { say } })),
  );
});

it.each([
  ['Week 6', 'comments', 0],
  [[{ say: 'Fine' }, 'Text'], 'comments[1]', 1],
  [[{ say: 'x'.repeat(401) }], 'comments[0].say', 0],
  [[{ when: 'applies', say: 'No rule' }], 'comments[0].rule', 0],
  [Array(51).fill({ say: 'Many' }), 'comments', 50],
])('faulty comments give a warning in a file and in a link: %#', async (comments, path, kept) => {
  const run = await openDemo();
  const content = run.toLink();
  const scenario = { ...content.scenario, comments } as never;
  const link = packScenarioFragment(JSON.stringify({ ...content, scenario }));
  for (const loaded of [
    await loadScenarioDocument(scenario, 'file'),
    await loadScenarioLink(link),
  ]) {
    expect(loaded).toMatchObject({ ok: true, notes: [{ path }] });
    expect((loaded.ok && loaded.value.scenario.comments?.length) ?? 0).toBe(kept);
  }
});
