/**
 * Scans the generated sentences of every algorithm for wording that reads oddly.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { createExportTextFormatter } from './exportTextFormatter';
import { formatNarratedLog } from './narratedLog';
import { explainLeadershipStatus } from '../narration/cluster-status/explainLeadershipStatus';
import { describeEvent } from '../narration/captions/stepCaptions';
import { formatVoteTally } from '../drawing/nodes/formatNodeLabelTexts';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
  runScenarioDocument,
} from '../session/testing/runScenarioDocument';
import { listGeneratedTexts } from './testing/listGeneratedTexts';

/** No count or time in these runs looks like one of these IDs. */
const NODES = [90_003, 90_001, 90_004, 90_002];
const ID = String.raw`9000\d`;

const ODDITIES: { readonly [name: string]: RegExp } = {
  'a number as a subject': new RegExp(
    String.raw`(?:^|[.;:] |\b(?:so|but|because|although) )${ID}(?! is the highest ID)`,
  ),
  'a number as an object': new RegExp(String.raw`\b(?:from|to|for|by|at|follows|accepts) ${ID}`),
  'a count called a node': new RegExp(String.raw`\bnodes? (?!${ID})\d`, 'i'),
  'a doubled word': /\b([a-z]+),? \1\b/i,
  'a plural of one': /\b1 (?:messages|nodes|votes|others)\b/,
  'a share of what is needed':
    /\d+ of the \d+ [\w-]+ (?:it needs|needed)|\b1 of 1 (?:nodes )?agree/,
  'a time with excess digits': /\d{3}\.\d{2,} ms/,
  'a node as its own object': new RegExp(
    String.raw`(${ID}) (?:(?:also |now )?votes for|\w+ its (?:own )?vote for|recognizes|accepts) node \1`,
  ),
  filler: /more nodes? acts?|Nothing new/,
  'an internal': /forced to|fired manually|[Tt]he action|given that role|undefined|[{}\p{Cc}]/u,
};

const findOddities = (texts: readonly string[]): string[] =>
  texts.flatMap((text) =>
    Object.entries(ODDITIES).flatMap(([name, pattern]) =>
      pattern.test(text) ? `${name}: ${text}` : [],
    ),
  );

const variants = await loadAllAlgorithmVariants();

/** Long enough for an election, or for the detection of a crash. */
async function getPhaseMs(base: object): Promise<number> {
  const { algorithm, params } = await openScenarioDocument({ ...base, nodes: 3 });
  return Math.round(Math.max(300, (2 * algorithm.presentation.periods(params).detectionUs) / 1000));
}

it('recognizes each oddity', () => {
  const samples = [
    '90001 crashes.',
    'n1 replies to 90001.',
    'Node 3 votes are missing.',
    'n1 starts, starts an election.',
    'The election took 1 messages.',
    'n1 has 2 of the 3 votes it needs.',
    'Both led for 962.847 ms.',
    'Node 90001 votes for node 90001.',
    '3 more nodes act.',
    'n1 is forced to suspect its leader.',
  ];
  expect(findOddities(samples)).toEqual(
    Object.keys(ODDITIES).map((name, index) => `${name}: ${samples[index]}`),
  );
});

