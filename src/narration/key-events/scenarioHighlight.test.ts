/**
 * Tests the event that each library scenario is meant to demonstrate. The event must happen, get a
 * caption that matches the cluster's state, and be a stop when navigating between key events.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { loadProperties } from '../../properties/registry';
import { algorithmRegistry } from '../../algorithms/registry';
import { isRequiredToHaveAllDocsAndTests } from '../../algorithms/testing/completeAlgorithms';
import { loadScenarioLibrary } from '../../scenario/library/scenarioLibrary';
import type { Scenario } from '../../scenario/types';
import { buildStageScene } from '../../drawing/buildScene';
import { createTestViewOptions } from '../../drawing/testing/fixtures';
import type { StageScene } from '../../drawing/types';
import { createSession } from '../../session/createSession';
import { findHighlightEvent } from '../../session/goals/findHighlightEvent';
import type { Session } from '../../session/types';
import type { KeyEvent } from './keyEvent';
import { getKeyEvents, scenarioHighlightHooks, HIGHLIGHT_PHRASE_KEY } from './keyEventList';
import { findMilestoneAfter, findMilestoneBefore } from '../steps/milestones';
import { getPlaybackCaption } from '../captions/playbackCaption';
import { enableScenarioHighlights } from './scenarioHighlight';
import { getCurrentCaption, formatCaptionText } from '../captions/currentCaption';
import { createTestTranslator } from '../testing/testTranslator';
import { formatPhrase } from '../phraseFormat';

enableScenarioHighlights(findHighlightEvent);

/**
 * True if the scenario need not highlight an event. Scenarios of fully supported algorithms and of
 * workloads must highlight one.
 */
const isOptional = (id: string): boolean =>
  algorithmRegistry.some(
    (entry) => id.startsWith(`${entry.id}/`) && !isRequiredToHaveAllDocsAndTests(entry.id),
  );

const all = (await loadScenarioLibrary()).filter(
  ({ id, point }) => point !== '' || !isOptional(id),
);

/** How long to play a scenario that has no end time. Every highlight occurs before this. */
const MAX_PLAY_MS = 15_000;

/**
 * How much longer to simulate after the highlighted event. It exceeds the time that any caption
 * stays on screen.
 */
const FOLLOW_UP_US = 2_500_000;

/**
 * Computes the run until the highlight occurs or the scenario ends. Returns the highlight's event,
 * or -1.
 */
function playToHighlight(session: Session): number {
  const endUs = (session.scenario.untilMs ?? MAX_PLAY_MS) * 1000;
  while (findHighlightEvent(session) < 0 && session.ended === null && session.frontier.us < endUs) {
    session.computeTo(Math.min(endUs, session.frontier.us + 200_000), Infinity);
  }
  return findHighlightEvent(session);
}

// The drawn state of the cluster, against which a caption's statements are checked.

interface SceneSnapshot {
  readonly scene: StageScene;
  /** The indexes of the rejection messages that this event sent or received. */
  readonly refusals: readonly number[];
}

const findSceneNode = ({ scene }: SceneSnapshot, id = '') =>
  scene.nodes.find((node) => node.id === id || `n${node.id}` === id);

/**
 * Returns true if the node is drawn with a crown, as the established leader or as a node that
 * believes it is the leader.
 */
function isCrowned(snapshot: SceneSnapshot, id?: string): boolean {
  const node = findSceneNode(snapshot, id);
  return node !== undefined && (node.glyph === 'crown' || node.seated);
}

/** In the lock service, the crown is the primary's, and a master has a mark of its own. */
const isMaster = (snapshot: SceneSnapshot, id?: string): boolean =>
  isCrowned(snapshot, id) || findSceneNode(snapshot, id)?.glyph === 'keeps';

const countCrowns = (snapshot: SceneSnapshot): number =>
  snapshot.scene.nodes.filter(({ id }) => isCrowned(snapshot, id)).length;

type ScenePredicate = (snapshot: SceneSnapshot, first?: string, second?: string) => boolean;

