/** Decides which important steps playback tells, and how long it waits at each. */
import type { Caption } from '../../../narration/captions/runStepCaption';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import type { KeyEvent } from '../../../narration/key-events/keyEvent';
import {
  draftCaptionText,
  getReadingTimeMs,
  getSkimmingTimeMs,
  shouldWaitForCaption,
} from '../../../narration/pacing/captionReadingTime';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { ImportantStep } from '../../../narration/steps/importantSteps';
import type { News } from '../../../narration/steps/news';
import type { RunView } from '../../../session/types';
import type { RunStores } from '../stores/createRunStores';
import type { Audience, GuideReader } from '../stores/guideTypes';

/** Even a short caption needs the time to find its nodes in the picture. */
const MIN_STEP_MS = 2500;
/** The picture stands still for this long at a main step. The rest of its caption is read while its messages travel. */
const STILL_MS = 1000;
const MIN_OUTCOME_MS = 1500;
/** How long a main step's caption stays once it has been read, so that no other flashes up before the next step. */
const LINGER_MS = 5000;

export interface StepTiming {
  /** The picture stands still for this long. */
  readonly waitMs: number;
  /** The reading time that is left once the run moves on. */
  readonly unreadMs: number;
  /** The caption then stays for this long, unless another step comes first. */
  readonly heldMs: number;
}

/** Returns null if playback does not wait: at a chosen speed, in rounds, or without captions. */
export function findAudience(
  run: RunView,
  { player }: RunStores,
  guide: GuideReader,
): Audience | null {
  const { pace } = player.getState();
  const { audience, isSilent } = guide.getState();
  if (hasRounds(run) || isSilent) return null;
  const isAuthorsPace = audience !== 'user' && pace === run.scenario.view?.pace;
  return pace === 'auto' || isAuthorsPace ? audience : null;
}

/** `previous` is the key event of the last step that was told. */
export function shouldTell(
  { scenario }: RunView,
  { importance, keyEvent }: News,
  audience: Audience,
  previous: KeyEvent | null,
  guide: GuideReader,
): boolean {
  // A lesson, or a highlight with steps, explains the algorithm in its own words.
  const isExplained = guide.getState().ownsRun || scenario.point?.steps !== undefined;
  if (importance === 'main' && !isExplained) return true;
  if (audience === 'user') return importance === 'fault' || importance === 'outcome';
  return keyEvent !== null && shouldWaitForCaption(keyEvent, previous);
}

function getSpokenMs(
  run: RunView,
  caption: Caption,
  audience: Audience,
  guide: GuideReader,
): number {
  // A student who has answered is waiting for the result, and gets an explanation afterward.
  const isSilent = audience === 'student' && guide.getState().answered;
  return getReadingTimeMs(draftCaptionText(run, caption), isSilent ? 'silent' : 'aloud');
}

export function timeStep(
  run: RunView,
  { caption, importance }: ImportantStep,
  audience: Audience,
  guide: GuideReader,
): StepTiming {
  if (audience !== 'user')
    return {
      waitMs: getSpokenMs(run, caption, audience, guide),
      unreadMs: 0,
      heldMs: MIN_STEP_MS,
    };
  // The explanation of a stuck run hides every other caption.
  if (findWhyRunIsStuck(run) !== null) return { waitMs: 0, unreadMs: 0, heldMs: 0 };
  const readingMs = getSkimmingTimeMs(run, caption);
  if (importance === 'main') {
    const unreadMs = Math.max(MIN_STEP_MS, readingMs) - STILL_MS;
    return { waitMs: STILL_MS, unreadMs, heldMs: unreadMs + LINGER_MS };
  }
  // The effect of a fault or of a new leader is best seen in motion.
  const unreadMs = Math.max(MIN_OUTCOME_MS, readingMs);
  return { waitMs: 0, unreadMs, heldMs: Math.max(MIN_STEP_MS, unreadMs) };
}
