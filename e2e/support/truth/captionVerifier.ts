/**
 * Checks the page's captions in two steps. The text must be that of the phrases which a session in
 * Node.js gives, and their keys and values must pass the narration unit tests' checks.
 */
import type { TranslatablePhrase } from '../../../src/engine/protocol';
import { initialPageTexts } from '../../../src/i18n/en/initialPage';
import { describeClusterState } from '../../../src/narration/cluster-status/clusterStateCaptions';
import {
  describeStatus,
  findStepOfLastEvent,
  formatCaptionText,
  getCurrentCaption,
} from '../../../src/narration/captions/currentCaption';
import { getKeyEventCaption } from '../../../src/narration/captions/keyEventCaption';
import type { Caption } from '../../../src/narration/captions/runStepCaption';
import { iterateImportantSteps } from '../../../src/narration/steps/importantSteps';
import { getKeyEvents } from '../../../src/narration/key-events/keyEventList';
import { describeLeadershipObstacle } from '../../../src/narration/cluster-status/leadershipObstacleCaptions';
import { explainSoleLeader } from '../../../src/narration/cluster-status/explainLeadershipStatus';
import {
  describeOutcome,
  formatOutcomeText,
} from '../../../src/narration/outcomes/describeOutcome';
import { listOutcomes } from '../../../src/narration/outcomes/findOutcomes';
import { findStepEvent } from '../../../src/narration/steps/stepEvents';
import { getRunEndUs } from '../../../src/scenario/editing/commandTimeShift';
import { formatPhrase } from '../../../src/narration/phraseFormat';
import { describeEvent } from '../../../src/narration/captions/stepCaptions';
import { findWhyRunIsStuck } from '../../../src/narration/cluster-status/stuckClusterDetection';
import type { CaptionChecker } from '../../../src/narration/testing/captionChecker';
import { createTestTranslator } from '../../../src/narration/testing/testTranslator';
import { loadProperties } from '../../../src/properties/registry';
import { loadAlgorithmWithWorkload } from '../../../src/scenario/loadWorkload';
import type { Scenario } from '../../../src/scenario/types';
import { createSession } from '../../../src/session/createSession';
import type { Session } from '../../../src/session/types';
import type { PageSnapshot } from './capturePageSnapshot';

/** Times are displayed to a tenth of a millisecond. */
const TIME_TOLERANCE_US = 51;
/** The caption's length limit in a wide window. */
const MAX_CHARS = 176;
/** Later captions are only compared as text, because the checks keep every state of the run. */
const MAX_CHECKED_EVENTS = 3000;

/** A text that the page may show, made of phrases about the events from `from` up to `until`. */
interface ExpectedCaption {
  readonly text: string;
  readonly phrases: readonly (TranslatablePhrase | null | undefined)[];
  readonly from: number;
  readonly until: number;
}

const normalize = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

export class CaptionVerifier {
  private checker: CaptionChecker | null = null;
  private readonly say: (phrase: TranslatablePhrase) => string;

  private constructor(
    private readonly session: Session,
    private readonly createChecker: () => CaptionChecker,
  ) {
    const texts = session.algorithm.presentation.texts.en;
    this.say = (phrase) => formatPhrase(phrase, createTestTranslator(texts));
  }

  static async of(scenario: Scenario): Promise<CaptionVerifier> {
    const workload = scenario.workload?.kind;
    const algorithm = await loadAlgorithmWithWorkload(scenario.algorithm, workload);
    if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
    const properties = await loadProperties(scenario.algorithm, workload);
    // This module loads the checks of every algorithm, which listing the tests does not need.
    const { CaptionChecker } = await import('../../../src/narration/testing/captionChecker');
    return new CaptionVerifier(
      createSession(scenario, algorithm, 0, () => properties),
      () => new CaptionChecker(scenario, algorithm),
    );
  }

  /** Returns the errors in the caption and the card of a paused page. */
  findErrors({ event, us, caption, marks }: PageSnapshot): readonly string[] {
    const events = Number(event.replaceAll(/\D/g, ''));
    if (events === 0) return [];
    this.seek(events, us);
    const text = caption.text.replace(` ${initialPageTexts['caption.start']}`, '');
    const [outcome, status = this.describeStep(events - 1)] = this.describeOutcome(events, us);
    const captions = outcome ? [outcome] : this.listPausedCaptions(events);
    const card = marks.card === '' ? [] : this.verify(marks.card, [status]);
    return [
      ...this.verify(text, captions).map((error) => `caption: ${error}`),
      ...card.map((error) => `card: ${error}`),
    ];
  }

  /** Returns the caption and the card of the outcome at the playhead, if there is one. Unit tests check its words. */
  private describeOutcome(events: number, us: number): readonly ExpectedCaption[] {
    const { session, say } = this;
    const lastUs = session.trace.timeUs(events - 1);
    const isAfterLastStep =
      lastUs === getRunEndUs(session.scenario) && findStepEvent(session, events - 1, 1) < 0;
    if (us <= lastUs + TIME_TOLERANCE_US && !isAfterLastStep) return [];
    session.computeTo(us + TIME_TOLERANCE_US, Infinity);
    const outcome = listOutcomes(session, events, events)[0];
    if (outcome === undefined || outcome.us > us + TIME_TOLERANCE_US) return [];
    const text = formatOutcomeText(describeOutcome(session, outcome, say), MAX_CHARS);
    return [
      { text, phrases: [], from: events - 1, until: events },
      this.describe(explainSoleLeader(session) ?? describeStatus(session).phrase, events),
    ];
  }