type Claim = readonly [words: RegExp, holds: ScenePredicate];

/**
 * Claims about the cluster state, which must hold for as long as the caption is shown. Capture
 * groups are node IDs.
 */
const STATE_CLAIMS: readonly Claim[] = [
  [/(n\d)(?:, which)?(?: alone)? (?:leads|is (?:still )?the leader)/g, isCrowned],
  [/(n\d)(?:, which)?(?: alone)? is (?:still )?the master/g, isMaster],
  [
    /(n\d) and (n\d) both believe they are the master/g,
    (snapshot, one, other) => isMaster(snapshot, one) && isMaster(snapshot, other),
  ],
  [/(n\d)(?: [^.\d]*?)? (?:becomes|is) the coordinator/g, isCrowned],
  [
    /(?:[Bb]oth )?(n\d) and (n\d) (?:are acting as|both remain) coordinator/g,
    (snapshot, one, other) => isCrowned(snapshot, one) && isCrowned(snapshot, other),
  ],
  [
    /(n\d) (?:has crashed|is down)/g,
    (snapshot, node) => findSceneNode(snapshot, node)?.up === false,
  ],
  [/(n\d) alone leads/g, (snapshot) => countCrowns(snapshot) === 1],
  [/(n\d) still believes (?:that it leads|it is the leader)/g, isCrowned],
  [
    /(n\d) and (n\d) both (?:(?:believe that they )?lead|believe they are the leader)/g,
    (snapshot, one, other) => isCrowned(snapshot, one) && isCrowned(snapshot, other),
  ],
  [/[Nn]obody leads|[Tt]here is no leader/g, (snapshot) => countCrowns(snapshot) === 0],
  [
    /[Tt]here is no master/g,
    (snapshot) =>
      !snapshot.scene.nodes.some(({ id }) => id.startsWith('n') && isMaster(snapshot, id)),
  ],
  [
    /([a-z]\d)(?:, which)? is (?:dead|down)/g,
    (snapshot, node) => findSceneNode(snapshot, node)?.up === false,
  ],
  [
    /(n\d) (?:is paused|sleeps)/g,
    (snapshot, node) => findSceneNode(snapshot, node)?.paused === true,
  ],
  [
    /(n\d) follows (n\d)/g,
    (snapshot, node, leader) => findSceneNode(snapshot, node)?.belief === leader,
  ],
  [/([a-z]\d)\b/g, (snapshot, node) => findSceneNode(snapshot, node) !== undefined],
];

/**
 * Checks for caption statements about what just happened. Each must be true of the cluster at the
 * time of the event.
 */
const EVENT_CLAIMS: readonly Claim[] = [
  [/(n\d) (?:takes the lead|becomes the leader)/g, isCrowned],
  [/takes over before n\d has stepped down/g, (snapshot) => countCrowns(snapshot) === 2],
  [/(n\d)[^.:,]* (?:steps down|stops leading)/g, (snapshot, node) => !isCrowned(snapshot, node)],
  [/takes over from (n\d)/g, (snapshot, node) => !isCrowned(snapshot, node)],
  [
    /(n\d) (?:turns|switches) to (n\d)/g,
    (snapshot, node, leader) => findSceneNode(snapshot, node)?.belief === leader,
  ],
  [/refuse[sd]?\b|rejects?\b/g, ({ refusals }) => refusals.length > 0],
];

/** Returns the statements in a caption that contradict the cluster's state. */
function findFalseClaims(
  sentence: string,
  snapshot: SceneSnapshot,
  claims: readonly Claim[] = [...STATE_CLAIMS, ...EVENT_CLAIMS],
): readonly string[] {
  // The patterns expect names, so "node 5" is read as "n5".
  const named = sentence.replace(/\bnode (?=\d)/gi, 'n');
  return claims.flatMap(([words, holds]) =>
    [...named.matchAll(words)]
      .filter(([, first, second]) => !holds(snapshot, first, second))
      .map(([claim]) => claim),
  );
}

