/**
 * Tests the highlight of every library scenario: it happens, it appears in the playback caption,
 * key event navigation stops at it, and the scene matches its text.
 */
import { describe, expect, it } from 'vitest';
import { part } from '../lib/testing/amount';
import { loadProperties } from '../properties/registry';
import { registry } from '../algorithms/registry';
import { isComplete } from '../algorithms/testing/complete';
import { library } from '../scenario/library';
import { pointsOf } from '../scenario/points';
import type { Scenario } from '../scenario/types';
import { buildScene } from '../scene/buildScene';
import { viewOf } from '../scene/testing/runs';
import type { Scene } from '../scene/types';
import { createSession } from '../session/createSession';
import { pointEvent } from '../session/point';
import type { Session } from '../session/types';
import type { Beat } from './beat';
import { beatsOf, marking, POINT } from './beats';
import { captionAt } from './caption';
import { tellPoints } from './point';
import { captionNow, captionWords } from './spoken';
import { plainly } from './testing/plainly';
import { say } from './words';

tellPoints(pointEvent);

/** Highlights are optional, except for the scenarios of complete algorithms and of workloads. */
const isOptional = (id: string): boolean =>
  registry.some((entry) => id.startsWith(`${entry.id}/`) && !isComplete(entry.id));

const all = (await library()).filter(({ id, point }) => point !== '' || !isOptional(id));

/** How long to play a scenario that has no end time. Every highlight occurs before this. */
const FAR_MS = 15_000;

/** Longer than any caption stays on screen. */
const AFTERWARDS_US = 2_500_000;

/**
 * Computes the run until the highlight occurs or the scenario ends. Returns the highlight's event,
 * or -1.
 */
function playToPoint(session: Session): number {
  const endUs = (session.scenario.untilMs ?? FAR_MS) * 1000;
  while (pointEvent(session) < 0 && session.ended === null && session.frontier.us < endUs) {
    session.computeTo(Math.min(endUs, session.frontier.us + 200_000), Infinity);
  }
  return pointEvent(session);
}

/** Returns the playhead position after each move to the next or previous key event. */
function stops(first: number, step: (events: number) => Beat | null): readonly number[] {
  const places: number[] = [];
  for (let beat = step(first); beat !== null; beat = step(beat.until)) places.push(beat.until);
  return places;
}

// Claims that a sentence makes about the scene

interface Seen {
  readonly scene: Scene;
  /** Send indexes of the rejections that this event sent or received. */
  readonly refusals: readonly number[];
}

const nodeIn = ({ scene }: Seen, id = '') => scene.nodes.find((node) => node.id === id);

/**
 * Returns true if the node is drawn with a crown, as the established leader or as a node that
 * believes it is the leader.
 */
function isCrowned(seen: Seen, id?: string): boolean {
  const node = nodeIn(seen, id);
  return node !== undefined && (node.glyph === 'crown' || node.seated);
}

const crownsOf = (seen: Seen): number =>
  seen.scene.nodes.filter(({ id }) => isCrowned(seen, id)).length;

type Holds = (seen: Seen, first?: string, second?: string) => boolean;

type Claim = readonly [words: RegExp, holds: Holds];

/**
 * Claims about the cluster state, which must hold for as long as the caption is shown. Capture
 * groups are node IDs.
 */
const STATES: readonly Claim[] = [
  [/(n\d)(?:, which)?(?: alone)? (?:leads|is (?:still )?the (?:leader|master))/g, isCrowned],
  [/(n\d)(?: [^.\d]*?)? (?:becomes|is) the coordinator/g, isCrowned],
  [
    /(?:[Bb]oth )?(n\d) and (n\d) (?:are acting as|both remain) coordinator/g,
    (seen, one, other) => isCrowned(seen, one) && isCrowned(seen, other),
  ],
  [/(n\d) (?:has crashed|is down)/g, (seen, node) => nodeIn(seen, node)?.up === false],
  [/(n\d) alone leads/g, (seen) => crownsOf(seen) === 1],
  [/(n\d) still believes (?:that it leads|it is the leader)/g, isCrowned],
  [
    /(n\d) and (n\d) both (?:(?:believe that they )?lead|believe they are the (?:leader|master))/g,
    (seen, one, other) => isCrowned(seen, one) && isCrowned(seen, other),
  ],
  [/[Nn]obody leads|[Tt]here is no (?:leader|master)/g, (seen) => crownsOf(seen) === 0],
  [/([a-z]\d)(?:, which)? is (?:dead|down)/g, (seen, node) => nodeIn(seen, node)?.up === false],
  [/(n\d) (?:is paused|sleeps)/g, (seen, node) => nodeIn(seen, node)?.paused === true],
  [/(n\d) follows (n\d)/g, (seen, node, leader) => nodeIn(seen, node)?.belief === leader],
  [/([a-z]\d)\b/g, (seen, node) => nodeIn(seen, node) !== undefined],
];

