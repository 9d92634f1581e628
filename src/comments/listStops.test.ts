/**
 * Tests the list of stops, Result only, and the comments of released links.
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { hashInstance } from '../lessons/templates/instanceIdentity';
import { enableScenarioHighlights } from '../narration/key-events/scenarioHighlight';
import { describeRow, formatRow } from '../narration/steps/rowText';
import { listSteps } from '../narration/steps/stepList';
import { renameNodes } from '../scenario/editing/renameNodes';
import { findScenarioLibraryEntry } from '../scenario/library/scenarioLibrary';
import { packScenarioFragment } from '../scenario/links/shareLink';
import { loadScenarioDocument, loadScenarioLink } from '../scenario/loadScenario';
import type { Result } from '../scenario/types';
import {
  listCommands,
  moveCommand,
  removeCommand,
  sortCommands,
} from '../session/commands/editCommands';
import { findHighlightEvent } from '../session/goals/findHighlightEvent';
import { openScenarioDocument } from '../session/testing/runScenarioDocument';
import type { Session } from '../session/types';
import { anchorComment } from './anchorComment';
import { iterateStops } from './iterateStops';
import { listStops } from './listStops';
import { copyRun, getPlacedComments } from './placeComments';
import RELEASED_LINKS from './releasedLinks.json';
import { chooseResultOnly, showsResultOnly } from './resultOnly';

enableScenarioHighlights(findHighlightEvent);

const CRASH = { atMs: 500, do: 'crash', node: 'n4' } as const;
const RESTART = { atMs: 2000, do: 'restart', node: 'n4' } as const;
const BULLY = { v: 2, algorithm: 'bully', nodes: 4, initial: { leader: 'n4' } };
const DEMO = { ...BULLY, commands: [CRASH, RESTART] };

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

const openLibrary = async (id: string): Promise<Session> =>
  openScenarioDocument(unwrap((await findScenarioLibraryEntry(id))!.load()).scenario);

function describeStops(original: Session): readonly string[] {
  const run = copyRun(original);
  return listStops(run).stops.map(({ chapter, kinds, step }) =>
    `${chapter} ${kinds.join('+')} ${step ? formatRow(describeRow(run, step)) : ''}`.trim(),
  );
}

describe('the stops', () => {
  it('are the start, each fault, its important steps and its outcome', async () => {
    expect(describeStops(await openScenarioDocument(DEMO))).toMatchInlineSnapshot(`
      [
        "0 start+step n1, n2 and n3 start as followers; n4 starts as coordinator",
        "1 fault n4 crashes",
        "1 step n1, n2 and n3 suspect the leader",
        "1 step n2 replies OK to n1; n3 replies OK to n1 and n2",
        "1 step n1 and n2 get an OK and wait",
        "1 step n3 gets no OK and takes over",
        "1 step n1 and n2 follow n3",
        "1 outcome",
        "2 fault n4 restarts, and takes over as the highest ID",
        "2 step n2 follows n4",
        "2 step n3 steps down for n4",
        "2 step n1 follows n4",
        "2 outcome",
      ]
    `);
  });

  it('have one for all commands of an instant, with their comments', async () => {
    const run = await openScenarioDocument({
      ...BULLY,
      commands: [
        { ...CRASH, id: 'crash' },
        { id: 'pause', atMs: 500, do: 'pause', node: 'n1' },
      ],
      comments: [
        { after: 'crash', say: 'One.' },
        { after: 'pause', title: 'Two faults', say: 'Two.' },
      ],
    });
    expect(describeStops(run).filter((one) => /fault|comment/.test(one))).toEqual([
      '1 fault+comment n4 crashes; n1 pauses',
    ]);
    expect(listStops(run).stops[1]).toMatchObject({ title: 'Two faults', say: 'One. Two.' });
  });

  it('show a comment on a restart before the node takes over', async () => {
    const commands = [CRASH, { ...RESTART, id: 'back' }];
    const comments = [{ after: 'back', say: 'Who will lead?' }];
    expect(describeStops(await openScenarioDocument({ ...BULLY, commands, comments }))).toEqual(
      expect.arrayContaining([
        '2 fault+comment n4 restarts',
        '2 step n4 takes over as the highest ID',
      ]),
    );
  });

  it('of a figure are its panels, and those of an exercise its rounds', async () => {
    const figure = listStops(await openLibrary('raft/figure-8-steps-d')).stops;
    expect(figure.map(({ say }) => say?.slice(0, 3))).toEqual([
      undefined,
      '(a)',
      '(b)',
      '(c)',
      '(d)',
    ]);
    const exercise = listStops(await openLibrary('bully/cs425')).stops;
    expect(exercise.map(({ us }) => us / 1000)).toEqual([0, 0, 1, 2, 3, 4]);
  });

  it.each([
    { algorithm: 'bully' },
    { algorithm: 'ring', resultOnly: ['#0'] },
    { algorithm: 'raft', resultOnly: ['#1'] },
  ])('lose none to a comment, and are the same from any position: %o', async (setup) => {
    const commands = [
      { ...CRASH, atMs: 1000, node: 'leader' },
      { ...RESTART, node: 'target:0' },
    ];
    const run = await openScenarioDocument({ ...setup, nodes: 4, commands, untilMs: 3500 });
    const list = () => listStops(run).stops.map(({ event, us }) => ({ event, us }));
    const plain = list();
    const steps = listSteps(run).filter((_, at) => at % 4 === 1);
    for (const { first } of steps) run.annotate(anchorComment(run, first, 'Look')!);
    const all = list();
    expect(all).toEqual(expect.arrayContaining(plain));
    expect(listStops(run).stops.flatMap(({ comments }) => comments)).toHaveLength(steps.length);
    for (const [at, { event, us }] of all.entries()) {
      const ahead = [...iterateStops(run, event, 1)].filter(
        (one) => one.event > event || one.us > us,
      );
      const behind = [...iterateStops(run, event, -1)].filter(
        (one) => one.event < event || one.us < us,
      );
      expect([ahead, behind.toReversed()]).toMatchObject([all.slice(at + 1), all.slice(0, at)]);
    }
  });
});

describe('Result only', () => {
  const choose = (run: Session, index: number, isChosen = true): void =>
    run.annotate(chooseResultOnly(run, run.commands[index]!, isChosen));
  const listChosen = (run: Session): readonly string[] =>
    run.commands.flatMap((one) => (showsResultOnly(run, one) ? one.command.do : []));

  it('leaves a fault its outcome and its comments, and changes neither the run nor its hash', async () => {
    const comments = [{ when: 'seated', nth: 2, atMs: 1200, say: 'Look' }];
    const run = await openScenarioDocument({ ...DEMO, comments });
    const identify = () => {
      run.seekUs(3_000_000);
      return [run.hashAt(), hashInstance({ title: '', scenario: '' }, run.toScenario())];
    };
    const [before, stops] = [identify(), describeStops(run)];
    choose(run, 0);
    expect(describeStops(run)).toEqual(
      stops.filter((one) => !one.startsWith('1 step ')).map((one) => one.replace('1 step+', '1 ')),
    );
    expect(describeStops(run).filter((one) => one.startsWith('1'))).toHaveLength(3);
    expect(identify()).toEqual(before);
    choose(run, 0, false);
    expect(run.scenario).not.toHaveProperty('resultOnly');
    run.undo();
    expect(listChosen(run)).toEqual(['crash']);
  });

  it('keeps the last step of a fault that the next one interrupts', async () => {
    const commands = [CRASH, { ...RESTART, atMs: 1080 }];
    const run = await openScenarioDocument({ ...BULLY, commands });
    const listFirst = () => describeStops(run).filter((one) => one.startsWith('1'));
    const all = listFirst();
    choose(run, 0);
    expect([all.length > 2, all.includes('1 outcome')]).toEqual([true, false]);
    expect(listFirst()).toEqual([all[0], all.at(-1)]);
  });

  it.each([{}, { origin: 'hand' }])('stays with its fault through edits: %o', async (origin) => {
    const commands = [CRASH, RESTART, { atMs: 3000, do: 'heal' }].map((one) => ({
      ...one,
      ...origin,
    }));
    const run = await openScenarioDocument({ ...BULLY, commands });
    choose(run, 1);
    const nodes = [1, 2, 3, 4].map((priority) => ({ id: `${priority}`, priority }));
    const edits = [
      () => run.act({ do: 'pause', node: 'n1' }),
      () => run.amend(sortCommands(moveCommand(run, findRestart(), 4_000_000, () => false))),
      () =>
        run.amend(
          listCommands(run).map((one) => (one.do === 'restart' ? { ...one, node: 'n3' } : one)),
        ),
      () => run.amend(removeCommand(run, 0)),
      () => run.open(renameNodes(run.toScenario(), nodes), run.algorithm),
    ];
    const findRestart = (): number => listCommands(run).findIndex((one) => one.do === 'restart');
    for (const edit of edits) {
      edit();
      const link = await loadScenarioLink(packScenarioFragment(JSON.stringify(run.toLink())));
      const file = await loadScenarioDocument(JSON.parse(JSON.stringify(run.toScenario())), 'file');
      for (const loaded of [link, file])
        expect(listChosen(await openScenarioDocument(unwrap(loaded).scenario))).toEqual([
          'restart',
        ]);
    }
    run.amend(removeCommand(run, findRestart()));
    expect(run.scenario).not.toHaveProperty('resultOnly');
    run.undo();
    expect(listChosen(run)).toEqual(['restart']);
  });
});

it.each([
  [{ resultOnly: true }, 'resultOnly', {}],
  [{ resultOnly: null }, 'resultOnly', {}],
  [{ resultOnly: ['#1', 'typo', 0] }, 'resultOnly[1]', { resultOnly: ['#1'] }],
  [{ comments: [{ title: 7, say: 'Kept' }] }, 'comments[0].title', { comments: [{ say: 'Kept' }] }],
  [
    { comments: [{ title: 'x'.repeat(81), say: 'Kept' }] },
    'comments[0].title',
    { comments: [{ say: 'Kept' }] },
  ],
])('a malformed value gets a warning in a file and in a link: %j', async (keys, path, kept) => {
  const content = (await openScenarioDocument(DEMO)).toLink();
  const scenario = { ...content.scenario, ...keys };
  const link = packScenarioFragment(JSON.stringify({ ...content, scenario }));
  for (const loaded of [
    await loadScenarioDocument(scenario, 'file'),
    await loadScenarioLink(link),
  ]) {
    expect(loaded).toMatchObject({ notes: [{ path }] });
    const { comments, resultOnly } = unwrap(loaded).scenario;
    expect({ comments, resultOnly }).toEqual(kept);
  }
});

// Releases 821f5d89 and 146164487 (0.6) wrote the links and found the steps, so never update them.
it.each(RELEASED_LINKS)(
  'a released link keeps each comment at its step: $name',
  async ({ link, steps }) => {
    const run = await openScenarioDocument(unwrap(await loadScenarioLink(link)).scenario);
    const placed = getPlacedComments(run);
    expect(
      placed.map(({ comment, first, until }) => `${comment.say} ${first}-${until}`).join(', '),
    ).toBe(steps);
    const { stops, warnings } = listStops(run);
    expect([warnings, stops.flatMap(({ comments }) => comments)]).toEqual([[], placed]);
    for (const { comments, step } of stops)
      for (const { until } of comments) expect(step!.events).toContain(until - 1);
  },
);