describe.each(variants)('$name', ({ base, algorithm }) => {
  it('reads well with numeric IDs and faults', async () => {
    const phaseMs = await getPhaseMs(base);
    const run = await runScenarioDocument({
      ...base,
      nodes: NODES,
      untilMs: 4 * phaseMs,
      commands: [
        { atMs: 1, do: 'resume', node: '90001' },
        { atMs: phaseMs, do: 'crash', node: '90004' },
        { atMs: phaseMs, do: 'timeout', node: '90001' },
        { atMs: 2 * phaseMs, do: 'restart', node: '90004' },
        { atMs: 3 * phaseMs, do: 'partition', groups: [['90004', '90001'], ['rest']] },
      ],
    });
    const texts = listGeneratedTexts(run, 60);
    expect(texts).toContain('node 90004 crashes');
    expect(findOddities(texts)).toEqual([]);
  });

  if (algorithm.textbookTiming !== undefined) {
    it('reads well as an exercise', async () => {
      const commands = [{ atMs: 0, do: 'timeout', node: '90001' }];
      const run = await runScenarioDocument({
        ...base,
        nodes: NODES,
        timing: 'textbook',
        commands,
      });
      const texts = listGeneratedTexts(run, 12);
      expect(texts.join(' ')).toContain('Node 9000');
      expect(findOddities(texts)).toEqual([]);
    });
  }

  it('never claims saved data after a wipe, and mentions the disk at most once otherwise', async () => {
    const atMs = await getPhaseMs(base);
    const { world } = await openScenarioDocument({ ...base, nodes: 3 });
    for (const node of new Set(['n3', world.ids.find((id) => id === 's1') ?? 'n3'])) {
      const [wiped, crashed] = await Promise.all(
        ['wipe', 'crash'].map(async (fault) => {
          const commands = [
            { atMs, do: fault, node },
            { atMs: atMs + 1, do: 'restart', node },
          ];
          const run = await runScenarioDocument({
            ...base,
            nodes: 3,
            untilMs: atMs + 2,
            commands,
          });
          const us = (atMs + 1) * 1000;
          return formatNarratedLog(run, { fromUs: us, toUs: us }, true).filter((line) =>
            /disk|saved|stored/.test(line),
          );
        }),
      );
      expect(wiped?.[0]).toContain(`${node} restarts with an empty disk`);
      expect(wiped?.join(' ')).not.toMatch(/intact|recovers|loads|its saved state/);
      expect(crashed?.length).toBeLessThanOrEqual(1);
    }
  });
});

it('does not begin a sentence with a one-letter name', async () => {
  const run = await runScenarioDocument({
    algorithm: 'raft',
    nodes: ['a', 'b', 'c'].map((id) => ({ id })),
    timing: 'textbook',
    commands: [{ atMs: 0, do: 'timeout', node: 'a' }],
  });
  const texts = listGeneratedTexts(run, 12);
  expect(texts.join(' ')).toContain('Node a times out');
  expect(texts.filter((text) => /(?:^|\. )[abc] /.test(text))).toEqual([]);
});

it('does not say that a Kubernetes API server has data after a wipe', async () => {
  const describeRestart = async (fault: string): Promise<string> => {
    const commands = [
      { atMs: 5000, do: fault, node: 's1' },
      { atMs: 5001, do: 'restart', node: 's1' },
    ];
    const run = await runScenarioDocument({
      algorithm: 'kubernetes',
      nodes: 2,
      commands,
      untilMs: 5002,
    });
    return createExportTextFormatter(run).say(describeEvent(run, run.trace.countAt(5_001_000) - 1));
  };
  expect(await describeRestart('wipe')).toContain('with no Lease object on its disk');
  expect(await describeRestart('crash')).toContain('loads the Lease object from its disk');
});

it('gives no reason for a leader that a run starts with, because an earlier scene may have elected it', async () => {
  const run = await openScenarioDocument({
    algorithm: 'raft',
    nodes: 5,
    initial: { leader: 'n2' },
  });
  run.seekUs(200_000);
  expect(createExportTextFormatter(run).say(explainLeadershipStatus(run))).toBe(
    'n2 is the leader for term 1, and all nodes agree.',
  );
});

it('says "of" on a node only for a share of all nodes', () => {
  const labels = [
    formatVoteTally({ unit: 'votes', have: 1, need: 2, total: 3 }, false),
    formatVoteTally({ unit: 'votes', have: 2, need: 3, total: 5 }, true),
    formatVoteTally({ unit: 'agree', have: 2, need: 3, total: 3 }, false),
    formatVoteTally({ unit: 'agree', have: 1, need: 1, total: 1 }, false),
  ];
  expect(labels).toEqual(['1 vote, needs 2', '2 of 5', '2 of 3 agree', 'alone']);
});

it('calls only the user’s own command an action', async () => {
  const crash = { do: 'crash', node: 'leader' } as const;
  const run = await openScenarioDocument({
    algorithm: 'raft',
    nodes: 3,
    commands: [{ atMs: 5, ...crash }],
  });
  const describeLast = (): string =>
    createExportTextFormatter(run).say(describeEvent(run, run.playhead.event - 1));
  run.seekUs(6000);
  expect(describeLast()).toBe(
    'The scenario’s “crash” command is skipped because there is no leader.',
  );
  run.act(crash);
  expect(describeLast()).toBe('The action had no effect because there is no leader.');
});