/** Returns the claims that become false while the caption is still shown at Auto speed. */
function findFalseClaimsWhileShown(
  session: Session,
  keyEvent: KeyEvent,
  text: string,
): readonly string[] {
  const later = session.facts.filter(({ event }) => event >= keyEvent.until);
  for (const { event, us } of later) {
    if (getPlaybackCaption(session, us, 'auto').keyEvent?.event !== keyEvent.event) break;
    session.seekEvent(event + 1);
    const wrong = findFalseClaims(
      text,
      { scene: buildFullScene(session), refusals: [] },
      STATE_CLAIMS,
    );
    if (wrong.length > 0) return wrong;
  }
  return [];
}

const buildFullScene = (session: Session): StageScene =>
  buildStageScene(session, createTestViewOptions({ messages: 'all' }));

/**
 * Captures the cluster's current state and the rejection messages that the event sent or received.
 */
function captureScene(session: Session, event: number): SceneSnapshot {
  const { presentation } = session.algorithm;
  const isRefusal = (sent: number): boolean => {
    const message = session.message(sent);
    return presentation.messages[message.type]?.(message).shape === 'refusal';
  };
  const [first, end] = session.trace.event(event).sends;
  const sends = Array.from({ length: end - first }, (_, index) => first + index);
  const scene = buildFullScene(session);
  const drawn = scene.messages.filter(({ shape }) => shape === 'refusal').map(({ sent }) => sent);
  const received = session.trace.messageOf(event);
  const refusals = [
    ...sends.filter((sent) => isRefusal(sent) && drawn.includes(sent)),
    ...(received >= 0 && isRefusal(received) ? [received] : []),
  ];
  return { scene, refusals };
}

async function openScenario(id: string, change: Partial<Scenario> = {}): Promise<Session> {
  const loaded = all.find((entry) => entry.id === id)?.load();
  if (loaded?.ok !== true) throw new Error(`${id}: ${JSON.stringify(loaded)}`);
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  return createSession({ ...scenario, ...change }, algorithm);
}

describe('highlights of library scenarios', () => {
  it('defines a highlight for every scenario', () => {
    expect(all.filter(({ point }) => point === '').map(({ id }) => id)).toEqual([]);
  });

  it.each(all.map(({ id }) => id))('%s', async (id) => {
    const session = await openScenario(id);
    const event = playToHighlight(session);
    expect(event).toBeGreaterThanOrEqual(0);

    const keyEvent = getKeyEvents(session).all.findLast(
      ({ phrase }) => phrase.key === HIGHLIGHT_PHRASE_KEY,
    );
    expect(keyEvent).toBeDefined();
    const { us, until } = keyEvent!;
    expect(event).toBeLessThan(until);
    session.seekEvent(until);
    const { phrase } = getPlaybackCaption(session, us, 'auto');
    const text = formatPhrase(
      phrase,
      createTestTranslator(session.algorithm.presentation.texts.en),
    );
    expect(text).toBe(session.scenario.point?.say);
    expect(findFalseClaims(text, captureScene(session, event))).toEqual([]);

    session.computeTo(us + FOLLOW_UP_US, Infinity);
    expect(findFalseClaimsWhileShown(session, keyEvent!, text)).toEqual([]);

    expect(scenarioHighlightHooks.getPhrase?.(session, until)).toEqual(phrase);
    expect(findMilestoneAfter(session, until - 1)).toBe(until);
    expect(findMilestoneBefore(session, until + 1)).toBe(until);
  });
});

describe('a highlight', () => {
  it('does not carry over to the next scenario opened in the session', async () => {
    const session = await openScenario('bully/short-wait');
    const event = playToHighlight(session);
    expect(scenarioHighlightHooks.findReached?.(session, 0, Infinity)).toBeGreaterThan(event);
    const next = await openScenario('raft/old-leader');
    session.open(next.scenario, next.algorithm);
    session.seekEvent(event + 10);
    expect(scenarioHighlightHooks.findReached?.(session, 0, Infinity)).toBeNull();
  });

  it('is shown in full despite conflicting leaders and a short length limit', async () => {
    const session = await openScenario('bully/original-split');
    session.seekEvent(playToHighlight(session) + 1);
    const words = createTestTranslator(session.algorithm.presentation.texts.en);
    const caption = getCurrentCaption(session, false, 'auto')!;
    expect(formatCaptionText(session, caption, (one) => formatPhrase(one, words), 100)).toBe(
      session.scenario.point?.say,
    );
  });
});

