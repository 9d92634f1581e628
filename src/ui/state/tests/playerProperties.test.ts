/**
 * Checks stepping and playback on seeded runs of every algorithm.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { listSeeds } from '../../../lib/testing/testDepth';
import { findMilestoneAfter } from '../../../narration/steps/milestones';
import { listOutcomes } from '../../../narration/outcomes/findOutcomes';
import { iterateListedSteps } from '../../../narration/outcomes/listedSteps';
import { getDetectionUs } from '../../../session/detectionTime';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../../session/testing/runScenarioDocument';
import type { Session } from '../../../session/types';
import { comparePositions } from '../../../measure/positions';
import { toPosition } from '../player/stepFinders';
import { playOnFakeClock } from '../testing/playOnFakeClock';

const PRESSES = 30;
const PLAYED_SECONDS = 40;

describe.each(await loadAllAlgorithmVariants())('$name', ({ base }) => {
  async function open(seed: number): Promise<Session> {
    const document = { ...base, nodes: 3 + (seed % 3), seed: `${seed}` };
    const healthy = await openScenarioDocument(document);
    const atMs = 40 + ((seed * 137) % 400);
    const { candidates } = healthy.world;
    const commands = [{ atMs, do: 'crash', node: candidates.at(-(seed % 2)) }];
    const untilMs = Math.min(5000, Math.ceil(atMs + getDetectionUs(healthy) / 500));
    return openScenarioDocument({ ...document, commands, untilMs });
  }

  it.each(listSeeds(1, 10))('moves by one step, and back undoes forward: seed %i', async (seed) => {
    const { session, controls } = playOnFakeClock(await open(seed));
    const seen = [session.playhead];
    const hasMoved = () => comparePositions(session.playhead, seen.at(-1)!) > 0;
    for (controls.storyForward(); hasMoved(); controls.storyForward())
      if (seen.push(session.playhead) > PRESSES) break;
    // Steps were found with little look-ahead, and must be those of the whole run.
    session.computeTo(Infinity, 20_000);
    const ends = [0, ...[...iterateListedSteps(session, 0, 1)].map(({ until }) => until)];
    const outcomes = listOutcomes(session).map(({ event, us }) => ({ event, us }));
    const stops = [...ends.map((end) => toPosition(session, end)), ...outcomes];
    expect(seen).toEqual(stops.sort(comparePositions).slice(0, PRESSES + 1));
    for (let at = findMilestoneAfter(session, 0); at !== null; at = findMilestoneAfter(session, at))
      expect(ends).toContain(at);
    for (const position of seen.toReversed()) {
      expect(session.playhead).toEqual(position);
      controls.storyBack();
    }
  });

  it.each(listSeeds(1, 10))('never plays backward: seed %i', async (seed) => {
    const { session, play } = playOnFakeClock(await open(seed));
    const backward: string[] = [];
    // Watching every call also finds a move that is undone within its frame.
    for (const name of ['advanceTo', 'seekUs', 'seekEvent', 'stepBack'] as const) {
      const move = session[name].bind(session) as (...values: number[]) => never;
      session[name] = (...values: number[]) => {
        const before = session.playhead;
        const result = move(...values);
        const { event, us } = session.playhead;
        if (event < before.event || us < before.us) backward.push(`${name} at ${before.us}`);
        return result;
      };
    }
    play(PLAYED_SECONDS);
    expect(backward).toEqual([]);
    expect(session.playhead.event).toBeGreaterThan(session.world.ids.length);
  });
});
