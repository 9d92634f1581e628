/**
 * At random times in random runs, checks that everything the page shows about roles, leaders,
 * terms, liveness and messages matches the same run simulated in Node. The readers use only what is
 * rendered, not the page's code. The last tests inject about 40 errors to prove that mismatches are
 * detected.
 */
import type { Page } from 'playwright/test';
import type { Scenario } from '../src/scenario/types';
import { Conclave } from './support/conclave';
import type { Instant } from './support/moments';
import { believers, momentOf } from './support/moments';
import { expect, slowUnless, test } from './support/test';
import { Timeline } from './support/timeline';
import { rememberDrawing } from './support/truth/displayList';
import type { Falsified } from './support/truth/falsified';
import { falsified } from './support/truth/falsified';
import { falsifiedLeaders, falsifiedVotes } from './support/truth/falsifiedLead';
import { falsifiedIds, falsifiedKinds } from './support/truth/falsifiedForms';
import { liesInPlay, playOn } from './support/truth/inPlay';
import type { Painted } from './support/truth/painted';
import { paintedOf } from './support/truth/painted';
import { claimsOf, lies } from './support/truth/read';
import { Sworn, falseWords } from './support/truth/sworn';
import { TrueRun } from './support/truth/truth';
import type { Walk } from './support/truth/walk';
import { INSTANTS, SETTLED_MS, drawWalk, openWalk, seekSomewhere } from './support/truth/walk';

/** Each sample is one run at one time. The `matrix` deep tests check 1,000 in total. */
const USUAL = { matrix: 200, left: 55 }[process.env['E2E_DEEP'] ?? ''] ?? 25;
const PAIRS = Number(process.env['ONE_TRUTH_PAIRS'] ?? USUAL);
const SHARES = 5;
/** Change this to test different runs. */
const FIRST = Number(process.env['ONE_TRUTH_FIRST'] ?? 0);
/** The gap between the run numbers of consecutive shards. */
const APART = 1003;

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
  alone: true,
  viewport: { width: 1440, height: 1000 },
  contextOptions: { reducedMotion: 'reduce' },
});

/** Opens the page with the timeline and the Node panel visible. */
async function openAll(page: Page): Promise<Conclave> {
  await page.clock.install();
  await rememberDrawing(page);
  const conclave = new Conclave(page);
  await conclave.open();
  await new Timeline(conclave).open();
  await conclave.button('Why').click();
  await page.getByRole('tab', { name: 'Node' }).click();
  return conclave;
}

/** Returns the mismatches that remain after the page has had time to update. */
async function untruths(page: Page, walk: Walk, first: Painted): Promise<readonly string[]> {
  let painted = first;
  let found = lies(painted, walk.run.at(painted.us));
  for (let again = 0; again < 3 && found.length > 0; again += 1) {
    await page.clock.runFor(SETTLED_MS);
    painted = await paintedOf(page);
    found = lies(painted, walk.run.at(painted.us));
  }
  const said = [...found.map((lie) => lie.said), ...falseWords(painted, walk.sworn)];
  return told(walk, painted, said);
}

/** Plays for a moment and returns the mismatches seen during playback. */
async function untruthsInPlay(page: Page, walk: Walk): Promise<readonly string[]> {
  const painted = await playOn(page);
  const said = liesInPlay(painted, walk.run, walk.sworn) ?? [];
  await page.clock.runFor(SETTLED_MS);
  return told(
    walk,
    painted,
    said.map((lie) => `in play: ${lie}`),
  );
}

function told(walk: Walk, { us }: Painted, said: readonly string[]): readonly string[] {
  if (said.length === 0) return [];
  const where = `${walk.name}, ${us / 1000} ms`;
  return [...said.map((lie) => `${where}: ${lie}`), `  to see it, open and seek: ${walk.fragment}`];
}

