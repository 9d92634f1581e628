/**
 * Checks that the page agrees with a Node.js simulation at random times in random runs. Roles,
 * leaders, terms, crashes and messages are read from the rendered output only. The last tests
 * inject about 40 errors to prove that mismatches are detected.
 */
import type { Page } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import type { MomentPredicateInput } from '../support/runMomentShareLinks';
import { getSelfDeclaredLeaders, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { expect, tagFullUnless, test } from '../support/playwrightFixtures';
import { TimelinePage } from '../support/timelinePageObject';
import { recordCanvasCalls } from '../support/truth/canvasRecorder';
import type { InjectedSnapshotError } from '../support/truth/injectSnapshotErrors';
import { injectGeneralSnapshotErrors } from '../support/truth/injectSnapshotErrors';
import {
  createSnapshotsWithWrongLeaders,
  createSnapshotsWithWrongVotes,
} from '../support/truth/injectLeadershipErrors';
import {
  createSnapshotsWithWrongRingIds,
  createSnapshotsWithWrongNodeKinds,
} from '../support/truth/injectAlgorithmErrors';
import {
  findUiMismatchesInPlayback,
  capturePageDuringPlayback,
} from '../support/truth/findUiMismatchesInPlayback';
import type { PageSnapshot } from '../support/truth/capturePageSnapshot';
import { capturePageSnapshot } from '../support/truth/capturePageSnapshot';
import { readAllUiClaims, findUiMismatches } from '../support/truth/collectAndCheckUiClaims';
import { CaptionVerifier, findCaptionErrors } from '../support/truth/captionVerifier';
import { ReferenceSimulation } from '../support/truth/referenceSimulation';
import type { RandomRun } from '../support/truth/generateAndOpenRandomRuns';
import {
  TIMES_CHECKED_PER_RANDOM_RUN,
  UI_SETTLE_MS,
  generateRandomRun,
  openRandomRun,
  seekRandomly,
} from '../support/truth/generateAndOpenRandomRuns';

/**
 * The number of samples to check, where a sample is one run at one point in time. With
 * `E2E_DEEP=matrix`, the shards check 1,000 in total.
 */
const DEFAULT_SAMPLES = { matrix: 200, left: 55 }[process.env['E2E_DEEP'] ?? ''] ?? 25;
const SAMPLES_PER_SHARD = Number(process.env['ONE_TRUTH_PAIRS'] ?? DEFAULT_SAMPLES);
const SHARDS = 5;
/** The number of the first random run. Set `ONE_TRUTH_FIRST` to test different runs. */
const FIRST_RUN = Number(process.env['ONE_TRUTH_FIRST'] ?? 0);
/** Each test shard starts this many run numbers after the previous shard. */
const SHARD_OFFSET = 1003;

/** The leader and one other node are partitioned off, and the majority elects a new leader. */
const TWO_LEADERS: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '3',
  commands: [{ atMs: 1200, do: 'partition', groups: [['leader', 'any'], ['rest']] }],
  view: { messages: 'all' },
};

/** A narrow timeout range makes two candidates request votes at once. */
const SPLIT_VOTE: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '3',
  params: { electionTimeoutMs: [150, 160] },
  view: { messages: 'all' },
};

test.use({
  isolatedContext: true,
  viewport: { width: 1440, height: 1000 },
  contextOptions: { reducedMotion: 'reduce' },
});

/** Opens the page with the timeline and the Node panel visible. */
async function openAll(page: Page): Promise<ConclavePage> {
  await page.clock.install();
  await recordCanvasCalls(page);
  const conclave = new ConclavePage(page);
  await conclave.open();
  const timeline = new TimelinePage(conclave);
  await timeline.open();
  // Lanes are read at the playhead, which the default Election range may not include.
  await timeline.button('Detail').click();
  await conclave.openPanel('Node');
  return conclave;
}

/** Returns the mismatches that remain after the page has had time to update. */
async function findPausedMismatches(
  page: Page,
  randomRun: RandomRun,
  first: PageSnapshot,
): Promise<readonly string[]> {
  let snapshot = first;
  let found = findUiMismatches(snapshot, randomRun.run.at(snapshot.us));
  for (let again = 0; again < 3 && found.length > 0; again += 1) {
    await page.clock.runFor(UI_SETTLE_MS);
    snapshot = await capturePageSnapshot(page);
    found = findUiMismatches(snapshot, randomRun.run.at(snapshot.us));
  }
  const messages = [
    ...found.map((lie) => lie.said),
    ...findCaptionErrors(snapshot, randomRun.sworn),
  ];
  return told(randomRun, snapshot, messages);
}

/** Plays the run briefly and returns the differences between the page and the simulation. */
async function findPlayingMismatches(page: Page, randomRun: RandomRun): Promise<readonly string[]> {
  const snapshot = await capturePageDuringPlayback(page);
  const messages = findUiMismatchesInPlayback(snapshot, randomRun.run, randomRun.sworn) ?? [];
  await page.clock.runFor(UI_SETTLE_MS);
  return told(
    randomRun,
    snapshot,
    messages.map((lie) => `in play: ${lie}`),
  );
}

function told(
  randomRun: RandomRun,
  { us }: PageSnapshot,
  messages: readonly string[],
): readonly string[] {
  if (messages.length === 0) return [];
  const where = `${randomRun.name}, ${us / 1000} ms`;
  return [
    ...messages.map((lie) => `${where}: ${lie}`),
    `  to see it, open and seek: ${randomRun.fragment}`,
  ];
}

