/**
 * Compares the numbers in each step's caption with those that the step's cards and the cluster view
 * show for the same quantity, in random runs of every algorithm and workload.
 *
 * @module-tag full
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { buildStageScene, createStageSceneCache } from '../../../drawing/buildScene';
import { readLogContent } from '../../../drawing/declared/log/logContent';
import { createTestViewOptions } from '../../../drawing/testing/fixtures';
import type { NodeDrawingData, StageScene } from '../../../drawing/types';
import { createExportTextFormatter } from '../../../export/exportTextFormatter';
import { generateFuzzTrial } from '../../../fuzz/generateTrial';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { initTranslations } from '../../../i18n/initTranslations';
import { getTimeFormatter } from '../../../i18n/timeFormatter';
import { listSeeds } from '../../../lib/testing/testDepth';
import { formatCaptionText, getCurrentCaption } from '../../../narration/captions/currentCaption';
import { narrationTexts } from '../../../narration/narrationTexts';
import { listSteps } from '../../../narration/steps/stepList';
import { loadScenarioLibrary } from '../../../scenario/library/scenarioLibrary';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../../session/testing/runScenarioDocument';
import type { RunView } from '../../../session/types';
import type { Card } from './buildCard';
import { buildCard } from './buildCard';

beforeAll(() => initTranslations(initialPageTexts, narrationTexts));

interface Screen {
  readonly run: RunView;
  readonly caption: string;
  /** One for each event of the step. */
  readonly cards: readonly Card[];
  readonly scene: StageScene;
}

/** `read` returns the values that the screen allows for the pattern's group `n`, or none if it does not show the quantity. */
interface Quantity {
  readonly pattern: RegExp;
  readonly read: (
    screen: Screen,
    groups: { readonly [name: string]: string },
  ) => readonly unknown[];
}

const listNumbers = (texts: readonly unknown[]): readonly string[] =>
  texts.join(' ').match(/(?<![a-z\d])\d+/gi) ?? [];

const listActors = ({ cards, scene }: Screen): readonly NodeDrawingData[] =>
  scene.nodes.filter(({ id }) => cards.some(({ node }) => node === id));

const listMessageNames = ({ cards }: Screen): readonly string[] =>
  cards.flatMap(({ received, sent }) => [received ?? [], sent].flat().map(({ name }) => name));

const listCardValues = (screen: Screen): readonly unknown[] => [
  ...listMessageNames(screen),
  ...screen.cards.flatMap(({ changes, minor }) =>
    [...changes, ...minor.variables].flatMap(({ before, after }) => [before, after]),
  ),
];

const listRecordTexts = ({ scene }: Screen): readonly string[] =>
  scene.cards
    .flatMap((card) => [card, ...card.rows])
    .flatMap(({ texts }) => texts.map(({ text }) => text));

const listTallies = (screen: Screen) =>
  listActors(screen).flatMap(({ label }) => (label?.tally?.unit === 'votes' ? label.tally : []));

const formatDurations = ({ run }: Screen, all: readonly number[]): readonly string[] =>
  all.map((us) => getTimeFormatter(run.scenario).duration(us));

/** Lists the durations on the cards: timers, disk writes, and how long ago the cause was. */
function listDurations(screen: Screen): readonly string[] {
  const all = screen.cards.flatMap(({ us, cause, timers, writeUs }) => [
    ...timers.map((timer) => timer.us),
    ...(writeUs > 0 ? [writeUs] : []),
    ...(cause && 'timer' in cause && cause.origin
      ? [us - cause.origin.us, cause.origin.timerUs ?? []].flat()
      : []),
  ]);
  return formatDurations(screen, all);
}

/** Lists the lengths of the timers that the step sets, rounded to the unit that `getUnitUs` returns. */
function listRoundedTimers(screen: Screen, getUnitUs: (us: number) => number): readonly string[] {
  const all = screen.cards.flatMap(({ timers }) => timers.map(({ us }) => us));
  return formatDurations(
    screen,
    all.map((us) => Math.round(us / getUnitUs(us)) * getUnitUs(us)),
  );
}