describe('the highlight checks', () => {
  it('detect a highlight that never happens', async () => {
    const faultFree = await openScenario('raft/old-leader', { commands: [] });
    expect(playToHighlight(faultFree)).toBe(-1);
  });

  it('detect a claim that becomes false while it is shown', async () => {
    const session = await openScenario('bully/short-wait');
    playToHighlight(session);
    session.computeTo(FOLLOW_UP_US, Infinity);
    const keyEvent = getKeyEvents(session).all.find(
      ({ phrase }) => phrase.key === HIGHLIGHT_PHRASE_KEY,
    );
    expect(findFalseClaimsWhileShown(session, keyEvent!, 'n3 and n4 both lead')).toEqual([
      'n3 and n4 both lead',
    ]);
  });

  it('reject a false example of every claim', async () => {
    const session = await openScenario('bully/slow-answer');
    const event = playToHighlight(session);
    session.seekEvent(event + 1);
    const snapshot = captureScene(session, event);
    const wrong = [
      'n1 leads',
      'n3 alone leads',
      'n1 still believes that it leads',
      'n1 and n3 both lead',
      'n3 steps down',
      'takes over from n3',
      'n1 becomes the coordinator',
      'n1 and n3 are acting as coordinator',
      'n4 has crashed',
      'Nobody leads',
      'n4 is dead',
      'n4 is paused',
      'n1 follows n2',
      'refuses',
      'n9',
      'n1 takes the lead',
      'n1 turns to n2',
      'n1 is the master',
      'n1 and n3 both believe they are the master',
      'There is no master',
    ];
    expect(wrong.filter((sentence) => findFalseClaims(sentence, snapshot).length === 0)).toEqual(
      [],
    );
    // Every check but one must fail here. The statement that two leaders overlap can be falsified
    // only with a different run.
    expect(wrong).toHaveLength(STATE_CLAIMS.length + EVENT_CLAIMS.length - 1);
    const alone = await openScenario('bully/leader-crashes');
    const won = playToHighlight(alone);
    alone.seekEvent(won + 1);
    expect(
      findFalseClaims('takes over before n5 has stepped down', captureScene(alone, won)),
    ).toHaveLength(1);
    expect(findFalseClaims('n3 and n4 both lead, and n5 is dead', snapshot)).toEqual([]);
  });
});

describe('after a manual command', () => {
  it("the highlight stays a key event but uses the event's own sentence", async () => {
    const session = await openScenario('payments/fenced-bank');
    session.seekUs(900_000);
    session.act({ do: 'crash', node: 'u1' });
    const event = playToHighlight(session);
    const keyEvent = getKeyEvents(session).all.find(
      (one) => one.event <= event && event < one.until,
    );
    expect(keyEvent?.phrase.key).not.toBe(HIGHLIGHT_PHRASE_KEY);
    const text = formatPhrase(
      keyEvent!.phrase,
      createTestTranslator(session.algorithm.presentation.texts.en),
    );
    expect(text).toContain('rejects the Charge from n1');
  });

  it('a later command replaces the highlight in the caption', async () => {
    const session = await openScenario('payments/fenced-bank');
    session.seekEvent(playToHighlight(session) + 1);
    const { us } = session.playhead;
    expect(getPlaybackCaption(session, us, 100).phrase.key).toBe(HIGHLIGHT_PHRASE_KEY);
    session.act({ do: 'crash', node: 'n1' });
    expect(getPlaybackCaption(session, us, 100).keyEvent?.kind).toBe('crash');
  });
});
