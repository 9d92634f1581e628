/** Derives the story of the explained property from the run, so that a share link shows the same steps. */
import type { TFunction } from 'i18next';
import { useLayoutEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { BugDescription, TranslatablePhrase } from '../../../engine/protocol';
import { explainViolation } from '../../../diagnosis/explainFailure';
import type { Explanation } from '../../../diagnosis/types';
import {
  MAX_EVENTS_AHEAD,
  findExplainedViolation,
} from '../../../fuzz/search/findExplainedViolation';
import type { FoundViolation } from '../../../fuzz/search/types';
import { listClockDrifts } from '../../../narration/violations/clockDriftAtViolation';
import { formatPhrase } from '../../../narration/phraseFormat';
import { listViolationSteps } from '../../../narration/violations/violationSteps';
import { getLoadedProperties } from '../../../properties/registry';
import { msToUs } from '../../../scenario/parsing/timeUnits';
import type { Session } from '../../../session/types';
import { createPhraseTranslator } from '../../lib/translateCaptions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { causeLineStore } from './causeLineStore';
import type { BuggyOriginal } from './correctedRun';
import { simulateBuggyOriginal, useBuggyAlgorithm } from './correctedRun';
import type { Story, StoryOutcome } from './story';
import { createStory, getViolatingOutcome, listProgramSteps } from './story';

export interface RunExplanation extends Story {
  readonly property: string;
  /** Null if the run does not violate the property. */
  readonly violation: FoundViolation | null;
  /** The bug that the run has or corrects. */
  readonly bug: BugDescription | undefined;
  /** Set for a corrected run. */
  readonly original: BuggyOriginal | null;
  /** Set for a program, whose steps come from its handlers' calls instead of captions. */
  readonly cause: Explanation | null;
  readonly drifts: ReturnType<typeof listClockDrifts>;
  readonly showsLogs: boolean;
}

/** A corrected run is told up to the moment at which the bug violated the property. */
function getSafeOutcome(
  session: Session,
  original: BuggyOriginal | null,
  text: string,
): StoryOutcome {
  const { atMs, nodes = session.world.candidates } = original?.violation ?? {};
  const us = atMs === undefined ? session.frontier.us : msToUs(atMs);
  if (us > session.frontier.us) session.computeTo(us, MAX_EVENTS_AHEAD);
  return { event: session.trace.countAt(us) - 1, us, text, nodes, isViolation: false };
}

function explainRun(
  session: Session,
  property: string,
  original: BuggyOriginal | null,
  t: TFunction,
  format: (phrase: TranslatablePhrase) => string,
): RunExplanation {
  const violation = findExplainedViolation(session, property);
  const cause = violation && explainViolation(session.toScenario(), session.algorithm, violation);
  const outcome = violation
    ? getViolatingOutcome(violation)
    : getSafeOutcome(session, original, t('violation.holds', { property }));
  const declared = getLoadedProperties(session.algorithm).find(({ id }) => id === property);
  const steps = cause
    ? listProgramSteps(cause)
    : listViolationSteps(session, outcome, declared).map(({ phrase, note, ...step }) => ({
        ...step,
        text: format(phrase),
        ...(note && { note: format(note) }),
      }));
  return {
    ...createStory(session, steps, outcome),
    property,
    violation,
    bug: (original ?? session.algorithm).bug,
    original,
    cause,
    drifts: violation ? listClockDrifts(session, outcome.event, outcome.us) : [],
    showsLogs: declared?.isAboutLogs === true && session.algorithm.presentation.logs !== undefined,
  };
}

/**
 * Is null until the first result. After the run has changed, the previous result is returned for one
 * render that is never painted, so it must not be used to read the trace during a render.
 */
export function useExplanation(): RunExplanation | null {
  const { t, i18n } = useTranslation();
  const { session, stores } = useApp();
  useSessionTick();
  const property = useStore(stores.view, (state) => state.explained);
  const [explanation, setExplanation] = useState<RunExplanation | null>(null);
  const { revision, scenario } = session;
  const buggy = useBuggyAlgorithm();
  // This may simulate further, which a render must not do.
  useLayoutEffect(() => {
    if (buggy === 'loading') return setExplanation(null);
    const original = simulateBuggyOriginal(session, buggy, property);
    const translate = createPhraseTranslator(i18n, session.algorithm);
    setExplanation(
      explainRun(session, property, original, t, (phrase) => formatPhrase(phrase, translate)),
    );
  }, [session, property, revision, scenario, buggy, t, i18n]);
  const line = explanation?.cause?.line ?? null;
  useLayoutEffect(() => {
    causeLineStore.setState({ line });
    return () => causeLineStore.setState({ line: null });
  }, [line]);
  return explanation;
}
