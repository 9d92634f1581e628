/** Tests that the checks of the shared captions and of forecasts can fail. */
import { expect, it } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import { narrationTexts } from '../narrationTexts';
import type { PhrasePlaceholderValues } from '../phraseFormat';
import { createNarrationPhrase } from '../phraseFormat';
import { CaptionPredictionChecker } from '../testing/captionPredictionChecker';
import { doesCaptionListMatchNodes } from '../testing/captionClaimHelpers';
import { findTemplateErrors } from '../testing/findTemplateErrors';
import { checkedCaptionNames, verifySharedCaption } from '../testing/generalCaptionClaims';
import { IndependentRunRecord } from '../testing/independentRunRecord';
import { RecordedRun, createTestScenario } from '../testing/recordedRun';

const record = new IndependentRunRecord();
const scenario = createTestScenario(raft, {
  initial: { leader: 'n1' },
  commands: [{ atMs: 100, do: 'pause', node: 'n1' }],
});
const run: RecordedRun = new RecordedRun(scenario, raft, (step) =>
  record.recordStep(step, run.trace, run.facts),
);
run.runUntil(1e6);

function isTrue(ms: number, key: string, values: PhrasePlaceholderValues = {}): boolean {
  const events = run.trace.countAt(ms * 1000);
  const now = record.after[events]!;
  const ids = run.world.candidates;
  const context = { record, was: now, now, events, step: null, ids, rank: () => 0 };
  const { found, wrong } = verifySharedCaption(createNarrationPhrase(key, values), context, run);
  return found > 0 && wrong.length === 0;
}

it('names only captions that exist', () => {
  const keys = Object.keys(narrationTexts).map((key) => key.replace(/_(one|other)$/, ''));
  const unknown = checkedCaptionNames.filter(
    (one) => !one.name.includes('/') && !keys.some((key) => one.keys.test(key)),
  );
  expect(unknown.map(({ name }) => name)).toEqual([]);
});

it('detects a wrong leader, a wrong term and a leader that is not working', () => {
  expect(isTrue(90, 'stateAgreedIn', { node: 'n1', attempt: 1 })).toBe(true);
  expect(isTrue(90, 'stateAgreedIn', { node: 'n2', attempt: 1 })).toBe(false);
  expect(isTrue(90, 'stateAgreedIn', { node: 'n1', attempt: 2 })).toBe(false);
  expect(isTrue(90, 'stateLeaderless')).toBe(false);
  expect(isTrue(101, 'stateAgreedIn', { node: 'n1', attempt: 1 })).toBe(false);
});

it('detects a wrong reason, and a split brain with one active leader', () => {
  const values = { node: run.leadershipPeriods.at(-1)!.leader, other: 'n1' };
  expect(isTrue(1000, 'rivals_leads_Paused', values)).toBe(true);
  expect(isTrue(1000, 'rivals_leads_Partitioned', values)).toBe(false);
  expect(isTrue(1000, 'rivalsSplitPlain', values)).toBe(false);
});

it('detects a command that was not given, a list without nodes and a false ending', () => {
  expect(isTrue(100, 'pause', { node: 'n1' })).toBe(true);
  expect(isTrue(100, 'diskStuck', { node: 'n1' })).toBe(false);
  expect(isTrue(100, 'pause')).toBe(false);
  expect(isTrue(100, 'endHeld')).toBe(false);
});

it('detects a wrong count in a shortened list', () => {
  expect(doesCaptionListMatchNodes('n1 and 2 others', ['n1', 'n2', 'n3'])).toBe(true);
  expect(doesCaptionListMatchNodes('n1 and 3 others', ['n1', 'n2', 'n3'])).toBe(false);
});

it('detects an unfilled placeholder and a missing template', () => {
  const texts = { waits: '{{who, node}} waits {{wait, duration}} in term {{term}}.' };
  const find = (values: PhrasePlaceholderValues) =>
    findTemplateErrors({ key: 'waits', values }, texts);
  expect(find({ who: 'n1', wait: 5, term: 0 })).toEqual([]);
  expect(find({ who: '', wait: NaN })).toHaveLength(3);
  expect(findTemplateErrors({ key: 'other' }, texts)).toHaveLength(1);
});

it.each(['endMajorityCut', 'endQuiet', 'heldBack'])('detects a wrong forecast %s', (key) => {
  const checker = new CaptionPredictionChecker();
  checker.recordPrediction(
    createNarrationPhrase(key, { untilMs: 900 }),
    run.trace.countAt(101_000),
  );
  expect(checker.findFailures(run)).toHaveLength(1);
});