  /**
   * Returns the errors in a caption shown during playback, after `events` events and at about `us`.
   * `whenUs` is the time beside the caption, or null if it describes the present.
   */
  findPlaybackErrors(
    text: string,
    events: number,
    us: number,
    whenUs: number | null,
  ): readonly string[] {
    return events === 0 ? [] : this.verify(text, this.listPlaybackCaptions(events, us, whenUs));
  }

  private *listPlaybackCaptions(
    events: number,
    us: number,
    whenUs: number | null,
  ): Iterable<ExpectedCaption> {
    const { session } = this;
    this.seek(events, us);
    const isThen = (at: number): boolean =>
      Math.abs(at - (whenUs ?? -Infinity)) <= TIME_TOLERANCE_US;
    for (const keyEvent of getKeyEvents(session).all) {
      if (!isThen(keyEvent.us) || keyEvent.event > events) continue;
      const { phrase, more } = getKeyEventCaption(session, keyEvent);
      const caption = { phrase, more, us, keyEvent };
      const text = formatCaptionText(session, caption, this.say, MAX_CHARS);
      yield { text, phrases: [phrase, more], from: keyEvent.event, until: keyEvent.until };
    }
    for (const { caption, first, event } of iterateImportantSteps(session, events, -1))
      if (isThen(caption.us ?? -1)) yield this.describeCaption(caption, first, event);
    for (let event = 0; event < events; event++)
      if (isThen(session.trace.timeUs(event))) yield this.describeStep(event);
    // A countdown depends on the exact time, which the page has rounded.
    for (const offsetUs of [0, -TIME_TOLERANCE_US, TIME_TOLERANCE_US]) {
      const atUs = Math.max(0, (whenUs ?? us) + offsetUs);
      const until = whenUs === null ? events : Math.min(events, session.trace.countAt(atUs));
      this.seek(until, atUs);
      const phrase =
        findWhyRunIsStuck(session)?.phrase ??
        describeLeadershipObstacle(session) ??
        describeClusterState(session, session.playhead.us);
      yield this.describe(phrase, until);
    }
  }

  /** Moves to the time closest to `us` at which exactly `events` events have happened. */
  private seek(events: number, us: number): void {
    this.session.seekUs(us);
    if (this.session.playhead.event !== events) this.session.seekEvent(events);
  }

  private describe(phrase: TranslatablePhrase, until: number): ExpectedCaption {
    return { text: this.say(phrase), phrases: [phrase], from: Math.max(0, until - 1), until };
  }

  private describeStep(event: number): ExpectedCaption {
    return this.describe(describeEvent(this.session, event), event + 1);
  }

  private describeCaption(caption: Caption, from: number, until: number): ExpectedCaption {
    const text = formatCaptionText(this.session, caption, this.say, MAX_CHARS);
    return { text, phrases: [caption.phrase, caption.more, caption.brief], from, until };
  }

  /** In a stuck run, a step may tell its news instead of the reason. */
  private *listPausedCaptions(events: number): Iterable<ExpectedCaption> {
    const { session } = this;
    const stuck = findWhyRunIsStuck(session);
    const step = findStepOfLastEvent(session);
    if (stuck !== null) yield this.describe(stuck.phrase, events);
    if (stuck !== null && step?.us !== session.playhead.us) return;
    const caption = getCurrentCaption(session, false, 'auto')!;
    yield this.describeCaption(caption, caption.merged?.[0] ?? events - 1, events);
  }

  private verify(shown: string, captions: Iterable<ExpectedCaption>): readonly string[] {
    const texts = new Set<string>();
    for (const { text, phrases, from, until } of captions) {
      texts.add(text);
      if (normalize(text) !== shown) continue;
      if (until > MAX_CHECKED_EVENTS) return [];
      return phrases.flatMap((phrase) => (phrase ? this.check(phrase, from, until) : []));
    }
    return [`“${shown}” should be “${[...texts].join('” or “')}”`];
  }

  /** A step's own caption is checked against that step, even as a part of a key event. */
  private check(phrase: TranslatablePhrase, from: number, until: number): readonly string[] {
    const json = JSON.stringify(phrase);
    for (let event = from; event < until; event++) {
      if (JSON.stringify(describeEvent(this.session, event)) !== json) continue;
      const checker = this.runTo(event + 1);
      return checker.check(phrase, event, event + 1, checker.run.step(event)).wrong;
    }
    return this.runTo(until).check(phrase, from, until, null).wrong;
  }

  private runTo(events: number): CaptionChecker {
    if (this.checker === null || this.checker.run.trace.length > events)
      this.checker = this.createChecker();
    const { kernel } = this.checker.run;
    while (kernel.events < events && kernel.step());
    return this.checker;
  }
}