/** A card gives the real time since a timer was set. This is the same interval on the node's clock. */
function listLocalWaits(screen: Screen): readonly string[] {
  const { run, cards } = screen;
  const all = cards.flatMap(({ node, cause }) => {
    if (node === null || cause?.by !== 'timer' || cause.origin === null) return [];
    const setUs = run.step(cause.origin.event).world.node(node).clock.localUs;
    return run.world.node(node).clock.localUs - setUs;
  });
  return formatDurations(screen, all);
}

/** Returns the largest of the parameters, as a lower limit may replace a setting. */
function readSetting(screen: Screen, ...names: readonly string[]): readonly string[] {
  const params = screen.run.world.params as { readonly [name: string]: number };
  return formatDurations(screen, [Math.max(...names.map((name) => params[name]!))]);
}

/** Lists the new values of the changes whose kind or name matches. */
const listChanges = ({ cards }: Screen, name: RegExp): readonly string[] =>
  cards
    .flatMap(({ changes }) => changes)
    .flatMap((change) => (name.test(change.name ?? change.what) ? (change.after ?? []) : []));

const listAnswers = ({ cards }: Screen, pattern: RegExp): readonly string[] =>
  cards.flatMap(({ questions }) => questions.flatMap(({ value }) => value.match(pattern) ?? []));

/** Returns the rows of the Log card for the nodes that act, or for the senders of their messages. */
function listLogs({ run, cards }: Screen, of: 'actors' | 'senders' = 'actors') {
  const ids = cards.map(({ node, cause }) =>
    of === 'actors' ? node : cause?.by === 'message' && cause.from,
  );
  return readLogContent(run)?.servers.filter(({ node }) => ids.includes(node)) ?? [];
}

const countUpTo = (length: number): readonly number[] => Array.from({ length }, (_, at) => at + 1);

function readBadges(screen: Screen, word: string): readonly unknown[] {
  const badges = listActors(screen).map(({ badge }) => badge);
  if (!badges.some((badge) => badge.startsWith(`${word} `))) return [];
  const received = screen.cards.map(({ receivedDetail }) => receivedDetail);
  return listNumbers([...badges, ...received, ...listCardValues(screen)]);
}

/** More servers may have stored a write than have confirmed it so far. */
function readCopies({ run }: Screen, verb: string, write: string): readonly number[] {
  const rows = readLogContent(run)?.writes.filter(({ command }) => command === write) ?? [];
  const counts = rows.map(({ storedOn }) => Number.parseInt(storedOn));
  return verb === 'stored' ? counts : counts.flatMap(countUpTo);
}

/** The words before a duration that is not the length of one of the step's timers. */
const UNTIMED = [
  // The time since a message, which is no timer's origin.
  'at least ',
  'no activity in [^.]* for ',
  'from any server for ',
  // A lease, which the node counts from its request or does not time yet.
  'for the next ',
  'TTL of ',
  'every session timer to ',
];

const DURATION = String.raw`(?<n>[\d.,]+\s(?:ms|s|min))\b`;

/** The durations that no card shows exactly, by the words before them. */
const DERIVED_DURATIONS = {
  raftLease: {
    before: 'valid for another ',
    read: (screen) => listRoundedTimers(screen, (us) => (us < 20_000 ? 1 : 1000)),
  },
  renewDeadline: {
    before: 'will step down in ',
    read: (screen) => listRoundedTimers(screen, (us) => (us < 1_000_000 ? 1000 : 100_000)),
  },
  // A node keeps these as deadlines in its state, and sets no timer of that length.
  sessionTimeout: {
    before: 'is silent for |every session timeout to ',
    read: (screen) => readSetting(screen, 'sessionTimeoutUs'),
  },
  lockDelay: {
    before: 'has ended, so s\\d+ starts a lock-delay of ',
    read: (screen) => readSetting(screen, 'lockDelayUs'),
  },
  leaseDuration: {
    before: 'seen no renewal for ',
    read: (screen) => readSetting(screen, 'leaseUs'),
  },
  ttl: {
    before: 'grants (?:a lease|leases), valid for ',
    read: (screen) => readSetting(screen, 'ttlUs', 'ttlLeastUs'),
  },
} satisfies { readonly [name: string]: Pick<Quantity, 'read'> & { readonly before: string } };