for (let share = 0; share < SHARDS; share += 1) {
  const deep = { tag: share === 0 && DEFAULT_SAMPLES < 200 ? ['@full'] : ['@full'] };
  const name = `the page matches the simulation in random runs (${share + 1} of ${SHARDS})`;
  test(name, deep, async ({ page }) => {
    test.setTimeout(400_000);
    const conclave = await openAll(page);
    const wrong: string[] = [];
    const told = new Map<string, { pairs: number; claims: number }>();
    let pairs = 0;
    // Each shard cycles through all algorithms, starting at a different one.
    for (let number = FIRST_RUN + share * SHARD_OFFSET; pairs < SAMPLES_PER_SHARD; number += 1) {
      const randomRun = await generateRandomRun(number);
      if (randomRun === null) continue;
      await openRandomRun(conclave, randomRun);
      for (
        let instant = 0;
        instant < TIMES_CHECKED_PER_RANDOM_RUN && pairs < SAMPLES_PER_SHARD;
        instant += 1
      ) {
        const snapshot: PageSnapshot = await capturePageSnapshot(page);
        const known = told.get(randomRun.form) ?? { pairs: 0, claims: 0 };
        const claims = known.claims + readAllUiClaims(snapshot).length;
        told.set(randomRun.form, { pairs: known.pairs + 1, claims });
        wrong.push(...(await findPausedMismatches(page, randomRun, snapshot)));
        await conclave.openPanel('Overview');
        await expect(page.locator('.overview__leader')).toBeVisible();
        wrong.push(
          ...(await findPausedMismatches(page, randomRun, await capturePageSnapshot(page))),
        );
        await conclave.openPanel('Node');
        const isLast = instant === TIMES_CHECKED_PER_RANDOM_RUN - 1;
        if (isLast) wrong.push(...(await findPlayingMismatches(page, randomRun)));
        pairs += 1;
        await seekRandomly(conclave, snapshot, randomRun.draws);
      }
    }
    for (const [form, { pairs: seen, claims }] of told) {
      const mismatchCount = wrong.filter((line) => line.startsWith(`${form},`)).length;
      console.log(`${form}: ${seen} pairs, ${claims} claims, ${mismatchCount} of them false`);
    }
    expect(wrong.slice(0, 60).join('\n'), `${wrong.length} claims are false`).toBe('');
  });
}

/** A scenario, the moment to open it at and the errors to inject there. */
interface InjectionCase {
  readonly scenario: Scenario;
  readonly seen: (instant: MomentPredicateInput) => boolean;
  readonly lies: (snapshot: PageSnapshot) => readonly InjectedSnapshotError[];
}

const INJECTION_CASES: { readonly [what: string]: InjectionCase } = {
  'two leaders': {
    scenario: TWO_LEADERS,
    seen: ({ us, world, flights }) => {
      const [seat] = world.leaderships;
      const isSettled = seat !== undefined && us > seat.sinceUs + 20_000 && us > 1_200_000;
      return isSettled && getSelfDeclaredLeaders(world).length > 1 && flights().length > 1;
    },
    lies: (snapshot) => [
      ...injectGeneralSnapshotErrors(snapshot),
      ...createSnapshotsWithWrongLeaders(snapshot),
    ],
  },
  'a vote refused': {
    scenario: SPLIT_VOTE,
    seen: ({ us, flights }) =>
      flights().some(({ message, sentUs }) => sentUs === us && message['granted'] === false),
    lies: createSnapshotsWithWrongVotes,
  },
  'ids on a ring': {
    scenario: { v: 2, algorithm: 'ring', nodes: 5, seed: '3', view: { messages: 'all' } },
    seen: ({ us, story }) => story().length > 1 && us > story()[0]!.sentUs,
    lies: createSnapshotsWithWrongRingIds,
  },
  'servers and clients': {
    scenario: {
      v: 2,
      algorithm: 'chubby',
      nodes: 5,
      seed: '3',
      view: { messages: 'all', select: 'c1' },
    },
    seen: ({ world, flights }) => world.leaderships.length > 0 && flights().length > 1,
    lies: createSnapshotsWithWrongNodeKinds,
  },
};

for (const [what, injection] of Object.entries(INJECTION_CASES)) {
  test(
    `detects an error injected into any one part of the page: ${what}`,
    tagFullUnless(what === 'two leaders'),
    async ({ page }) => {
      test.setTimeout(120_000);
      const conclave = await openAll(page);
      const moment = await findFirstMatchingMoment(injection.scenario, injection.seen);
      await page.evaluate((hash) => window.location.assign(hash), moment.fragment);
      await expect
        .poll(async () => {
          await page.clock.runFor(UI_SETTLE_MS);
          return (await capturePageSnapshot(page)).us;
        })
        .toBe(moment.us);
      // Step ahead and back, so that the timeline knows each message's outcome.
      for (const key of ['.', ',']) {
        for (let step = 0; step < 20; step += 1) await conclave.page.keyboard.press(key);
      }
      await page.clock.runFor(UI_SETTLE_MS);
      const snapshot = await capturePageSnapshot(page);
      const expectedStates = (await ReferenceSimulation.of(moment.scenario)).at(snapshot.us);
      const verifier = await CaptionVerifier.of(moment.scenario);
      expect(
        findUiMismatches(snapshot, expectedStates).map(({ said: messages }) => messages),
      ).toEqual([]);
      expect(findCaptionErrors(snapshot, verifier)).toEqual([]);
      for (const { lie, by, painted: told } of injection.lies(snapshot)) {
        const caught = [
          ...findUiMismatches(told, expectedStates).map(({ claim }) => claim.by),
          ...findCaptionErrors(told, verifier).map((words) => words.split(':')[0]),
        ];
        expect.soft(caught, lie).toContain(by);
      }
    },
  );
}
