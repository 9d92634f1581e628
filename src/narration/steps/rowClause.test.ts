/** Every caption has a row, and every row of a real run is complete. */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { listAlgorithmVariants } from '../../engine/algorithmVariants';
import type { Algorithm, Texts } from '../../engine/protocol';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { listSeeds } from '../../lib/testing/testDepth';
import { PLACEHOLDER } from '../../lib/textFormats';
import { loadBugs } from '../../scenario/loadBugs';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../session/testing/runScenarioDocument';
import { workloadRegistry } from '../../workloads/registry';
import { findRowTemplate } from './rowClause';
import { describeRow, formatRow } from './rowText';
import { listSteps } from './stepList';

const algorithms = await Promise.all(
  algorithmRegistry.map(async ({ load }) => (await load()).algorithm),
);
const workloads = await Promise.all(
  workloadRegistry.map(async ({ load }) => (await load()).workload),
);
const buggy = await Promise.all(
  algorithms.map(async (one) => (await loadBugs(one.id)).map((bug) => bug.inject(one))),
);

const listTexts = (algorithm: Algorithm): readonly Texts[] =>
  listAlgorithmVariants(algorithm).map(({ presentation }) => presentation.texts.en);

const allTexts = [
  ...[...algorithms, ...buggy.flat()].flatMap(listTexts),
  ...workloads.map(({ presentation }) => presentation.texts.en),
];

const captions = allTexts.flatMap((texts) =>
  Object.entries(texts)
    .filter(([key]) => /(?:^|\.)say\./.test(key))
    .map(([key, caption]) => ({
      key,
      caption,
      row: findRowTemplate(texts, key.replace(/_(?:one|other)$/, '')),
      reason: findRowTemplate(texts, key.replace(/_(?:one|other)$/, ''), 'reason'),
    })),
);

const listNames = (text = ''): readonly string[] =>
  [...text.matchAll(PLACEHOLDER)].map(([, name]) => name!);

describe('row templates', () => {
  it('exist for every caption', () => {
    expect(captions.length).toBeGreaterThan(1000);
    expect(captions.filter(({ row }) => row === undefined)).toEqual([]);
  });

  // The captions' own tests check that these have values, also in cases that are too rare for the runs below.
  it('and reasons use only the placeholders of their captions', () => {
    const wrong = captions.filter(({ row, reason, caption }) =>
      listNames(`${row} ${reason}`).some(
        (name) => !['peers', 'former', 'from', ...listNames(caption)].includes(name),
      ),
    );
    expect([...new Set(wrong.map(({ key, row, reason }) => `${key}: ${row} ${reason}`))]).toEqual(
      [],
    );
  });

  it('have a summary for every value that is not a node, and no durations', () => {
    const wrong = captions.filter(
      ({ row = '' }) =>
        /\{\{(?!peers)\w+}}/.test(row.replaceAll(/\[.*?]/g, '').replaceAll(/<[^|]*\|/g, '')) ||
        /, (?!node|last)\w+}}/.test(row),
    );
    expect(wrong).toEqual([]);
  });
});

it('a What if? switch that changes what a node does has its own row', () => {
  const unchanged = algorithms.flatMap((algorithm, index) =>
    buggy[index]!.flatMap((mutant) => {
      const correct = listTexts(algorithm);
      const hasOwnRow = listTexts(mutant).some((texts, variant) =>
        mutant.bug?.captionKeys?.some(
          (key) => findRowTemplate(texts, key) !== findRowTemplate(correct[variant]!, key),
        ),
      );
      return hasOwnRow || mutant.bug?.captionKeys?.length === 0 ? [] : [mutant.bug?.id];
    }),
  );
  expect(unchanged).toEqual([]);
});

const MAX_EVENTS = 250;

async function listBrokenRows(document: object): Promise<readonly string[]> {
  const run = await openScenarioDocument(document);
  run.seekEvent(MAX_EVENTS);
  const end = Math.min(run.trace.length, MAX_EVENTS);
  const steps = [...listSteps(run, 0, end), ...listSteps(run, 0, end, { everyEvent: true })];
  expect(steps.length).toBeGreaterThan(0);
  return steps
    .flatMap((step) => [describeRow(run, step), describeRow(run, step, { hasReasons: true })])
    .map(formatRow)
    .filter((row) =>
      /^$|[{[<\p{Cc}]|undefined|null|NaN| {2}| [,:;]|(?:for|from|:)(?:;|$)/u.test(row),
    );
}

describe('the rows of random runs are complete', { tags: ['full'] }, async () => {
  it.each(await loadAllAlgorithmVariants())('$name', async ({ base }) => {
    const root = algorithms.find(({ id }) => id === base.algorithm)!;
    // The generator picks the variant.
    for (let seed = 0, left = 3; left > 0; seed++) {
      expect(seed).toBeLessThan(100);
      const { scenario } = generateFuzzTrial(root, `rows-${seed}`, { disks: true });
      if ((scenario.params?.['variant'] ?? root.variantNames[0]) !== base.params.variant) continue;
      expect(await listBrokenRows(scenario)).toEqual([]);
      left--;
    }
  });

  it.each(workloadRegistry)('$name', async ({ kind }) => {
    for (const seed of listSeeds(3, 20)) {
      const rows = await listBrokenRows({
        algorithm: 'raft',
        nodes: 3,
        seed: String(seed),
        initial: { leader: 'n1' },
        workload: { kind },
        network: { loss: 0.1 },
        commands: [{ atMs: 300, do: 'crash', node: 'leader' }],
      });
      expect(rows).toEqual([]);
    }
  });
});