const NOT_ON_CARDS = [...UNTIMED, ...Object.values(DERIVED_DURATIONS).map(({ before }) => before)];

const QUANTITIES: { readonly [name: string]: Quantity } = {
  badge: {
    // The term of a log entry, of a pre-vote, or that another node reports is not the node's.
    pattern:
      /(?<!from |not |\(|vs\. |starting |pre-vote.*|it accepted.* in |Nack.*(?:reporting|promised) )\b(?<word>term|ballot|epoch|round|phase) (?<n>\d+)/g,
    read: (screen, { word }) => readBadges(screen, word!),
  },
  message: {
    pattern: /\b(?<type>[A-Z]\w+)\((?<n>\d+)\)/g,
    read: (screen, { type }) =>
      listNumbers(listMessageNames(screen).filter((name) => name.startsWith(`${type}(`))),
  },
  carried: {
    pattern: /\b(?:ID|wave|probe|number|maximum|invoice) (?<n>\d+)\b(?! hop)/g,
    read: (screen) =>
      listMessageNames(screen).some((name) => name.includes('('))
        ? listNumbers([
            ...listCardValues(screen),
            ...listActors(screen).map(({ plate }) => plate?.text),
          ])
        : [],
  },
  index: {
    pattern: /\b(?:appends|stores) [^;]* (?:at|up to) index (?<n>\d+)/g,
    read: (screen) => listChanges(screen, /^logEnd$/),
  },
  commit: {
    pattern:
      /(?:entries up to index|commits up to entry|^Entry|so entry) (?<n>\d+)(?= are committed| is stored| is committed|[.,])/g,
    read: (screen) => listChanges(screen, /^logCommitted$/),
  },
  overwritten: {
    pattern: /deletes its conflicting entries from index (?<n>\d+)/g,
    read: (screen) => listChanges(screen, /^logOverwritten$/),
  },
  next: {
    pattern: /retries from index (?<n>\d+)/g,
    read: (screen) => listChanges(screen, /^Next entry for/),
  },
  confirmed: {
    pattern: /has acknowledged \S+ entries up to index (?<n>\d+)/g,
    read: (screen) => listChanges(screen, /^Confirmed by/),
  },
  held: {
    pattern: /already has (?:entry|the entries up to index) (?<n>\d+)/g,
    read: (screen) => listLogs(screen).flatMap(({ lastIndex }) => countUpTo(lastIndex)),
  },
  missing: {
    pattern: /has no entry at index (?<n>\d+)/g,
    read: (screen) => {
      const [own] = listLogs(screen);
      const sent = listLogs(screen, 'senders').flatMap(({ lastIndex }) => countUpTo(lastIndex));
      return own ? sent.filter((index) => index > own.lastIndex) : [];
    },
  },
  entryTerm: {
    pattern: /(?:its entry|at index) (?<n>\d+ (?:is from|in) term \d+)/g,
    read: (screen) =>
      listLogs(screen).flatMap((log) =>
        countUpTo(log.lastIndex).map((index) => `${index} ${log.getEntry(index)?.term}`),
      ),
  },
  expectedTerm: {
    pattern: /its entry (?<index>\d+) is from term \d+, not term (?<n>\d+)/g,
    read: (screen, { index }) =>
      listLogs(screen, 'senders').flatMap((log) => log.getEntry(Number(index))?.term ?? []),
  },
  lastEntry: {
    pattern: /\b(?<n>term \d+, index \d+)/g,
    read: (screen) => listAnswers(screen, /\(\d+, \d+\)/g),
  },
  ownTerm: {
    pattern: /(?:commits one from term|higher term \()\s?(?<n>\d+)/g,
    read: (screen) => readBadges(screen, 'term'),
  },
  recovered: {
    pattern: /recovers term [^.]* (?<n>\d+) log entr/g,
    read: (screen) => listLogs(screen).map(({ lastIndex }) => lastIndex),
  },
  snapshot: {
    pattern: /snapshot(?:, which covers the log)? up to index (?<n>\d+)/g,
    read: (screen) => listLogs(screen).map(({ snapshotIndex }) => snapshotIndex),
  },
  slot: {
    pattern: /\baccepts? (?:[^;]* for )?slot (?<n>\d+)/g,
    read: (screen) => listChanges(screen, /^logEnd$/),
  },
  record: {
    pattern: /\b(?:owns znode|has key|resourceVersion) (?<n>\d+)/g,
    read: (screen) => listNumbers([...listRecordTexts(screen), ...listCardValues(screen)]),
  },
  copies: {
    pattern: /\((?<n>\d+) of \d+\) has (?<verb>stored|confirmed) (?<write>[^,]+)/g,
    read: (screen, { verb, write }) => readCopies(screen, verb!, write!),
  },
  needed: {
    pattern: /needs? (?:a majority: )?(?<n>\d+)(?: votes| of|\))/g,
    read: (screen) => listTallies(screen).map(({ need }) => need),
  },
  votes: {
    pattern:
      /(?:\bvotes and has (?:counted (?:only )?)?|\(ha(?:s|ve) )(?<n>\d+)(?: so far|, need)/g,
    read: (screen) => listTallies(screen).map(({ have }) => have),
  },
  majority: {
    pattern: /(?:with|has a majority,) (?<n>\d+ of \d+) votes/g,
    read: (screen) => listAnswers(screen, /^\d+ of \d+$/g),
  },
  counted: {
    pattern: /(?:pre-votes and has only |^(?:With )?)(?<n>\d+) (?:so far|of \d+ servers)/g,
    read: (screen) => listChanges(screen, /^(?:Pre-votes|Matching votes|Servers )/),
  },
  actors: {
    pattern: /^(?<n>\d+) (?:nodes|servers|clients) [^;]*$/g,
    read: ({ cards }) => [
      new Set(cards.map(({ node, received }) => node ?? received?.copies[0]?.to)).size,
    ],
  },
  agreeing: {
    pattern: /(?<leader>\w+) is the leader[^.]*, and (?<n>\d+) of \d+ nodes agree/g,
    read: ({ scene }, { leader }) => [
      scene.nodes.filter(({ up, candidate, belief }) => up && candidate && belief === leader)
        .length,
    ],
  },
  receiver: {
    pattern: /\b(?:sends|forwards) (?<type>[A-Z]\w+)\S* to n(?<n>\d+)/g,
    read: ({ cards }, { type }) =>
      cards
        .flatMap(({ sent }) => sent.filter(({ name }) => name.startsWith(type!)))
        .flatMap(({ copies }) => copies.map(({ to }) => to.slice(1))),
  },
  followed: {
    pattern:
      /(?<!not )\b(?<already>already )?(?:follows?|trusts?|sees? that|learns from s1 that|find) n(?<n>\d+)\b(?![^.]*then)/g,
    read: (screen, { already }) =>
      [
        ...listActors(screen).map(({ belief }) => belief),
        // A node may change its leader twice in one step.
        ...screen.cards.map(({ changes }) => changes.find(({ what }) => what === 'leader')?.after),
        // It may also hear from its leader, and then leave that leader.
        ...screen.cards.map(({ changes }) =>
          already ? changes.find(({ what }) => what === 'leader')?.before : null,
        ),
      ].flatMap((id) => id?.slice(1) ?? []),
  },
  duration: {
    pattern: new RegExp(
      `(?<![\\d.,]|${NOT_ON_CARDS.join('|')})${DURATION}(?! on its own clock)`,
      'g',
    ),
    read: listDurations,
  },
  localWait: { pattern: new RegExp(`${DURATION} on its own clock`, 'g'), read: listLocalWaits },
  ...Object.fromEntries(
    Object.entries(DERIVED_DURATIONS).map(([name, { before, read }]) => [
      name,
      { pattern: new RegExp(`(?:${before})${DURATION}`, 'g'), read },
    ]),
  ),
};

const EVENTS = 500;
const STEPS = 80;

async function listScreens(scenario: object, visit: (screen: Screen) => void): Promise<void> {
  const run = await openScenarioDocument(scenario);
  const { say, words } = createExportTextFormatter(run);
  const view = createTestViewOptions({ width: 1400, height: 800, words, resting: { of: 'step' } });
  const cache = createStageSceneCache();
  run.seekEvent(EVENTS);
  for (const { events, until, isCommand } of listSteps(run).slice(0, STEPS)) {
    if (isCommand) continue;
    run.seekEvent(until);
    const caption = formatCaptionText(run, getCurrentCaption(run, false, 'auto')!, say, Infinity);
    const cards = events.map((event) => buildCard(run, event));
    let scene: StageScene | undefined;
    visit({
      run,
      caption,
      cards,
      // Most captions need only the cards.
      get scene() {
        return (scene ??= buildStageScene(run, view, cache));
      },
    });
  }
}

/** Keeps the numbers of a value, and the unit of a duration. */
const normalize = (value: unknown): string =>
  (String(value).match(/\d+(?:,\d{3})*(?:\.\d+)?|(?<=\s)(?:ms|s|min)$/g) ?? [])
    .map((part) => part.replace(/^0+(?=\d)/, ''))
    .join(' ');

/** `change` plants a fault in the captions. */
async function compareNumbers(scenarios: readonly object[], change = (text: string) => text) {
  const wrong: string[] = [];
  const compared: string[] = [];
  for (const [at, scenario] of scenarios.entries())
    await listScreens(scenario, (screen) => {
      const caption = change(screen.caption);
      for (const [name, { pattern, read }] of Object.entries(QUANTITIES))
        for (const { groups = {} } of caption.matchAll(pattern)) {
          const shown = read(screen, groups).map(normalize);
          if (shown.length === 0) continue;
          compared.push(name);
          if (!shown.includes(normalize(groups['n'])))
            wrong.push(
              `Run ${at}, ${name} ${groups['n']} beside ${[...new Set(shown)].join()}: ${caption}`,
            );
        }
    });
  return { wrong, compared };
}

const raiseNumbers = (text: string): string =>
  text.replaceAll(/(?<![a-z\d])\d+/gi, (number) => String(Number(number) + 1000));

async function expectEqualNumbers(scenarios: readonly object[]): Promise<void> {
  const { wrong, compared } = await compareNumbers(scenarios);
  expect(wrong).toEqual([]);
  expect(compared).not.toEqual([]);
}

const LOG_QUANTITIES = ['overwritten', 'next', 'missing', 'entryTerm', 'lastEntry', 'recovered'];

const loadLogScenarios = async (): Promise<readonly object[]> =>
  (await loadScenarioLibrary())
    .filter(({ id }) => /^raft\/(?:figure|log|snapshot|restart)/.test(id))
    .map((entry) => {
      const loaded = entry.load();
      if (!loaded.ok) throw new Error(`${entry.id} does not load`);
      return loaded.value.scenario;
    });

describe('a caption has the numbers of the cards beside it', async () => {
  const variants = await loadAllAlgorithmVariants();

  function generateScenario(name: string, seed: number): object {
    const { algorithm, base } = variants.find((one) => one.name === name)!;
    const variant = { ...algorithm, variantNames: Object.values(base.params) };
    return generateFuzzTrial(variant, `numbers-${seed}`).scenario;
  }

  it.each(variants)('$name', ({ name }) =>
    expectEqualNumbers(listSeeds(6).map((seed) => generateScenario(name, seed))),
  );

  it.each([
    ['localWait', 'raft', 575_793_675, /\d+(?=\.\d\sms on its own clock)/g],
    ['raftLease', 'raft', 575_793_684, /(?<=for another )\d+/g],
    ['followed', 'bully textbook', 575_793_676, /(?<=already follows n)10(?=; n7)/g],
    ['duration', 'paxos single', 575_793_675, /(?<=the value within )\d+/g],
    ['sessionTimeout', 'zookeeper herd', 575_793_677, /(?<=silent for |timeout to )\d+/g],
    ['votes', 'chubby', 575_793_692, /(?<=\(has )3(?=, needs 6)/g],
    ['lockDelay', 'consul', 575_793_685, /(?<=lock-delay of \d,)\d+/g],
    ['renewDeadline', 'kubernetes', 575_793_676, /(?<=step down in \d\.)\d/g],
    ['leaseDuration', 'kubernetes', 575_793_687, /(?<=no renewal for )\d+/g],
    ['ttl', 'etcd single-key', 575_793_688, /(?<=valid for \d,)\d+/g],
  ])('a rare case, but not if it is off by one: %s', async (quantity, name, seed, planted) => {
    const scenarios = [generateScenario(name, seed)];
    await expectEqualNumbers(scenarios);
    const { wrong } = await compareNumbers(scenarios, (text) =>
      text.replaceAll(planted, (number) => String(Number(number) + 1)),
    );
    expect(wrong).toContainEqual(expect.stringContaining(`, ${quantity} `));
  });

  it.each(['payments', 'orchestrator', 'register'])('%s', async (kind) => {
    const commands = [{ atMs: 700, do: 'partition', groups: [['leader'], ['rest']] }];
    await expectEqualNumbers(
      listSeeds(2).map((seed) => ({
        algorithm: 'raft',
        nodes: 3,
        seed: String(seed),
        workload: { kind },
        commands,
      })),
    );
  });

  const write = {
    algorithm: 'raft',
    initial: { leader: 'n1' },
    nodes: 5,
    network: { delayMs: 10 },
    commands: [{ atMs: 5, do: 'request', node: 'n1', op: { put: ['x', '1'] } }],
  };

  it('a write that all servers store at once', () => expectEqualNumbers([write]));

  it('logs that conflict, lag or survive a restart', async () => {
    const { wrong, compared } = await compareNumbers(await loadLogScenarios());
    expect(wrong).toEqual([]);
    expect([...new Set(compared)]).toEqual(expect.arrayContaining(LOG_QUANTITIES));
  });

  it.each([
    ['confirmed', { initial: { leader: 'n1', logs: { n1: Array(100).fill(1) } } }],
    [
      'snapshot',
      {
        params: { snapshotAfter: 1 },
        initial: { leader: 'n1', down: ['n5'] },
        commands: [...write.commands, { atMs: 40, do: 'restart', node: 'n5' }],
      },
    ],
  ])('a follower that catches up: %s', async (name, changes) => {
    const { wrong, compared } = await compareNumbers([{ ...write, ...changes }]);
    expect(wrong).toEqual([]);
    expect(compared).toContain(name);
  });

  it('but not if a duration, a term or an index is off by one', async () => {
    const planted = /(?<=from term |not term |index )\d+|\d+(?=(?:\.\d)?\sms)/g;
    const { wrong } = await compareNumbers(await loadLogScenarios(), (text) =>
      text.replaceAll(planted, (number) => String(Number(number) + 1)),
    );
    for (const name of [
      'duration',
      'entryTerm',
      'expectedTerm',
      'lastEntry',
      'overwritten',
      'next',
    ])
      expect(wrong).toContainEqual(expect.stringContaining(`, ${name} `));
  });

  it('but not if it calls confirmations copies, or has other numbers', async () => {
    const stored = await compareNumbers([write], (text) =>
      text.replace('has confirmed', 'has stored'),
    );
    expect(stored.wrong).toEqual([expect.stringContaining('copies 3 beside 5')]);
    const raised = await compareNumbers([write], raiseNumbers);
    expect(raised.wrong.length).toBeGreaterThan(0);
    expect(raised.wrong).toHaveLength(raised.compared.length);
  });
});