/** Claims about what just happened, which must hold in the scene at that time. */
const EVENTS: readonly Claim[] = [
  [/(n\d) (?:takes the lead|becomes the leader)/g, isCrowned],
  [/takes over before n\d has stepped down/g, (seen) => crownsOf(seen) === 2],
  [/(n\d)[^.:,]* (?:steps down|stops leading)/g, (seen, node) => !isCrowned(seen, node)],
  [/takes over from (n\d)/g, (seen, node) => !isCrowned(seen, node)],
  [
    /(n\d) (?:turns|switches) to (n\d)/g,
    (seen, node, leader) => nodeIn(seen, node)?.belief === leader,
  ],
  [/refuse[sd]?\b|rejects?\b/g, ({ refusals }) => refusals.length > 0],
];

/** Returns the claims in a sentence that the scene contradicts. */
function lies(
  sentence: string,
  seen: Seen,
  claims: readonly Claim[] = [...STATES, ...EVENTS],
): readonly string[] {
  return claims.flatMap(([words, holds]) =>
    [...sentence.matchAll(words)]
      .filter(([, first, second]) => !holds(seen, first, second))
      .map(([claim]) => claim),
  );
}

/** Returns the claims that become false while the caption is still shown at Auto speed. */
function liesWhileTold(session: Session, beat: Beat, said: string): readonly string[] {
  const later = session.facts.filter(({ event }) => event >= beat.until);
  for (const { event, us } of later) {
    if (captionAt(session, us, 'auto').beat?.event !== beat.event) break;
    session.seekEvent(event + 1);
    const wrong = lies(said, { scene: sceneOf(session), refusals: [] }, STATES);
    if (wrong.length > 0) return wrong;
  }
  return [];
}

const sceneOf = (session: Session): Scene => buildScene(session, viewOf({ messages: 'all' }));

/** Captures the current scene and the rejections that the event sent or received. */
function seenAt(session: Session, event: number): Seen {
  const { face } = session.algorithm;
  const isRefusal = (sent: number): boolean => {
    const message = session.message(sent);
    return face.messages[message.type]?.(message).shape === 'refusal';
  };
  const [first, end] = session.trace.event(event).sends;
  const sends = Array.from({ length: end - first }, (_, index) => first + index);
  const scene = sceneOf(session);
  const drawn = scene.messages.filter(({ shape }) => shape === 'refusal').map(({ sent }) => sent);
  const received = session.trace.messageOf(event);
  const refusals = [
    ...sends.filter((sent) => isRefusal(sent) && drawn.includes(sent)),
    ...(received >= 0 && isRefusal(received) ? [received] : []),
  ];
  return { scene, refusals };
}

async function opened(id: string, change: Partial<Scenario> = {}): Promise<Session> {
  const loaded = all.find((entry) => entry.id === id)?.load();
  if (loaded?.ok !== true) throw new Error(`${id}: ${JSON.stringify(loaded)}`);
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  return createSession({ ...scenario, ...change }, algorithm);
}

