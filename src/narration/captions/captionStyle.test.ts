/** Style rules for the caption templates of narration, every algorithm and every workload. */
import { expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { listAlgorithmVariants } from '../../engine/algorithmVariants';
import { workloadRegistry } from '../../workloads/registry';
import { splitSentences } from './currentCaption';
import { narrationTexts } from '../narrationTexts';

/** Matches the translation keys of captions, as opposed to those of labels and help texts. */
const CAPTION_KEY = /(?:^|[.:])(?:say|quiet|awaits|under|stranded)\./;

/**
 * Matches the template placeholders that stand for node names. Any other placeholder at the end of
 * a sentence is assumed to be a number.
 */
const NODE = String.raw`\{\{(?:nodes?|others?|leaders?|from|to|who|whom|of|next|holder|owner|master|servers?|clients?|askers?|target|transferee|initiator|votedFor|gap|missing|between)(?:, [nN]ode)?\}\}`;
const NUMBER_BEFORE_NODE = new RegExp(String.raw`(?:\b\d+|\}\})(?<!${NODE})\. ${NODE}`);

async function loadCaptions(): Promise<readonly string[]> {
  const algorithms = await Promise.all(algorithmRegistry.map(({ load }) => load()));
  const loaded = await Promise.all(workloadRegistry.map(({ load }) => load()));
  const presentations = [
    ...algorithms
      .flatMap(({ algorithm }) => listAlgorithmVariants(algorithm))
      .map(({ presentation }) => presentation),
    ...loaded.map(({ workload }) => workload.presentation),
  ];
  const own = presentations
    .flatMap((face) => Object.entries(face.texts.en))
    .filter(([key]) => CAPTION_KEY.test(key));
  const shared = Object.values(narrationTexts).map((text) =>
    text.replaceAll('{{leaderWord}}', 'leader'),
  );
  return [...new Set([...shared, ...own.map(([, text]) => text)])];
}

const captions = await loadCaptions();

it('keeps every caption to two sentences', () => {
  expect(captions.length).toBeGreaterThan(new Set(Object.values(narrationTexts)).size + 300);
  expect(captions.filter((text) => splitSentences(text).length > 2)).toEqual([]);
});

it('never ends a sentence on a number right before a node name', () => {
  expect('{{node}} wins term {{term}}. {{leader}} steps down.').toMatch(NUMBER_BEFORE_NODE);
  expect(captions.filter((text) => NUMBER_BEFORE_NODE.test(text))).toEqual([]);
});

it('declares the nodes in a caption, with a capital only at the start of a sentence', () => {
  const sentences = captions.filter((text) => text.endsWith('.'));
  const undeclared =
    /(?<!\b(?:nodes?|servers?|IDs?|value) |\()\{\{(?:nodes?|others?|leaders?|from|to)\}\}/i;
  const wrongCase = /(?<=^|[.?] )\{\{\w+, node|(?<!^|[.?] )\{\{\w+, Node/;
  expect(sentences.filter((text) => undeclared.test(text) || wrongCase.test(text))).toEqual([]);
});