for (let share = 0; share < SHARES; share += 1) {
  const deep = { tag: share === 0 && USUAL < 200 ? ['@long'] : ['@deep'] };
  const name = `everything on the page says the same, and it is so (${share + 1} of ${SHARES})`;
  test(name, deep, async ({ page }) => {
    test.setTimeout(400_000);
    const conclave = await openAll(page);
    const wrong: string[] = [];
    const told = new Map<string, { pairs: number; claims: number }>();
    let pairs = 0;
    // Each shard cycles through all algorithms, starting at a different one.
    for (let number = FIRST + share * APART; pairs < PAIRS; number += 1) {
      const walk = await drawWalk(number);
      if (walk === null) continue;
      await openWalk(conclave, walk);
      for (let instant = 0; instant < INSTANTS && pairs < PAIRS; instant += 1) {
        const painted: Painted = await paintedOf(page);
        const known = told.get(walk.form) ?? { pairs: 0, claims: 0 };
        const claims = known.claims + claimsOf(painted).length;
        told.set(walk.form, { pairs: known.pairs + 1, claims });
        wrong.push(...(await untruths(page, walk, painted)));
        const isLast = instant === INSTANTS - 1;
        if (isLast) wrong.push(...(await untruthsInPlay(page, walk)));
        pairs += 1;
        await seekSomewhere(conclave, painted, walk.draws);
      }
    }
    for (const [form, { pairs: seen, claims }] of told) {
      const lied = wrong.filter((line) => line.startsWith(`${form},`)).length;
      console.log(`${form}: ${seen} pairs, ${claims} claims, ${lied} of them false`);
    }
    expect(wrong.slice(0, 60).join('\n'), `${wrong.length} claims are not so`).toBe('');
  });
}

/** A scenario, the moment to open it at and the errors to inject there. */
interface Liars {
  readonly scenario: Scenario;
  readonly seen: (instant: Instant) => boolean;
  readonly lies: (painted: Painted) => readonly Falsified[];
}

const LIARS: { readonly [what: string]: Liars } = {
  'two leaders': {
    scenario: TWO_LEADERS,
    seen: ({ us, world, flights }) => {
      const [seat] = world.seats;
      const isSettled = seat !== undefined && us > seat.sinceUs + 20_000 && us > 1_200_000;
      return isSettled && believers(world).length > 1 && flights().length > 1;
    },
    lies: (painted) => [...falsified(painted), ...falsifiedLeaders(painted)],
  },
  'a vote refused': {
    scenario: SPLIT_VOTE,
    seen: ({ us, flights }) =>
      flights().some(({ message, sentUs }) => sentUs === us && message['granted'] === false),
    lies: falsifiedVotes,
  },
  'ids on a ring': {
    scenario: { v: 2, algorithm: 'ring', nodes: 5, seed: '3', view: { messages: 'all' } },
    seen: ({ us, story }) => story().length > 1 && us > story()[0]!.sentUs,
    lies: falsifiedIds,
  },
  'servers and clients': {
    scenario: {
      v: 2,
      algorithm: 'chubby',
      nodes: 5,
      seed: '3',
      view: { messages: 'all', select: 'c1' },
    },
    seen: ({ world, flights }) => world.seats.length > 0 && flights().length > 1,
    lies: falsifiedKinds,
  },
};

for (const [what, liars] of Object.entries(LIARS)) {
  test(
    `detects an error injected into any one part of the page: ${what}`,
    slowUnless(what === 'two leaders'),
    async ({ page }) => {
      test.setTimeout(120_000);
      const conclave = await openAll(page);
      const moment = await momentOf(liars.scenario, liars.seen);
      await page.evaluate((hash) => window.location.assign(hash), moment.fragment);
      await expect
        .poll(async () => {
          await page.clock.runFor(SETTLED_MS);
          return (await paintedOf(page)).us;
        })
        .toBe(moment.us);
      // Step ahead and back, so that the timeline knows each message's outcome.
      for (const key of ['.', ',']) {
        for (let step = 0; step < 20; step += 1) await conclave.page.keyboard.press(key);
      }
      await page.clock.runFor(SETTLED_MS);
      const painted = await paintedOf(page);
      const truths = (await TrueRun.of(moment.scenario)).at(painted.us);
      const sworn = await Sworn.of(moment.scenario);
      expect(lies(painted, truths).map(({ said }) => said)).toEqual([]);
      expect(falseWords(painted, sworn)).toEqual([]);
      for (const { lie, by, painted: told } of liars.lies(painted)) {
        const caught = [
          ...lies(told, truths).map(({ claim }) => claim.by),
          ...falseWords(told, sworn).map((words) => words.split(':')[0]),
        ];
        expect.soft(caught, lie).toContain(by);
      }
    },
  );
}