describe("highlights of library scenarios", () => {
  it("defines a highlight for every scenario and for no unknown ones", () => {
    const ids = all.map(({ id }) => id);
    const owners = [...new Set(ids.map((id) => id.slice(0, id.indexOf('/'))))];
    const told = owners.flatMap((owner) =>
      Object.keys(pointsOf(owner)).map((example) => `${owner}/${example}`),
    );
    expect(new Set(told)).toEqual(new Set(ids));
  });

  it.each(part(all).map(({ id }) => id))('%s', async (id) => {
    const session = await opened(id);
    const event = playToPoint(session);
    expect(event).toBeGreaterThanOrEqual(0);

    const beat = beatsOf(session).all.find(({ phrase }) => phrase.key === POINT);
    expect(beat).toBeDefined();
    const { us, until } = beat!;
    expect(event).toBeLessThan(until);
    session.seekEvent(until);
    const { phrase } = captionAt(session, us, 'auto');
    const said = say(phrase, plainly(session.algorithm.face.texts.en));
    expect(said).toBe(session.scenario.point?.say);
    expect(lies(said, seenAt(session, event))).toEqual([]);

    session.computeTo(us + AFTERWARDS_US, Infinity);
    expect(liesWhileTold(session, beat!, said)).toEqual([]);

    const beats = beatsOf(session);
    expect(marking.said?.(session, until)).toEqual(phrase);
    expect(stops(0, (events) => beats.next(events))).toContain(until);
    expect(stops(session.trace.length + 1, (events) => beats.previous(events))).toContain(until);
  });
});

describe("a highlight", () => {
  it("does not carry over to the next scenario opened in the session", async () => {
    const session = await opened('bully/short-wait');
    const event = playToPoint(session);
    expect(marking.reached?.(session, 0, Infinity)).toBeGreaterThan(event);
    const next = await opened('raft/old-leader');
    session.open(next.scenario, next.algorithm);
    session.seekEvent(event + 10);
    expect(marking.reached?.(session, 0, Infinity)).toBeNull();
  });

  it("is shown in full despite conflicting leaders and a short length limit", async () => {
    const session = await opened('bully/original-split');
    session.seekEvent(playToPoint(session) + 1);
    const words = plainly(session.algorithm.face.texts.en);
    const spoken = captionNow(session, false, 'auto')!;
    expect(captionWords(session, spoken, (one) => say(one, words), 100)).toBe(
      session.scenario.point?.say,
    );
  });
});

describe("the highlight checks", () => {
  it("detect a highlight that never happens", async () => {
    const calm = await opened('raft/old-leader', { commands: [] });
    expect(playToPoint(calm)).toBe(-1);
  });

  it("detect a claim that becomes false while it is shown", async () => {
    const session = await opened('bully/short-wait');
    playToPoint(session);
    session.computeTo(AFTERWARDS_US, Infinity);
    const beat = beatsOf(session).all.find(({ phrase }) => phrase.key === POINT);
    expect(liesWhileTold(session, beat!, 'n3 and n4 both lead')).toEqual(['n3 and n4 both lead']);
  });

  it("reject a false example of every claim", async () => {
    const session = await opened('bully/slow-answer');
    const event = playToPoint(session);
    session.seekEvent(event + 1);
    const seen = seenAt(session, event);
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
    ];
    expect(wrong.filter((sentence) => lies(sentence, seen).length === 0)).toEqual([]);
    // The claim that two leaders overlap is false only in another run.
    expect(wrong).toHaveLength(STATES.length + EVENTS.length - 1);
    const alone = await opened('bully/leader-crashes');
    const won = playToPoint(alone);
    alone.seekEvent(won + 1);
    expect(lies('takes over before n5 has stepped down', seenAt(alone, won))).toHaveLength(1);
    expect(lies('n3 and n4 both lead, and n5 is dead', seen)).toEqual([]);
  });
});

describe("after a manual command", () => {
  it("the highlight stays a key event but uses the event's own sentence", async () => {
    const session = await opened('payments/fenced-bank');
    session.seekUs(900_000);
    session.act({ do: 'crash', node: 'u1' });
    const event = playToPoint(session);
    const beat = beatsOf(session).all.find((one) => one.event <= event && event < one.until);
    expect(beat?.phrase.key).not.toBe(POINT);
    const said = say(beat!.phrase, plainly(session.algorithm.face.texts.en));
    expect(said).toContain('rejects the Charge from n1');
  });

  it("a later command replaces the highlight in the caption", async () => {
    const session = await opened('payments/fenced-bank');
    session.seekEvent(playToPoint(session) + 1);
    const { us } = session.playhead;
    expect(captionAt(session, us, 100).phrase.key).toBe(POINT);
    session.act({ do: 'crash', node: 'n1' });
    expect(captionAt(session, us, 100).beat?.kind).toBe('crash');
  });
});
